package io.landfall.report.curated;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.concat_ws;
import static org.apache.spark.sql.functions.when;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.report.ledger.SourceFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.parquet.HadoopReadOptions;
import org.apache.parquet.ParquetReadOptions;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.util.HadoopInputFile;
import org.apache.spark.sql.DataFrameReader;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructType;
import org.apache.spark.sql.types.TimeType;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the valid rows of the files that count, which {@link io.landfall.report.ledger.FollowedDataset} finds, with Spark. It opens only parts that a ledger entry names. Of a part that has
 * other rows too, it selects those of the files.
 */
public final class CuratedRows {
    /** Column with the id of a row's file. */
    public static final String FILE_ID = "_file_id";

    /** Column with the generation of a row's file. */
    public static final String GENERATION = "_generation";

    private static final Logger LOG = LoggerFactory.getLogger(CuratedRows.class);

    private CuratedRows() {}

    /** Gives rows the {@linkplain SourceFile#id ids} of their files, so that a form can join by that column alone. */
    public static Dataset<Row> withIds(Dataset<Row> rows, List<SourceFile> files) {
        Object[] shared = files.stream()
                .filter(file -> !file.id().equals(file.entry().file().fileId()))
                .map(SourceFile::id)
                .toArray();
        return shared.length == 0
                ? rows
                : rows.withColumn(FILE_ID, when(key().isin(shared), key()).otherwise(col(FILE_ID)));
    }

    /** The file id and generation of a stored row. */
    public static org.apache.spark.sql.Column key() {
        return concat_ws("-g", col(FILE_ID), col(GENERATION));
    }

    /**
     * The rows of the entries.
     *
     * @param root HDFS root; the paths of parts are relative to it
     * @param schema see {@link #schema}
     * @param entries entries of one dataset
     */
    public static Dataset<Row> read(
            SparkSession spark, Path root, StructType schema, List<? extends FileParts> entries) {
        return read(spark, root, schema, entries, Part.Kind.CURATED);
    }

    /** The rows of the entries in parts of a kind. */
    public static Dataset<Row> read(
            SparkSession spark, Path root, StructType schema, List<? extends FileParts> entries, Part.Kind kind) {
        return read(
                        spark.sparkContext().hadoopConfiguration(),
                        root,
                        spark.read().schema(schema),
                        entries,
                        kind)
                .orElseGet(() -> spark.createDataFrame(new ArrayList<>(), schema));
    }

    /**
     * The rows of the entries, with all columns that their parts have.
     *
     * @param root HDFS root; the paths of parts are relative to it
     * @param entries entries of one dataset
     */
    public static Dataset<Row> read(SparkSession spark, Path root, List<? extends FileParts> entries) {
        return read(
                        spark.sparkContext().hadoopConfiguration(),
                        root,
                        spark.read().option("mergeSchema", "true"),
                        entries,
                        Part.Kind.CURATED)
                .orElseGet(spark::emptyDataFrame);
    }

    private static Optional<Dataset<Row>> read(
            Configuration configuration,
            Path root,
            DataFrameReader reader,
            List<? extends FileParts> entries,
            Part.Kind kind) {

        Map<String, Path> paths = new TreeMap<>();
        Map<String, Long> claimed = new HashMap<>();
        Set<String> claims = new LinkedHashSet<>();
        for (FileParts entry : entries) {
            for (Part part : entry.parts(kind)) {
                Path path = new Path(root, part.path());
                Path before = paths.put(path.getName(), path);
                if (before != null && !before.equals(path)) {
                    throw new IllegalStateException("the ledger names two parts " + path.getName() + ": " + before
                            + " and " + path + "; the name of a part must be unique in its dataset");
                }
                claimed.merge(path.getName(), part.rows(), Long::sum);
                claims.add(path.getName() + "/" + entry.file().fileId() + "/"
                        + entry.file().generation());
            }
        }
        Set<String> own = entries.stream().map(entry -> entry.file().key()).collect(Collectors.toSet());
        Map<Boolean, List<String>> whole = paths.entrySet().stream()
                .collect(Collectors.partitioningBy(
                        part -> own.contains(part.getKey().replaceFirst("-r.*", ""))
                                || rows(part.getValue(), configuration) == claimed.getOrDefault(part.getKey(), 0L),
                        Collectors.mapping(part -> part.getValue().toString(), Collectors.toList())));
        Optional<Dataset<Row>> all = read(reader, whole.get(true));
        Optional<Dataset<Row>> some = read(reader, whole.get(false))
                .map(rows -> rows.filter(concat_ws("/", col("_metadata.file_name"), col(FILE_ID), col(GENERATION))
                        .isin(claims.toArray())));
        return all.isPresent() && some.isPresent()
                ? Optional.of(all.get().unionByName(some.get(), true))
                : all.or(() -> some);
    }

    private static Optional<Dataset<Row>> read(DataFrameReader reader, @Nullable List<String> paths) {
        return paths == null || paths.isEmpty()
                ? Optional.empty()
                : Optional.of(reader.parquet(paths.toArray(String[]::new)));
    }

    /** Number of all rows of a part; -1 if it can't be read, which its reader will say with the place. */
    private static long rows(Path part, Configuration configuration) {
        // Without options, Parquet parses Hadoop's configuration again for each file.
        ParquetReadOptions options = HadoopReadOptions.builder(configuration).build();
        try (ParquetFileReader file = ParquetFileReader.open(HadoopInputFile.fromPath(part, configuration), options)) {
            return file.getRecordCount();
        } catch (IOException | RuntimeException e) {
            LOG.debug("can't read the footer of {}", part, e);
            return -1;
        }
    }

    /** The schema with the contract's columns, and the columns that identify a row's file. */
    public static StructType schema(List<Column> columns) {
        StructType schema = new StructType();
        for (Column column : columns) {
            schema = schema.add(column.name(), type(column.type()));
        }
        return schema.add(FILE_ID, DataTypes.StringType).add(GENERATION, DataTypes.IntegerType);
    }

    private static DataType type(ColumnType type) {
        if (type instanceof ColumnType.Decimal decimal) {
            return DataTypes.createDecimalType(decimal.precision(), decimal.scale());
        }
        if (type instanceof ColumnType.Timestamp timestamp) {
            return timestamp.zone().isEmpty() ? DataTypes.TimestampNTZType : DataTypes.TimestampType;
        }
        if (type instanceof ColumnType.Time) {
            return new TimeType(TimeType.MICROS_PRECISION());
        }
        if (type instanceof ColumnType.Int64) {
            return DataTypes.LongType;
        }
        if (type instanceof ColumnType.Float64) {
            return DataTypes.DoubleType;
        }
        if (type instanceof ColumnType.Bool) {
            return DataTypes.BooleanType;
        }
        return type instanceof ColumnType.Date ? DataTypes.DateType : DataTypes.StringType;
    }
}
