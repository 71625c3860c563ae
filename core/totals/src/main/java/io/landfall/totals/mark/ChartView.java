package io.landfall.totals.mark;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows of a run that a chart shows. */
public sealed interface ChartView {

    /** All of them. */
    record Whole() implements ChartView {}

    /** Those of a phase. As a condition, it holds in these rows. */
    record Phase(String column, String name) implements ChartView, Condition {}

    /**
     * Some seconds before and after an event: the first row in which all conditions hold.
     *
     * @param extreme if present, the event is the first of these rows that has the extreme
     */
    record Span(double before, double after, List<Condition> conditions, Optional<Extreme> extreme)
            implements ChartView {}

    /** The highest or lowest reading of a channel. */
    record Extreme(String column, boolean isHighest) {}

    /** A test of a row. */
    sealed interface Condition {
        String column();
    }

    /** {@code [Pressure] > 5}. */
    record Comparison(String column, String sign, double bound) implements Condition {}

    /** The columns that choose the rows. */
    default Stream<String> columns() {
        if (this instanceof Span span) {
            return Stream.concat(
                    span.conditions().stream().map(Condition::column),
                    span.extreme().stream().map(Extreme::column));
        }
        return this instanceof Phase phase ? Stream.of(phase.column()) : Stream.empty();
    }
}
