package io.landfall.report.curated;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.lit;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.DateLanguage;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.DecimalType;
import org.apache.spark.sql.types.NumericType;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;

/** The rows of files that were processed under different contracts, in types that hold the values of all. Each part is read with its own types, since Spark would take the decimal 1.5 for the number 15. */
public final class StoredRows {
    private static final int MAX_PRECISION = 38;
    private static final int MAX_DECLARED_PRECISION = 18;
    private static final int LONG_DIGITS = 19;
    private static final Map<String, String> CONTRACT_WORDS = Map.of(
            "bigint",
            "integer",
            "double",
            "number",
            "timestamp_ntz",
            "timestamp",
            "timestamp",
            "timestamp with a zone");

    private final SparkSession spark;
    private final Path root;
    private final DatasetContract contract;

    /** The newest first. */
    private final Map<StructType, List<LedgerEntry>> bySchema = new LinkedHashMap<>();

    private final Map<String, DataType> types = new LinkedHashMap<>();

    /** Reads one footer for each contract, whose parts are all alike. */
    public StoredRows(SparkSession spark, Path root, DatasetContract contract, List<LedgerEntry> files) {
        this.spark = spark;
        this.root = root;
        this.contract = contract;
        Map<String, List<LedgerEntry>> byContract = files.stream()
                .filter(entry -> !entry.parts(Part.Kind.CURATED).isEmpty())
                .sorted(Comparator.comparing(LedgerEntry::sealedAt)
                        .thenComparing(entry -> entry.file().key())
                        .reversed())
                .collect(Collectors.groupingBy(LedgerEntry::contractSha256, LinkedHashMap::new, Collectors.toList()));
        for (List<LedgerEntry> entries : byContract.values()) {
            Path part = new Path(
                    root, entries.get(0).parts(Part.Kind.CURATED).get(0).path());
            bySchema.computeIfAbsent(spark.read().parquet(part.toString()).schema(), any -> new ArrayList<>())
                    .addAll(entries);
        }
        bySchema.keySet().stream()
                .limit(1)
                .flatMap(newest -> Stream.of(newest.fields()))
                .forEach(field -> types.put(field.name(), field.dataType()));
        // Only a file of SQL can drop a column. An older run may lack one that has a formula today.
        boolean hasDeclared =
                isEmpty() || contract.sql().filter(sql -> !sql.text().isBlank()).isEmpty();
        List<String> computed = contract.evaluation().computed();
        for (StructField field : CuratedRows.schema(contract.columns())
                .add("_row", DataTypes.LongType)
                .fields()) {
            if (hasDeclared) {
                types.merge(
                        field.name(),
                        field.dataType(),
                        (stored, declared) -> common(declared, stored).orElse(stored));
            } else if (computed.contains(field.name())) {
                types.putIfAbsent(field.name(), field.dataType());
            }
        }
        bySchema.keySet().stream()
                .flatMap(schema -> Stream.of(schema.fields()))
                .forEach(field -> types.computeIfPresent(
                        field.name(),
                        (name, type) -> common(type, field.dataType()).orElse(type)));
    }

    /** Whether no file has rows, so that only the declared columns are known. */
    public boolean isEmpty() {
        return bySchema.isEmpty();
    }

    /** The columns that the dataset's SQL has added to the declared ones. */
    public List<Column> addedColumns() {
        return types.entrySet().stream()
                .filter(column -> !column.getKey().startsWith("_") && contract.indexOf(column.getKey()) < 0)
                .map(column -> Column.of(column.getKey(), column.getKey(), declared(column.getValue())))
                .toList();
    }

    public boolean has(String column) {
        return types.containsKey(column);
    }

    /**
     * All rows.
     * @param isRead whether the report may read the values of a column
     * @throws ReportRefusedException if such a column had a type that its present one does not hold
     */
    public Dataset<Row> read(Predicate<String> isRead) {
        StructType wanted = new StructType(types.entrySet().stream()
                .map(column -> DataTypes.createStructField(column.getKey(), column.getValue(), true))
                .toArray(StructField[]::new));
        return bySchema.entrySet().stream()
                .map(files -> read(files.getKey(), files.getValue(), wanted, isRead))
                .reduce(Dataset::union)
                .orElseGet(() -> spark.createDataFrame(List.<Row>of(), wanted));
    }

    private Dataset<Row> read(StructType stored, List<LedgerEntry> files, StructType wanted, Predicate<String> isRead) {
        Dataset<Row> rows = CuratedRows.read(spark, root, stored, files);
        if (stored.equals(wanted)) {
            return rows;
        }
        List<org.apache.spark.sql.Column> columns = new ArrayList<>();
        for (StructField field : wanted.fields()) {
            String name = field.name();
            org.apache.spark.sql.Column value = col("`" + name.replace("`", "``") + "`");
            if (stored.getFieldIndex(name).isEmpty()) {
                value = lit(null);
            } else if (common(field.dataType(), stored.apply(name).dataType()).isEmpty()) {
                if (isRead.test(name)) {
                    throw changed(field, stored.apply(name), files.get(0));
                }
                value = value.cast("string").try_cast(field.dataType());
            }
            columns.add(value.cast(field.dataType()).as(name));
        }
        return rows.select(columns.toArray(org.apache.spark.sql.Column[]::new));
    }

    /** A type of the kind of the newer one that holds the values of both. */
    private static Optional<DataType> common(DataType newer, DataType older) {
        if (newer.equals(older)
                || newer.equals(DataTypes.StringType)
                || (newer.equals(DataTypes.TimestampNTZType) && older.equals(DataTypes.DateType))) {
            return Optional.of(newer);
        }
        if (!(newer instanceof NumericType && older instanceof NumericType)) {
            return Optional.empty();
        }
        if (isFloating(newer) || isFloating(older)) {
            return Optional.of(DataTypes.DoubleType);
        }
        if (!(newer instanceof DecimalType || older instanceof DecimalType)) {
            return Optional.of(DataTypes.LongType);
        }
        DecimalType one = decimal(newer);
        DecimalType other = decimal(older);
        int scale = Math.max(one.scale(), other.scale());
        int precision = scale + Math.max(one.precision() - one.scale(), other.precision() - other.scale());
        return Optional.of(DataTypes.createDecimalType(Math.min(MAX_PRECISION, precision), scale));
    }

    private static boolean isFloating(DataType type) {
        return type.equals(DataTypes.DoubleType) || type.equals(DataTypes.FloatType);
    }

    private static DecimalType decimal(DataType type) {
        return type instanceof DecimalType decimal ? decimal : DataTypes.createDecimalType(LONG_DIGITS, 0);
    }

    private static ColumnType declared(DataType type) {
        if (type instanceof DecimalType decimal) {
            return new ColumnType.Decimal(
                    Math.min(decimal.precision(), MAX_DECLARED_PRECISION),
                    Math.min(decimal.scale(), MAX_DECLARED_PRECISION));
        }
        if (type instanceof NumericType) {
            return isFloating(type) ? new ColumnType.Float64() : new ColumnType.Int64();
        }
        return switch (type.simpleString()) {
            case "date" -> new ColumnType.Date("", DateLanguage.EN, 0);
            case "timestamp", "timestamp_ntz" -> new ColumnType.Timestamp("", "", DateLanguage.EN, 0);
            case "time(6)" -> new ColumnType.Time("");
            case "boolean" -> new ColumnType.Bool(List.of(), List.of());
            default -> new ColumnType.Text();
        };
    }

    private static ReportRefusedException changed(StructField wanted, StructField stored, LedgerEntry entry) {
        return new ReportRefusedException(Message.of("report.type-changed")
                .with("column", wanted.name())
                .with("type", words(wanted))
                .with("dataset", entry.file().dataset())
                .with("before", words(stored))
                .with("file", entry.file().name()));
    }

    private static String words(StructField field) {
        String type = field.dataType().simpleString();
        return CONTRACT_WORDS.getOrDefault(type, type);
    }
}
