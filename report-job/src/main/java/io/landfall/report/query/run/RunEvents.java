package io.landfall.report.query.run;

import io.landfall.contract.internal.formula.LimitWords;
import io.landfall.contract.message.Message;
import io.landfall.report.query.run.RunResults.Found;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.verdict.ResultTable;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** Exceedances, changed values and warnings with the times of their rows, which one Spark job finds for all three. */
final class RunEvents {
    /** A longer table gives each limit, column or rule an equal share. */
    private static final int MAX_LISTED = 500;

    private static final int MAX_MEASURED_DIGITS = 6;
    private static final String ROW = "row_number";

    private final ReportSource source;
    private final RunResults results;
    private final Map<String, LimitWords> limits = new HashMap<>();
    private final RowTimes times;
    private final List<Found> exceedances;
    private final List<Found> changes;
    private final List<Stretch> warnings;

    /** Adjacent rows with the same warning. */
    private record Stretch(Found first, long lastRow) {
        long size() {
            return lastRow - first.integer(ROW) + 1;
        }
    }

    RunEvents(ReportSource source, RunResults results, Dataset<Row> rows) {
        this.source = source;
        this.results = results;
        results.of(ResultTable.LIMITS).forEach(limit -> limits.put(limit.group("number"), RunResults.words(limit)));
        List<Found> worstFirst = results.of(ResultTable.EXCEEDANCES).stream()
                .sorted(Comparator.comparingDouble(
                        found -> -found.number("peak").map(limit(found)::excess).orElse(Double.MAX_VALUE)))
                .toList();
        this.exceedances = inOrder(listed(worstFirst, found -> found.group("number")), "from_row");
        this.changes =
                listed(inOrder(results.of(ResultTable.CHANGED_VALUES), ROW), found -> found.group("column_name"));
        this.warnings = listed(
                stretches(inOrder(results.of(ResultTable.WARNED_ROWS), ROW)),
                stretch -> stretch.first().group("rule"));
        this.times = new RowTimes(source, rows, listedRows());
    }

    private LimitWords limit(Found exceedance) {
        return limits.getOrDefault(
                exceedance.group("number"),
                new LimitWords(Optional.empty(), Optional.empty(), 0, Optional.empty(), Optional.empty()));
    }

    private static List<Found> inOrder(List<Found> all, String row) {
        return all.stream()
                .sorted(Comparator.comparing((Found found) -> found.run().label())
                        .thenComparingLong(found -> found.integer(row)))
                .toList();
    }

    private static <T> List<T> listed(List<T> all, Function<T, String> group) {
        Map<String, Integer> seen = new HashMap<>();
        int[] ranks = all.stream()
                .mapToInt(one -> seen.merge(group.apply(one), 1, Integer::sum))
                .toArray();
        return IntStream.range(0, all.size())
                .boxed()
                .sorted(Comparator.comparingInt(index -> ranks[index]))
                .limit(MAX_LISTED)
                .sorted()
                .map(all::get)
                .toList();
    }

    private static List<Stretch> stretches(List<Found> warned) {
        List<Stretch> stretches = new ArrayList<>();
        Map<List<String>, Integer> newest = new HashMap<>();
        for (Found found : warned) {
            List<String> kind = List.of(found.group("rule"), found.text("message"));
            Integer open = newest.get(kind);
            long row = found.integer(ROW);
            if (open != null && stretches.get(open).lastRow() == row - 1) {
                stretches.set(open, new Stretch(stretches.get(open).first(), row));
            } else {
                newest.put(kind, stretches.size());
                stretches.add(new Stretch(found, row));
            }
        }
        return stretches;
    }

    private Set<Long> listedRows() {
        Set<Long> wanted = new HashSet<>();
        exceedances.forEach(found ->
                Stream.of("from_row", "to_row", "peak_row").map(found::integer).forEach(wanted::add));
        changes.forEach(found -> wanted.add(found.integer(ROW)));
        warnings.forEach(stretch -> wanted.addAll(List.of(stretch.first().integer(ROW), stretch.lastRow())));
        return wanted;
    }

    Dataset<Row> exceedances() {
        long counted = results.of(ResultTable.LIMITS).stream()
                .mapToLong(limit -> limit.integer("exceedances"))
                .sum();
        long all = Math.max(counted, results.of(ResultTable.EXCEEDANCES).size());
        String remark = all == exceedances.size()
                ? ""
                : Message.of("run-report.worst-listed")
                        .with("listed", exceedances.size())
                        .with("all", all)
                        .in(source.language());
        Map<String, Integer> digits = exceedances.stream()
                .collect(Collectors.toMap(found -> found.group("number"), found -> digits(found, "peak"), Math::max));
        return table(
                "limit_no BIGINT, channel STRING, demand STRING, begins TIME, ends TIME, peak DOUBLE, peak_at TIME, digits INT",
                exceedances.stream()
                        .map(found -> RowFactory.create(
                                found.run().id(),
                                found.run().label(),
                                found.integer("number"),
                                results.channel(found),
                                limit(found).whole().in(source.language()),
                                times.of(found, found.integer("from_row")),
                                times.of(found, found.integer("to_row")),
                                found.number("peak").orElse(null),
                                times.of(found, found.integer("peak_row")),
                                limit(found)
                                        .digitsOf(
                                                found.number("peak").orElse(0.0),
                                                digits.getOrDefault(found.group("number"), 0)),
                                remark)));
    }

    /** All decimals of a measured value, and four to six significant digits of a computed one. */
    static int digits(Found found, String column) {
        BigDecimal value = LimitWords.plain(found.number(column).orElse(0.0))
                .round(new MathContext(14))
                .stripTrailingZeros();
        int whole = value.precision() - value.scale();
        return Math.max(
                0, value.scale() <= MAX_MEASURED_DIGITS ? value.scale() : Math.max(4 - whole, Math.min(3, 6 - whole)));
    }

    Dataset<Row> changes() {
        String remark = remark(ResultTable.CHANGED_VALUES, changes.size());
        Map<String, Integer> digits = changes.stream()
                .collect(Collectors.toMap(
                        found -> found.group("column_name"),
                        found -> Math.max(digits(found, "old_value"), digits(found, "new_value")),
                        Math::max));
        return table(
                "channel STRING, row_number BIGINT, changed_at TIME, old_value DOUBLE, new_value DOUBLE, digits INT",
                changes.stream()
                        .map(found -> RowFactory.create(
                                found.run().id(),
                                found.run().label(),
                                results.channel(found),
                                found.integer(ROW),
                                times.of(found, found.integer(ROW)),
                                found.number("old_value").orElse(null),
                                found.number("new_value").orElse(null),
                                digits.get(found.group("column_name")),
                                remark)));
    }

    Dataset<Row> warnings() {
        String remark = remark(
                ResultTable.WARNED_ROWS,
                warnings.stream().mapToLong(Stretch::size).sum());
        return table(
                "row_number BIGINT, number BIGINT, begins TIME, ends TIME, rule STRING, message STRING",
                warnings.stream()
                        .map(stretch -> RowFactory.create(
                                stretch.first().run().id(),
                                stretch.first().run().label(),
                                stretch.first().integer(ROW),
                                stretch.size(),
                                times.of(stretch.first(), stretch.first().integer(ROW)),
                                times.of(stretch.first(), stretch.lastRow()),
                                stretch.first().text("rule"),
                                stretch.first().text("message"),
                                remark)));
    }

    private String remark(ResultTable table, long listed) {
        int stored = results.of(table).size();
        if (stored >= ResultTable.MAX_ROWS) { // the stored table may be incomplete, too
            return Message.of("run-report.first-of-many")
                    .with("listed", listed)
                    .with("all", stored)
                    .in(source.language());
        }
        return listed == stored
                ? ""
                : Message.of("run-report.first-listed")
                        .with("listed", listed)
                        .with("all", stored)
                        .in(source.language());
    }

    private Dataset<Row> table(String columns, Stream<Row> values) {
        return times.table("_file_id STRING, file STRING, " + columns + ", remark STRING", values.toList());
    }
}
