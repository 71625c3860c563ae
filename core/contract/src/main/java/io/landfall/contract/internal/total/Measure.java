package io.landfall.contract.internal.total;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How one column of numbers is summarised.
 *
 * @param weight the column that weights a mean
 * @param per the columns across which it is never added. Their values, joined by {@link #UNIT_SEPARATOR}, are a row's unit.
 * @param isYearToDate whether its last value counts in each calendar year, and the years are added up
 */
public record Measure(String column, Summary summary, Optional<String> weight, List<String> per, boolean isYearToDate) {

    public static final String UNIT_SEPARATOR = ", ";

    /** Of the number 1 in each row. */
    public static final Measure ROWS = new Measure("", Summary.SUM, Optional.empty(), List.of(), false);

    public Measure {
        per = List.copyOf(per);
    }

    /** The ways to summarise. */
    public enum Summary {
        SUM,
        /** The sum of the rows that have each sender's last time with a value. */
        LAST,
        /** The same for the first time. */
        FIRST,
        /** Of a form: the sum, divided by the number of periods that any sender has. */
        AVERAGED,
        /** The sum of value × weight over the sum of the weights, in the rows that have both. */
        MEAN,
        /** It has no total, unless a person asks for its sum. */
        NONE
    }

    /** All columns that its total depends on. */
    public List<String> columns() {
        return Stream.concat(Stream.concat(Stream.of(column), weight.stream()), per.stream())
                .toList();
    }

    /** A column's title with the way it is summarised, unless that is a sum. */
    public Message title(String title) {
        return switch (summary) {
            case FIRST -> Message.of("totals.first").with("column", title);
            case LAST ->
                isYearToDate
                        ? Message.of("totals.year-to-date").with("column", title)
                        : Message.of("totals.last").with("column", title);
            case AVERAGED -> Message.of("totals.averaged").with("column", title);
            case MEAN -> Message.of("totals.mean").with("column", title);
            case SUM, NONE -> Message.text(title);
        };
    }
}
