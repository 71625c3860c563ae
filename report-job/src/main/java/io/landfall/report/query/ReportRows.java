package io.landfall.report.query;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.lit;

import io.landfall.contract.current.CurrentRows;
import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.form.FormFile.Kind;
import io.landfall.contract.form.FormFile.Role;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.MarkedRows;
import io.landfall.report.curated.TimeColumn;
import io.landfall.report.ledger.SealedParts;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/** The rows of a report: the current rows of its files within its days. It also counts the stored rows that it omits. */
final class ReportRows {
    /** The column of a form that gives a row its day. */
    static final String TIME = "time";

    private static final String KEY_TEXT = "_key";

    private final SparkSession spark;
    private final Path root;
    private final ReportSource source;
    private final MarkedRows ofFiles;
    private final MarkedRows ofDays;

    /** Reads below a root, such as {@code hdfs://host:port/landfall}. */
    ReportRows(SparkSession spark, Path root, ReportSource source) {
        this.spark = spark;
        this.root = root;
        this.source = source;
        this.ofFiles = read();
        this.ofDays = ofFiles.map(this::withRoles).map(this::withinDays);
    }

    /** So many stored rows are not counted, for a reason such as {@code undated}. */
    record Omitted(String reason, long number, Message remark) {}

    /** The rows that count, with the columns of the dataset and those of the form. */
    Dataset<Row> current() {
        return ofDays.current();
    }

    /** The current rows of the report's files, also those of other days, with the columns of the dataset alone. */
    Dataset<Row> ofAllDays() {
        return ofFiles.current();
    }

    /** Ids of the files that have rows within the days, current or replaced. */
    List<String> fileIds() {
        return ofDays.all().select(CuratedRows.FILE_ID).distinct().collectAsList().stream()
                .map(row -> row.getString(0))
                .toList();
    }

    /** The replaced rows with the columns of rejected ones, if the contract rejects them. */
    Optional<Dataset<Row>> rejected() {
        return ofFiles.rule().filter(rule -> rule.kept() == Kept.REJECT).map(this::rejected);
    }

    private Dataset<Row> rejected(SameKey rule) {
        org.apache.spark.sql.Column[] key = rule.columns().stream()
                .map(name -> col(name).cast("string"))
                .toArray(org.apache.spark.sql.Column[]::new);
        return withinDays(withRoles(ofFiles.replaced().withColumn(KEY_TEXT, concat_ws(", ", key))))
                .select(
                        col(CuratedRows.FILE_ID),
                        col(CuratedRows.GENERATION),
                        lit(String.join(", ", rule.columns())).as("column"),
                        lit(KeyRule.RULE).as("rule"),
                        col(KEY_TEXT).as("value"),
                        lit(KeyRule.REASON).as("reason"),
                        lit(Json.pretty(KeyRule.CODED_REASON)).as("coded"));
    }

    /** Counts the rows that a reader of the files would miss. Rows of other days are not among them. */
    List<Omitted> omitted() {
        List<Omitted> omitted = new ArrayList<>();
        if (needsDates()) {
            Column time = source.column(TIME).orElseThrow();
            long count = ofFiles.current().filter(col(time.name()).isNull()).count();
            omitted.add(new Omitted(
                    "undated",
                    count,
                    Message.of("omitted.undated").with("count", count).with("column", time.title())));
        }
        ofDays.rule().ifPresent(rule -> {
            long count = ofDays.replaced().count();
            omitted.add(new Omitted(
                    "replaced",
                    count,
                    Message.of("omitted.replaced").with("count", count).with("key", rule.columns())));
        });
        return omitted.stream().filter(rows -> rows.number() > 0).toList();
    }

    /** Keys are compared first, since a row of another file or day can replace one of the report. */
    private MarkedRows read() {
        CurrentRows contenders = source.contenders();
        List<LedgerEntry> files = contenders.files();
        MarkedRows marked = MarkedRows.of(CuratedRows.read(spark, root, schema(files), files), contenders);
        Object[] own =
                source.sealed().stream().map(entry -> entry.file().fileId()).toArray();
        return own.length == files.size()
                ? marked
                : marked.map(rows -> rows.filter(col(CuratedRows.FILE_ID).isin(own)));
    }

    private Dataset<Row> withRoles(Dataset<Row> rows) {
        Map<String, org.apache.spark.sql.Column> columns = new LinkedHashMap<>();
        for (Map.Entry<String, Role> role : source.form().file().columns().entrySet()) {
            columns.put(
                    role.getKey(),
                    source.column(role.getKey())
                            .map(column -> value(column, role.getValue().type()))
                            .orElse(lit(null).cast(type(role.getValue().type()))));
        }
        return columns.isEmpty() ? rows : rows.withColumns(columns);
    }

    /** A row without a date belongs to no period, and has no place in a form that requires times. */
    private boolean needsDates() {
        Role time = source.form().file().columns().get(TIME);
        return time != null
                && source.hasTime()
                && (time.required() || source.extent().hasDays());
    }

    private Dataset<Row> withinDays(Dataset<Row> named) {
        if (!needsDates()) {
            return named;
        }
        // Compared with times, so that Spark passes over row groups of other days.
        boolean hasDays = named.schema().apply(TIME).dataType().equals(DataTypes.DateType);
        Dataset<Row> within = named.filter(col(TIME).isNotNull());
        if (source.extent().from().isPresent()) {
            LocalDate from = source.extent().from().get();
            within = within.filter(col(TIME).geq(lit(hasDays ? from : from.atStartOfDay())));
        }
        if (source.extent().to().isPresent()) {
            LocalDate end = source.extent().to().get().plusDays(1);
            within = within.filter(col(TIME).lt(lit(hasDays ? end : end.atStartOfDay())));
        }
        return within;
    }

    /** Floating-point numbers become decimals, so that sums are exact in whatever order they are made. */
    private static org.apache.spark.sql.Column value(Column column, Kind kind) {
        if (kind == Kind.TIME) {
            return new TimeColumn(column.name(), column.type()).local();
        }
        return column.type() instanceof ColumnType.Float64
                ? col(column.name()).try_cast("decimal(27,12)")
                : col(column.name());
    }

    private static DataType type(Kind kind) {
        return switch (kind) {
            case TIME -> DataTypes.TimestampNTZType;
            case NUMBER, CHANNELS -> DataTypes.createDecimalType(1, 0); // beside decimals it changes nothing
            case TEXT -> DataTypes.StringType;
        };
    }

    /** The columns as the newest file has them; SQL of the dataset may have added some to those of the contract. */
    private StructType schema(List<LedgerEntry> files) {
        Optional<LedgerEntry> newest = files.stream()
                .filter(entry -> !entry.parts(Part.Kind.CURATED).isEmpty())
                .max(Comparator.comparing(LedgerEntry::sealedAt)
                        .thenComparing(entry -> entry.file().key()));
        if (newest.isEmpty()) {
            return CuratedRows.schema(source.contract().columns()).add("_row", DataTypes.LongType);
        }
        Part part = newest.get().parts(Part.Kind.CURATED).get(0);
        StructType stored =
                spark.read().parquet(new Path(root, part.path()).toString()).schema();
        StructType mentioned = new StructType(
                Stream.of(stored.fields()).filter(this::isMentioned).toArray(StructField[]::new));
        new SealedParts(root, files).checkTypes(spark, newest.get().contractSha256(), mentioned);
        return stored;
    }

    /** Whether the form may read a column; others may have had another type. */
    private boolean isMentioned(StructField column) {
        ReportBinding binding = source.binding();
        Pattern name = Pattern.compile("\\b" + Pattern.quote(column.name()) + "\\b");
        return binding.columns().containsValue(column.name())
                || source.sameKey()
                        .filter(key -> key.columns().contains(column.name()))
                        .isPresent()
                || source.channels().stream().anyMatch(channel -> channel.name().equals(column.name()))
                || source.form().queries().values().stream()
                        .anyMatch(query -> name.matcher(query).find());
    }
}
