package io.landfall.totals.mark;

import io.landfall.totals.figure.Figure;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** What a mark means in its dataset. Columns have their names of the contract. */
public sealed interface FormMark {

    /** Words alone, such as {@code {{verdict}}}. */
    record Fact(MarkWord word) implements FormMark {}

    /** {@code {{[serial]}}}: a value that came with the file, as it is written there. */
    record Parameter(String name) implements FormMark {}

    /** {@code {{MAX([Pressure])}}}. */
    record Calculated(Figure figure) implements FormMark {}

    /** {@code {{limit measured}}}, which repeats its row for each limit. */
    record EachLimit(MarkWord word) implements FormMark {}

    /**
     * {@code {{limit measured [Pressure] "hold" 2}}}, for a form whose rows are prescribed.
     *
     * @param phase empty for the channel's only limit, or for those without a phase
     * @param place from 1, if several limits have the same channel and phase; else 0
     */
    record OneLimit(MarkWord word, String column, String phase, int place) implements FormMark {

        /** The limit that is meant; empty if there is none, or if several may be. */
        <T> Optional<T> among(List<T> limits, Function<T, String> columnOf, Function<T, String> phaseOf) {
            List<T> ofColumn = limits.stream()
                    .filter(limit -> columnOf.apply(limit).equals(column))
                    .toList();
            List<T> found = ofColumn.size() == 1 && phase.isEmpty()
                    ? ofColumn
                    : ofColumn.stream()
                            .filter(limit -> phaseOf.apply(limit).equalsIgnoreCase(phase))
                            .toList();
            return place == 0 && found.size() > 1
                    ? Optional.empty()
                    : found.stream().skip(Math.max(0, place - 1)).findFirst();
        }
    }

    /** {@code {{each sender}}}, which repeats its row; the figures in that row are those of the group. */
    record Each(String group) implements FormMark {}

    /**
     * {@code {{chart [Pressure]}}} over time, or {@code {{chart [Torque] against [Speed]}}}.
     *
     * @param right the channels of a second axis
     */
    record Chart(List<String> left, List<String> right, Optional<String> against, ChartView view) implements FormMark {

        public Chart {
            left = List.copyOf(left);
            right = List.copyOf(right);
        }

        public Stream<String> channels() {
            return Stream.concat(left.stream(), right.stream());
        }

        /** All that it reads. */
        public Stream<String> columns() {
            return Stream.of(channels(), against.stream(), view.columns()).flatMap(names -> names);
        }
    }

    /** {@code {{TEXT(limit time; "hh:mm:ss")}}}. */
    record Formatted(FormMark mark, MarkFormat format) implements FormMark {}
}
