package io.landfall.rows.profile;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import java.util.HashMap;
import java.util.Map;

/**
 * What a sample of a file's valid rows has in one column. In JSON it is an array, since there is one for each column of each file.
 *
 * @param filled sampled rows with a value
 * @param nonZero sampled finite numbers other than 0
 * @param logSum sum of the binary logarithms of their absolute values, in units of 1/{@value #LOG_UNITS}
 * @param firstDay earliest day of all valid rows, since 1970; after {@code lastDay} if there is none
 * @param values how often each text was sampled; empty if they are no short list
 */
@JsonFormat(shape = JsonFormat.Shape.ARRAY)
@JsonPropertyOrder({"filled", "nonZero", "logSum", "firstDay", "lastDay", "values"})
public record ColumnFigures(
        long filled, long nonZero, long logSum, long firstDay, long lastDay, Map<String, Integer> values) {
    static final int LOG_UNITS = 256;

    /** Size limit of a short list. */
    public static final int MAX_VALUES = 20;

    public ColumnFigures {
        values = values.isEmpty() ? Map.of() : Map.copyOf(values);
    }

    /** Natural logarithm of the geometric mean, which a few very large numbers hardly move. NaN without a number other than 0. */
    public double logSize() {
        return Math.log(2) * (double) logSum / LOG_UNITS / (double) nonZero;
    }

    public boolean hasDays() {
        return firstDay <= lastDay;
    }

    public long days() {
        return lastDay - firstDay + 1;
    }

    ColumnFigures plus(ColumnFigures other) {
        Map<String, Integer> both = new HashMap<>(values);
        other.values.forEach((value, count) -> both.merge(value, count, Integer::sum));
        boolean isList = fitsList() && other.fitsList() && both.size() <= MAX_VALUES;
        ColumnFigures one = hasDays() ? this : other;
        ColumnFigures two = other.hasDays() ? other : this;
        return new ColumnFigures(
                filled + other.filled,
                nonZero + other.nonZero,
                logSum + other.logSum,
                Math.min(one.firstDay, two.firstDay),
                Math.max(one.lastDay, two.lastDay),
                isList ? both : Map.of());
    }

    public boolean fitsList() {
        return filled == 0 || !values.isEmpty();
    }
}
