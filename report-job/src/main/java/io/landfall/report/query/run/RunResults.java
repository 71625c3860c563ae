package io.landfall.report.query.run;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.internal.formula.LimitWords;
import io.landfall.report.curated.PartReader;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.verdict.ResultTable;
import io.landfall.totals.verdict.Verdict;
import java.math.RoundingMode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** The stored results of the runs of a report, each table read once, and the rows of {@code run_limits}. */
final class RunResults {
    private static final String LIMIT_COLUMNS =
            "_file_id STRING, file STRING, limit_no BIGINT, channel_no INT, channel STRING,"
                    + " at_least DOUBLE, at_most DOUBLE, least_label STRING, most_label STRING, phase STRING, demand STRING,"
                    + " verdict STRING, shown STRING, exceedances BIGINT, worst DOUBLE, worst_at TIME, worst_digits INT,"
                    + " measured_share DOUBLE, longest_gap_s DOUBLE, column_name STRING";

    private final ReportSource source;
    private final List<SourceFile> runs;
    private final PartReader parts;
    private final Map<ResultTable, List<Found>> tables = new EnumMap<>(ResultTable.class);

    RunResults(ReportSource source, List<SourceFile> runs, PartReader parts) {
        this.source = source;
        this.runs = runs;
        this.parts = parts;
    }

    /** A stored row with its run. */
    record Found(SourceFile run, Row row) {
        String text(String column) {
            return Objects.toString(row.getAs(column), "");
        }

        /** Zero if it is missing, which is the number of no row. */
        long integer(String column) {
            return row.get(row.fieldIndex(column)) instanceof Long number ? number : 0;
        }

        Optional<Double> number(String column) {
            return Optional.ofNullable(row.<Double>getAs(column)).filter(Double::isFinite);
        }

        /** Equal for the rows of one run with the same value in a column. */
        String group(String column) {
            return run.id() + "/" + text(column);
        }
    }

    /** A contract's own table of the same name has other columns, and is not read. */
    List<Found> of(ResultTable table) {
        return tables.computeIfAbsent(
                table,
                any -> runs.stream()
                        .filter(run -> source.contractOf(run)
                                .orElse(source.contract())
                                .sql()
                                .filter(table::isReplacedIn)
                                .isEmpty())
                        .flatMap(run -> parts.rows(table, run.entry()).stream().map(row -> new Found(run, row)))
                        .toList());
    }

    String channel(Found found) {
        return new Labels(source).of(found.text("column_name"), found.run()).whole();
    }

    Dataset<Row> limits(Dataset<Row> rows) {
        RowTimes times = new RowTimes(
                source,
                rows,
                of(ResultTable.LIMITS).stream()
                        .map(limit -> limit.integer("worst_row"))
                        .collect(Collectors.toSet()));
        List<String> channels = source.channels().stream().map(Column::name).toList();
        return times.table(
                LIMIT_COLUMNS,
                of(ResultTable.LIMITS).stream()
                        .map(limit -> limit(limit, channels.indexOf(limit.text("column_name")), times))
                        .toList());
    }

    private Row limit(Found limit, int channel, RowTimes times) {
        LimitWords words = words(limit);
        Verdict verdict = Verdict.of(limit.text("verdict")).orElse(Verdict.NOT_JUDGED);
        Optional<Double> worst = limit.number("worst");
        int digits = RunEvents.digits(limit, "worst");
        return RowFactory.create(
                limit.run().id(),
                limit.run().label(),
                limit.integer("number"),
                channel < 0 ? null : channel + 1,
                channel(limit),
                words.atLeast().orElse(null),
                words.atMost().orElse(null),
                words.lower().in(source.language()),
                words.upper().in(source.language()),
                words.phase().orElse(null),
                words.whole().in(source.language()),
                verdict.word(),
                verdict.inWords().in(source.language()),
                verdict == Verdict.NOT_JUDGED ? null : limit.integer("exceedances"),
                worst.orElse(null),
                times.of(limit, limit.integer("worst_row")),
                // A pass may be beyond its bound by binary fractions alone.
                worst.filter(value -> verdict != Verdict.PASS || words.excess(value) <= 0)
                        .map(value -> words.digitsOf(value, digits))
                        .orElse(digits),
                // Rounded down, so that a run with a gap never shows 100 %.
                limit.number("measured_share")
                        .map(share -> LimitWords.plain(share)
                                .setScale(3, RoundingMode.DOWN)
                                .doubleValue())
                        .orElse(null),
                limit.number("longest_gap_s").orElse(null),
                limit.text("column_name"));
    }

    static LimitWords words(Found limit) {
        return new LimitWords(
                limit.number("at_least"),
                limit.number("at_most"),
                limit.number("seconds").orElse(0.0),
                Optional.of(limit.text("phase")).filter(name -> !name.isEmpty()),
                limit.number("allowed_gap_s"),
                Optional.of(limit.text("at_least_formula")).filter(formula -> !formula.isEmpty()),
                Optional.of(limit.text("at_most_formula")).filter(formula -> !formula.isEmpty()));
    }
}
