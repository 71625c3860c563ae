package io.landfall.report.query.total;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.ExcusedPeriods;
import io.landfall.contract.total.UnitTotals;
import io.landfall.report.query.source.Coverage;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** The tables with a report's totals and sources, each calculated when a form first reads it. docs/reference/reports/own-forms.md lists their columns. */
public final class TotalTables {
    public static final List<String> NAMES = List.of(
            "sums",
            "sums_about",
            "sums_by_month",
            "sums_by_day",
            "sums_by_sender",
            "sums_by_sender_and_month",
            "sums_by_category",
            "form_lines",
            "largest_rows",
            "averages",
            "sources",
            "warnings",
            "excused",
            "mixed_units",
            "summed_rows",
            "summed_columns",
            "file_senders");

    private final SparkSession spark;
    private final ReportSource source;
    private final ReportRows report;
    private final SummedRows rows;
    private final Supplier<List<Row>> expected;
    private final Supplier<ExcusedPeriods> excused;
    private @Nullable SumTables sums;
    private @Nullable NumberTables numbers;

    public TotalTables(
            SparkSession spark,
            ReportSource source,
            ReportRows rows,
            Supplier<List<Row>> expected,
            Supplier<ExcusedPeriods> excused) {
        this.spark = spark;
        this.source = source;
        this.report = rows;
        this.rows = new SummedRows(source, rows);
        this.expected = expected;
        this.excused = excused;
    }

    /** The table with one of the {@link #NAMES}. */
    public Dataset<Row> named(String name) {
        return switch (name) {
            case "sums" -> table(SumTables.COLUMNS, sums().totals());
            case "sums_about" -> table(SumTables.ABOUT_COLUMNS, sums().about());
            case "sums_by_month" -> table(SumTables.COLUMNS, sums().byMonth());
            case "sums_by_day" -> table(SumTables.COLUMNS, sums().byDay());
            case "sums_by_sender" -> table(SumTables.COLUMNS, sums().bySender());
            case "sums_by_sender_and_month" -> table(SumTables.COLUMNS, sums().bySenderAndMonth());
            case "sums_by_category" -> table(SumTables.COLUMNS, sums().byCategory());
            case "form_lines" -> table(LineTables.COLUMNS, LineTables.of(source, rows, sums()));
            case "largest_rows" -> table(SumTables.LARGEST_COLUMNS, sums().largest());
            case "averages" -> table(SumTables.AVERAGE_COLUMNS, sums().averages());
            case "sources" -> table(SourceTables.COLUMNS, new SourceTables(source, rows).files());
            case "warnings" ->
                table(SourceTables.WARNING_COLUMNS, new SourceTables(source, rows).warnings(expected, excused));
            case "excused" -> table(SourceTables.WARNING_COLUMNS, new SourceTables(source, rows).excused(excused));
            case "mixed_units" -> table("column_name STRING, remark STRING", mixedUnits());
            case "summed_rows" -> numbers().rows(report, named("file_senders"));
            case "summed_columns" -> table(NumberTables.COLUMNS, numbers().columns());
            case "file_senders" ->
                table(
                        "_file_id STRING, _sender STRING",
                        source.sealed().stream()
                                .map(file -> RowFactory.create(
                                        file.id(), file.sender().isEmpty() ? null : file.sender()))
                                .toList());
            default -> throw new IllegalArgumentException("there is no table " + name);
        };
    }

    /** Empty unless totals were read. */
    public Optional<Coverage> coverage() {
        return sums == null ? Optional.empty() : rows.coverage();
    }

    /** Which senders the changes in percent leave out; empty unless totals were read. */
    public List<Message> comparisons() {
        return sums == null ? List.of() : sums.comparisons();
    }

    private List<Row> mixedUnits() {
        return OverviewColumns.numbers(source.contract().columns()).stream()
                .flatMap(column -> warning(column).stream()
                        .map(warning -> RowFactory.create(column.name(), warning.in(source.language()))))
                .toList();
    }

    /** It gives the plain sum of each unit only if that is the column's total. */
    private Optional<Message> warning(Column column) {
        Optional<UnitTotals> counted = rows.countedUnits(column);
        String title = new Labels(source).of(column).title();
        if (counted.isEmpty()) {
            return Optional.of(
                    Message.of("totals.many-units").with("column", title).with("max", UnitTotals.MAX_UNITS));
        }
        UnitTotals units = counted.get();
        return switch (source.rules().measure(column.name()).summary()) {
            case SUM, NONE -> units.warning(title);
            case FIRST, LAST, AVERAGED, MEAN ->
                Optional.of(Message.of("totals.mixed")
                                .with("column", title)
                                .with(
                                        "parts",
                                        Message.all(units.parts().stream()
                                                .map(UnitTotals.Part::unit)
                                                .toList())))
                        .filter(any -> units.isMixed());
        };
    }

    private NumberTables numbers() {
        if (numbers == null) {
            numbers = new NumberTables(source, rows);
        }
        return numbers;
    }

    private SumTables sums() {
        if (sums == null) {
            sums = new SumTables(source, rows);
        }
        return sums;
    }

    private Dataset<Row> table(String columns, List<Row> content) {
        return spark.createDataFrame(content, StructType.fromDDL(columns));
    }
}
