package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;

/**
 * A row of the true table of a folder, or an earlier state of one.
 *
 * @param date the day of the row, or else the last day of its file's period
 * @param number distinguishes the rows of one sender and date
 */
record Entry(String sender, LocalDate date, int number, Map<Field, Cell> values) {
    Entry {
        values = Map.copyOf(values);
    }

    Entry with(Field field, Cell cell) {
        Map<Field, Cell> changed = new HashMap<>(values);
        changed.put(field, cell);
        return new Entry(sender, date, number, changed);
    }

    BigDecimal figure(Field field) {
        return values.get(field) instanceof Cell.Figure figure ? figure.value() : BigDecimal.ZERO;
    }

    /** Whether both are states of the same row. */
    boolean isSameRow(Entry other) {
        return sender.equals(other.sender) && date.equals(other.date) && number == other.number;
    }
}
