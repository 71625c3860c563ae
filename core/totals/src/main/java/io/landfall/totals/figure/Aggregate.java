package io.landfall.totals.figure;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.Node;
import io.landfall.contract.internal.formula.Value;
import io.landfall.contract.internal.total.Measure;
import io.landfall.contract.internal.total.TotalRules;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A function over the rows of a dataset, such as {@code SUM([Fact]; "100")}.
 *
 * @param named the line, sender or phase that it names, by their groups. They hold in every line of a table
 * @param scan present if it needs a query of its own, which then has the conditions
 */
record Aggregate(
        TotalRules rules,
        Kind kind,
        RowTerm term,
        Map<String, String> named,
        List<Condition> conditions,
        Optional<Scan> scan)
        implements Figure.Leaf {

    Aggregate(TotalRules rules, Kind kind, RowTerm term, Map<String, String> named, List<Condition> conditions) {
        this(rules, kind, term, named, conditions, Optional.empty());
    }

    enum Kind {
        SUM,
        AVERAGE,
        MIN,
        MAX,
        COUNT,
        FIRST,
        LAST,
        /** Of a column without a function: the value that all rows have. */
        ONLY,
        MEDIAN,
        PERCENTILE,
        STDEV,
        RMS,
        DURATION,
        INTEGRAL;

        /** Whether the results of some rows do not give that of all. */
        boolean needsScan() {
            return compareTo(ONLY) > 0;
        }

        boolean isEnd() {
            return this == FIRST || this == LAST;
        }

        boolean isOverTime() {
            return this == DURATION || this == INTEGRAL;
        }
    }

    /**
     * A test of rows. The database only groups by its terms, so no text of a person is in a query.
     *
     * @param terms its columns of texts, and its comparisons of numbers
     */
    record Condition(Node root, Map<Node, RowTerm> terms) {

        boolean holdsFor(Cell cell) {
            return Evaluator.evaluate(
                            root, node -> Optional.ofNullable(terms.get(node)).map(term -> term.value(cell.key(term))))
                    .equals(new Value.Bool(true));
        }

        boolean readsOnly(List<String> columns) {
            return terms.values().stream().allMatch(term -> columns.containsAll(term.columns()));
        }
    }

    String dataset() {
        return rules.contract().dataset();
    }

    /** A calculation is never added across the units of any of its columns. */
    Measure measure() {
        if (kind == Kind.COUNT
                || kind == Kind.ONLY
                || term.type() == RowTerm.Type.TEXT
                || term.columns().isEmpty()) {
            return Measure.ROWS;
        }
        List<Measure> all = term.columns().stream().map(rules::measure).toList();
        return term.column()
                .map(rules::measure)
                .orElseGet(() -> new Measure(
                        "",
                        all.stream()
                                .map(Measure::summary)
                                .min(Comparator.naturalOrder())
                                .orElseThrow(),
                        Optional.empty(),
                        all.stream()
                                .flatMap(each -> each.per().stream())
                                .distinct()
                                .toList(),
                        all.stream().allMatch(Measure::isYearToDate)));
    }

    /** Counts the rows whose numbers a sum would lose, since another of their cells is empty. */
    Optional<Aggregate> gaps() {
        return term.gaps()
                .filter(any -> kind == Kind.SUM)
                .map(gaps -> new Aggregate(rules, Kind.COUNT, gaps, named, conditions, scan));
    }

    /** Other phases than those of {@code phaseColumn} count as a column that it reads. */
    Stream<Figure.Input> inputs(Optional<String> phaseColumn) {
        Optional<String> phase = phaseColumn.map(named::get);
        Stream<String> grouping = named.keySet().stream()
                .filter(group -> rules.contract().indexOf(group) >= 0 && !phaseColumn.equals(Optional.of(group)));
        Stream<RowTerm> keys = Stream.concat(
                conditions.stream().flatMap(condition -> condition.terms().values().stream()),
                scan.stream().flatMap(Scan::keys));
        Stream<String> columns = Stream.concat(columns(), keys.flatMap(read -> read.columns().stream()));
        return Stream.concat(
                Stream.concat(columns, grouping).map(column -> new Figure.Input(Optional.of(column), phase)),
                Stream.of(new Figure.Input(Optional.empty(), phase)));
    }

    /** The columns of its value, and those of numbers that a scan tests. */
    Stream<String> columns() {
        return Stream.concat(Stream.of(term), scan.stream().flatMap(Scan::terms))
                .flatMap(each -> each.columns().stream());
    }

    /** See {@link Figure#direction}. */
    int direction() {
        boolean isPlain = conditions.isEmpty()
                && scan.stream().allMatch(own -> own.tests().isEmpty() && !own.followsAggregate());
        if (!isPlain || (kind != Kind.MAX && kind != Kind.MIN)) {
            return 0;
        }
        return kind == Kind.MAX ? 1 : -1;
    }

    String unit() {
        DatasetContract contract = rules.contract();
        return term.column()
                .filter(any -> kind != Kind.COUNT && kind != Kind.INTEGRAL)
                .flatMap(column ->
                        contract.columns().get(contract.indexOf(column)).unit())
                .orElse("");
    }

    /** The contract's total of a column, under some conditions. */
    Aggregate totalOf(String column, List<Condition> kept) {
        boolean isMean = rules.measure(column).summary() == Measure.Summary.MEAN;
        return new Aggregate(
                rules, isMean ? Kind.AVERAGE : Kind.SUM, RowTerm.of(rules.contract(), column), Map.of(), kept);
    }
}
