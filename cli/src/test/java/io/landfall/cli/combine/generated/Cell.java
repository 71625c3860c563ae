package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.time.LocalDate;

/** The content of a cell, before it is spelled. */
sealed interface Cell {
    record Text(String text) implements Cell {}

    record Day(LocalDate date) implements Cell {}

    /** The scale of the value is the number of decimals that the file shows. */
    record Figure(BigDecimal value) implements Cell {}

    static Cell empty() {
        return new Text("");
    }

    default boolean isEmpty() {
        return equals(empty());
    }
}
