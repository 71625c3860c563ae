package io.landfall.report.query.source;

import static org.apache.spark.sql.functions.col;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.ElapsedTime;
import io.landfall.report.curated.TimeColumn;
import io.landfall.report.ledger.SourceFile;
import io.landfall.totals.figure.DatasetRows;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.spark.sql.Column;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.LongType;

/** A dataset in Spark, for figures. */
public final class SparkRows implements DatasetRows {
    public static final String VIEW = "_figure_rows";

    private static final String TIME = "_time";

    private final TotalRules rules;
    private final Dataset<Row> rows;
    private final Map<String, File> files = new HashMap<>();
    private final boolean areChosen;

    /** Takes the current rows of at least these files. */
    public SparkRows(TotalRules rules, Dataset<Row> current, List<SourceFile> read, boolean areChosen) {
        Dataset<Row> named = ReportRows.withSnapshotDays(CuratedRows.withIds(current, read), rules, read)
                .withColumn("_file", col(CuratedRows.FILE_ID));
        this.rules = rules;
        this.rows = time(rules, named).map(time -> named.withColumn(TIME, time)).orElse(named);
        this.areChosen = areChosen;
        for (SourceFile file : read) {
            LedgerEntry entry = file.entry();
            files.put(
                    file.id(),
                    new File(entry.file().key(), file.name(), file.sender(), entry.sealedAt(), entry.parameters()));
        }
    }

    private static Optional<Column> time(TotalRules rules, Dataset<Row> rows) {
        DatasetContract contract = rules.contract();
        if (rules.isSnapshots()) {
            return Optional.of(col(ReportRows.SNAPSHOT_DAY));
        }
        return ReportPlan.timeOf(contract)
                .filter(name -> type(rows, name)
                        .filter(type -> type.typeName().matches("date|timestamp.*"))
                        .isPresent())
                .map(name -> contract.indexOf(name) < 0
                        ? col(name)
                        : new TimeColumn(
                                        name,
                                        contract.columns()
                                                .get(contract.indexOf(name))
                                                .type())
                                .local())
                .or(() -> Recording.since1970(contract).map(ElapsedTime::timestamp));
    }

    private static Optional<DataType> type(Dataset<Row> rows, String column) {
        return Optional.of(rows.schema())
                .filter(schema -> schema.getFieldIndex(column).isDefined())
                .map(schema -> schema.apply(column).dataType());
    }

    @Override
    public TotalRules rules() {
        return rules;
    }

    @Override
    public Map<String, File> files() {
        return files;
    }

    @Override
    public boolean areChosen() {
        return areChosen;
    }

    @Override
    public Optional<Message> lack() {
        return Optional.empty();
    }

    @Override
    public String table() {
        return VIEW;
    }

    @Override
    public Optional<String> time() {
        return type(rows, TIME).map(any -> TIME);
    }

    @Override
    public String micros(String time) {
        return "unix_micros(CAST(" + time + " AS TIMESTAMP))";
    }

    @Override
    public String text(String column) {
        return cast(column, "STRING");
    }

    @Override
    public String literal(String hex) {
        return "CAST(X'" + hex + "' AS STRING)";
    }

    @Override
    public String exact(String column) {
        DataType stored = type(rows, column).orElse(null);
        if (stored instanceof DecimalType) {
            return cast(column, stored.sql());
        }
        return cast(column, stored instanceof LongType ? "DECIMAL(19, 0)" : "DECIMAL(34, 12)");
    }

    /** Spark orders NaN above infinity. */
    @Override
    public String floating(String column) {
        return "CASE WHEN abs(%1$s) < double('Infinity') THEN %1$s END".formatted(cast(column, doubleType()));
    }

    private String cast(String column, String type) {
        return "try_cast(" + type(rows, column).map(any -> "`" + column + "`").orElse("NULL") + " AS " + type + ")";
    }

    @Override
    public String doubleType() {
        return "DOUBLE";
    }

    @Override
    public List<List<String>> select(String sql) {
        return select(rows, sql);
    }

    /** Runs a query of some rows as {@link #VIEW}. That is dropped at once, so that no query of a form finds another dataset's rows. */
    public static List<List<String>> select(Dataset<Row> rows, String sql) {

        rows.createOrReplaceTempView(VIEW);
        try {
            return rows.sparkSession().sql(sql).collectAsList().stream()
                    .map(row -> IntStream.range(0, row.size())
                            .mapToObj(i -> Objects.toString(row.get(i), ""))
                            .toList())
                    .toList();
        } finally {
            rows.sparkSession().catalog().dropTempView(VIEW);
        }
    }
}
