package io.landfall.report.query.run;

import static org.apache.spark.sql.functions.array;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.lag;
import static org.apache.spark.sql.functions.last;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.max;
import static org.apache.spark.sql.functions.not;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.form.FormFile;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.PartReader;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.verdict.ResultTable;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.expressions.Window;
import org.apache.spark.sql.expressions.WindowSpec;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** The tables about the runs of a recording; docs/reference/reports/own-forms.md describes them. They only read what the SQL step has judged. */
public final class RunTables {
    public static final List<String> NAMES = List.of(
            "run_summary",
            "run_verdicts",
            "run_notes",
            "run_rows",
            "run_steps",
            "run_limits",
            "run_exceedances",
            "run_changes",
            "run_warnings");

    private static final Pattern DIGITS = Pattern.compile("\\d{1,18}");

    private final SparkSession spark;
    private final ReportSource source;
    private final PartReader parts;
    private final Supplier<ReportRows> rows;
    private @Nullable RunResults results;
    private @Nullable RunEvents events;

    public RunTables(SparkSession spark, ReportSource source, PartReader parts, Supplier<ReportRows> rows) {
        this.spark = spark;
        this.source = source;
        this.parts = parts;
        this.rows = rows;
    }

    /** Empty if there is no such table. A stored table that no file has is there without rows. */
    public Optional<Dataset<Row>> named(String name) {
        return switch (name) {
            case "run_summary" -> table(RunSummary.COLUMNS, List.of(new RunSummary(source, runs()).whole()));
            case "run_verdicts" -> table(RunSummary.VERDICT_COLUMNS, new RunSummary(source, runs()).verdicts());
            case "run_notes" -> table(RunSummary.NOTE_COLUMNS, new RunSummary(source, runs()).notes());
            case "run_rows" -> Optional.of(inOrder());
            case "run_steps" -> table(RunSteps.COLUMNS, new RunSteps(source).rows(runs()));
            case "run_limits" -> Optional.of(results().limits(rows.get().current()));
            case "run_exceedances" -> Optional.of(events().exceedances());
            case "run_changes" -> Optional.of(events().changes());
            case "run_warnings" -> Optional.of(events().warnings());
            default ->
                Stream.of(ResultTable.values())
                        .filter(stored -> stored.tableName().equals(name))
                        .findFirst()
                        .flatMap(stored -> table(stored.columns() + ", _file_id STRING, _generation INT", List.of()));
        };
    }

    private Optional<Dataset<Row>> table(String columns, List<Row> values) {
        return Optional.of(spark.createDataFrame(values, StructType.fromDDL(columns)));
    }

    /** By the dates that came with them, and then by name, with run 2 before run 10. */
    private List<SourceFile> runs() {
        Predicate<String> isWithin = source.hasTime() && source.extent().hasDays()
                ? Set.copyOf(rows.get().fileIds())::contains
                : any -> true;
        return source.sealed().stream()
                .filter(file -> isWithin.test(file.id()))
                .sorted(Comparator.comparing((SourceFile file) ->
                                source.runDate(file.entry()).orElse(LocalDate.MAX))
                        .thenComparing(file -> DIGITS.matcher(file.label())
                                .replaceAll(
                                        number -> "0".repeat(18 - number.group().length()) + number.group())))
                .toList();
    }

    private RunResults results() {
        if (results == null) {
            results = new RunResults(source, runs(), parts);
        }
        return results;
    }

    private RunEvents events() {
        if (events == null) {
            events = new RunEvents(source, results(), rows.get().current());
        }
        return events;
    }

    /** Has only the form's columns and the chosen channels, since a window sorts all that it carries. */
    private Dataset<Row> inOrder() {
        Map<String, FormFile.Role> roles = source.form().file().columns();
        Column readings = array(source.channels().stream()
                .map(channel -> ReportRows.reading(source, channel.name()).cast("double"))
                .toArray(Column[]::new));
        WindowSpec inFile = Window.partitionBy(CuratedRows.FILE_ID).orderBy("_row");
        WindowSpec soFar = inFile.rowsBetween(Window.unboundedPreceding(), Window.currentRow());
        Column phase = roles.containsKey("phase") ? col("phase") : lit(null);
        Column time = col(roles.containsKey(ReportRows.TIME) ? ReportRows.TIME : "_row");
        List<Column> columns = new ArrayList<>(List.of(col(CuratedRows.FILE_ID), col("_row"), col("_readings")));
        roles.forEach((name, role) -> {
            columns.add(col(name));
            if (role.type() == FormFile.Kind.NUMBER) {
                // Where time goes back, as between the members of a zip, an earlier row may be a later reading.
                Column readAt = last(when(col(name).isNotNull(), time), true).over(soFar);
                columns.add(when(
                                readAt.leq(time),
                                last(col(name).cast("double"), true).over(soFar))
                        .as("_last_" + name));
            }
        });
        columns.add(when(not(lag(phase, 1).over(inFile).eqNullSafe(phase)), col("_row"))
                .as("_phase_row"));
        return rows.get()
                .currentWith("_readings", readings.cast("array<double>"))
                .select(columns.toArray(Column[]::new))
                .withColumn("_phase_row", max("_phase_row").over(soFar));
    }
}
