package io.landfall.report.query.source;

import static org.apache.spark.sql.functions.broadcast;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.expr;
import static org.apache.spark.sql.functions.lit;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.form.FormFile.Kind;
import io.landfall.contract.form.FormFile.Role;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Placeholders;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.curated.ElapsedTime;
import io.landfall.report.curated.MarkedRows;
import io.landfall.report.curated.StoredRows;
import io.landfall.report.curated.TimeColumn;
import io.landfall.report.curated.TimeOfDay;
import io.landfall.report.ledger.SourceFile;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** The rows of a report: the current rows of its files within its days. It also counts the stored rows that it omits. */
public final class ReportRows {
    /** The column of a form that gives a row its day. */
    public static final String TIME = "time";

    /** The column of a form with the day, if {@link #TIME} is a time of day. */
    static final String DATE = "date";

    /** The column with the day of a row's snapshot. */
    public static final String SNAPSHOT_DAY = "_snapshot";

    private static final String JOINED_TIME = "_time";
    private static final String KEY_TEXT = "_key";

    /** A floating-point number of this size does not fit the decimal that it becomes. */
    private static final double TOO_LARGE = 1e15;

    private final ReportSource source;
    private final MarkedRows ofFiles;
    private final boolean mayPassMidnight;
    private final MarkedRows ofDays;
    private final ReportRemarks remarks;
    private @Nullable List<String> fileIds;

    /** Takes the rows of {@link ReportSource#contenders}. */
    public ReportRows(StoredRows stored, ReportSource source) {
        this.source = source;
        this.remarks = new ReportRemarks(
                source,
                source.contract().columns().stream()
                        .map(Column::name)
                        .filter(isMentioned())
                        .toList());
        remarks.refuseOtherScales();
        this.ofFiles = read(stored);
        this.mayPassMidnight = clock().filter(clock -> TimeOfDay.mayPassMidnight(ofFiles.all(), dayOfClock(), clock))
                .isPresent();
        this.ofDays = ofFiles.map(this::withRoles).map(this::withinDays);
    }

    /** So many stored rows are not counted, for a reason such as {@code undated}. */
    public record Omitted(String reason, long number, Message remark) {}

    /** The rows that count, with the columns of the dataset and those of the form. Of snapshots, each sender's last one. */
    public Dataset<Row> current() {
        return lastSnapshots(ofDays.current());
    }

    /** The same with all snapshots within the days. */
    public Dataset<Row> withAllSnapshots() {
        return ofDays.current();
    }

    /** Selects among some rows, so that no query of a form adds up dates by mistake. */
    public Dataset<Row> lastSnapshots(Dataset<Row> rows) {
        if (!source.rules().isSnapshots()) {
            return rows;
        }
        Map<Version, String> ids = source.sealed().stream()
                .collect(Collectors.toMap(file -> file.version().orElseThrow(), SourceFile::id));
        return rows.filter(col(CuratedRows.FILE_ID)
                .isin(source.rules().taken(ids.keySet(), source.days()).stream()
                        .map(ids::get)
                        .toArray()));
    }

    /** The current rows of the report's files, also those of other days, with the columns of the dataset alone. */
    public Dataset<Row> ofAllDays() {
        return ofFiles.current();
    }

    /** The same with a value from the dataset's own columns, which those of the form may hide. */
    public Dataset<Row> currentWith(String name, org.apache.spark.sql.Column value) {
        return lastSnapshots(ofFiles.map(rows -> withinDays(withRoles(rows.withColumn(name, value))))
                .current());
    }

    /** Ids of the files that have rows within the days, current or replaced. */
    public List<String> fileIds() {
        if (fileIds == null) {
            fileIds = ofDays.all().select(CuratedRows.FILE_ID).distinct().collectAsList().stream()
                    .map(row -> row.getString(0))
                    .toList();
        }
        return fileIds;
    }

    /** The replaced rows with the columns of rejected ones, if the contract rejects them. */
    public Optional<Dataset<Row>> rejected() {
        return source.sameKey()
                .filter(rule -> ofFiles.hasMarks() && rule.kept() == Kept.REJECT)
                .map(this::rejected);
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

    /** Counts the rows that a reader of the files would miss, except those of other days, and adds the remarks on totals. */
    public List<Omitted> omitted() {
        List<Omitted> omitted = new ArrayList<>(unusable());
        if (ofDays.hasMarks()) {
            long count = ofDays.replaced().count();
            omitted.add(new Omitted(
                    "replaced",
                    count,
                    source.sameKey()
                            .map(rule -> Message.of("omitted.replaced")
                                    .with("count", count)
                                    .with("key", rule.columns()))
                            .orElse(Message.of("omitted.ended").with("count", count))));
        }
        if (source.rules().isSnapshots()) {
            omitted.add(new Omitted(
                    "earlier", withAllSnapshots().count() - current().count(), Message.of("totals.snapshots")));
        }
        return Stream.concat(
                        omitted.stream().filter(rows -> rows.number() > 0),
                        remarks.all().stream()
                                .map(remark ->
                                        new Omitted(remark.kind().name().toLowerCase(Locale.ROOT), 0, remark.text())))
                .toList();
    }

    /** Rows without a date, and numbers that are too large. Most reports have neither, which one pass shows. */
    private List<Omitted> unusable() {
        List<Column> floats = source.form().file().columns().entrySet().stream()
                .filter(role -> role.getValue().type() == Kind.NUMBER)
                .flatMap(role -> source.column(role.getKey()).stream())
                .filter(column -> column.type() instanceof ColumnType.Float64)
                .distinct()
                .toList();
        Optional<Column> time = source.column(TIME).filter(any -> needsDates());
        Optional<Column> day = time.map(clock -> source.column(DATE)
                .filter(date -> clock.type() instanceof ColumnType.Time)
                .orElse(clock));
        Optional<org.apache.spark.sql.Column> undated = Stream.concat(time.stream(), day.stream())
                .map(column -> col(column.name()).isNull())
                .reduce(org.apache.spark.sql.Column::or);
        Optional<org.apache.spark.sql.Column> either = Stream.concat(
                        undated.stream(), floats.stream().map(ReportRows::isTooLarge))
                .reduce(org.apache.spark.sql.Column::or);
        if (either.isEmpty() || ofFiles.current().filter(either.get()).count() == 0) {
            return List.of();
        }
        Labels labels = new Labels(source);
        List<Omitted> omitted = new ArrayList<>();
        if (day.isPresent()) {
            long count = ofFiles.current().filter(undated.orElseThrow()).count();
            Message remark = Message.of("omitted.undated")
                    .with("count", count)
                    .with("column", labels.of(day.get()).title());
            omitted.add(new Omitted("undated", count, remark));
        }
        for (Column column : floats) {
            long count = currentWith("_large", isTooLarge(column))
                    .filter(col("_large"))
                    .count();
            Message remark = Message.of("omitted.large")
                    .with("count", count)
                    .with("column", labels.of(column).title());
            omitted.add(new Omitted("large", count, remark));
        }
        return Collections.unmodifiableList(omitted);
    }

    /** Plain comparisons let Spark pass over row groups. It orders NaN above all numbers. */
    private static org.apache.spark.sql.Column isTooLarge(Column column) {
        org.apache.spark.sql.Column value = col(column.name());
        return value.between(TOO_LARGE, Double.POSITIVE_INFINITY).or(value.leq(-TOO_LARGE));
    }

    /** Keys are compared first, since a row of another file or day can replace one of the report. */
    private MarkedRows read(StoredRows stored) {
        List<SourceFile> own = source.sealed();
        MarkedRows marked = MarkedRows.of(stored.read(isMentioned()), source.files(), source.contract())
                .map(rows -> withSnapshotDays(CuratedRows.withIds(rows, own), source.rules(), own));
        return own.size() == source.contenders().size()
                ? marked
                : marked.map(rows -> rows.filter(col(CuratedRows.FILE_ID)
                        .isin(own.stream().map(SourceFile::id).toArray())));
    }

    static Dataset<Row> withSnapshotDays(Dataset<Row> rows, TotalRules rules, List<SourceFile> files) {
        if (!rules.isSnapshots()) {
            return rows;
        }
        List<Row> days = files.stream()
                .map(file ->
                        RowFactory.create(file.id(), rules.day(file.version().orElseThrow())))
                .toList();
        return rows.join(
                broadcast(rows.sparkSession()
                        .createDataFrame(days, StructType.fromDDL("_file_id STRING, " + SNAPSHOT_DAY + " DATE"))),
                CuratedRows.FILE_ID);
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
        if (mayPassMidnight) {
            return TimeOfDay.addTo(rows, JOINED_TIME, dayOfClock(), clock().orElseThrow())
                    .withColumns(columns)
                    .drop(JOINED_TIME);
        }
        return columns.isEmpty() ? rows : rows.withColumns(columns);
    }

    /** The time of the rows, if it is a time of day. */
    private Optional<org.apache.spark.sql.Column> clock() {
        return source.column(TIME)
                .filter(time -> time.type() instanceof ColumnType.Time)
                .map(time -> col(time.name()));
    }

    private org.apache.spark.sql.Column joinedTime() {
        return mayPassMidnight ? col(JOINED_TIME) : TimeOfDay.onDay(dayOfClock(), clock().orElseThrow());
    }

    private org.apache.spark.sql.Column dayOfClock() {
        return source.column(DATE)
                .map(date -> value(date, Kind.TIME).cast("date"))
                .orElse(lit(LocalDate.EPOCH));
    }

    /** A row without a date belongs to no period, and has no place in a form that requires times. */
    private boolean needsDates() {
        Role time = source.form().file().columns().get(TIME);
        return time != null
                && source.column(TIME).isPresent()
                && (time.required() || (source.hasTime() && source.extent().hasDays()));
    }

    private Dataset<Row> withinDays(Dataset<Row> named) {
        if (!needsDates()) {
            return named;
        }
        // Compared with times, so that Spark passes over row groups of other days.
        boolean hasDays = named.schema().apply(TIME).dataType().equals(DataTypes.DateType);
        Dataset<Row> within = named.filter(col(TIME).isNotNull());
        if (!source.hasTime()) {
            return within;
        }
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
    private org.apache.spark.sql.Column value(Column column, Kind kind) {
        if (kind == Kind.TIME) {
            return column.type() instanceof ColumnType.Time
                    ? joinedTime()
                    : ElapsedTime.of(column)
                            .map(ElapsedTime::timestamp)
                            .orElseGet(() -> new TimeColumn(column.name(), column.type()).local());
        }
        org.apache.spark.sql.Column value = kind == Kind.NUMBER ? reading(source, column.name()) : col(column.name());
        return column.type() instanceof ColumnType.Float64 ? value.try_cast("decimal(27,12)") : value;
    }

    /** A column of numbers, without the placeholders of a recording. */
    public static org.apache.spark.sql.Column reading(ReportSource source, String name) {
        return expr(Placeholders.of(source.contract()).without(name, "`" + name.replace("`", "``") + "`", "DOUBLE"));
    }

    private static DataType type(Kind kind) {
        return switch (kind) {
            case TIME -> DataTypes.TimestampNTZType;
            case NUMBER, CHANNELS -> DataTypes.createDecimalType(1, 0); // beside decimals it changes nothing
            case TEXT -> DataTypes.StringType;
        };
    }

    /** Whether the form may read a column; others may have had another type. */
    private Predicate<String> isMentioned() {
        Set<String> names = new HashSet<>(source.binding().columns().values());
        source.rules().measures().forEach(measure -> names.addAll(measure.columns()));
        source.sameKey().ifPresent(key -> names.addAll(key.columns()));
        source.channels().forEach(channel -> names.add(channel.name()));
        names.addAll(source.wordsOfQueries());
        return names::contains;
    }
}
