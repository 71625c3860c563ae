package io.landfall.totals.figure;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What an aggregate needs if it can't be combined from {@link Cell}s, because it depends on the order of rows or on another figure.
 *
 * @param tests what a row must meet
 * @param arguments the parts that are the same for all rows of a cell, such as {@code 0.9 * MAX([x])}. Terms name them by their place
 * @param share that of a percentile
 * @param ofRun what FIRST or LAST gives instead of a column: a parameter, or the file's name
 */
record Scan(List<Test> tests, List<Figure> arguments, BigDecimal share, Optional<Figure> ofRun) {

    /** A condition in SQL. */
    sealed interface Test {
        Stream<RowTerm> terms();
    }

    /** Takes a term that is 1 or 0. */
    record Holds(RowTerm term) implements Test {
        @Override
        public Stream<RowTerm> terms() {
            return Stream.of(term);
        }
    }

    record Blank(RowTerm term) implements Test {
        @Override
        public Stream<RowTerm> terms() {
            return Stream.of(term);
        }
    }

    /** Takes AND, OR or NOT. */
    record Joined(String word, List<Test> parts) implements Test {
        @Override
        public Stream<RowTerm> terms() {
            return parts.stream().flatMap(Test::terms);
        }
    }

    Stream<RowTerm> terms() {
        return tests.stream().flatMap(Test::terms);
    }

    Stream<Figure> figures() {
        return Stream.concat(arguments.stream(), ofRun.stream());
    }

    /** The columns of texts that cells must be divided by. */
    Stream<RowTerm> keys() {
        return arguments.stream()
                .flatMap(argument -> argument.leaves().values().stream())
                .flatMap(leaf -> leaf instanceof Figure.OfCell cell ? Stream.of(cell.term()) : Stream.empty());
    }

    /** Whether it looks for the row of another aggregate, as in {@code [x] = MAX([x])}. */
    boolean followsAggregate() {
        return arguments.stream()
                .flatMap(figure -> figure.all(Aggregate.class))
                .findAny()
                .isPresent();
    }
}
