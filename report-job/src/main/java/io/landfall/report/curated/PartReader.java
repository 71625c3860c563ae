package io.landfall.report.curated;

import io.landfall.contract.ledger.FileParts;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.totals.verdict.ResultTable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.Path;
import org.apache.parquet.HadoopReadOptions;
import org.apache.parquet.column.page.PageReadStore;
import org.apache.parquet.example.data.Group;
import org.apache.parquet.example.data.simple.convert.GroupRecordConverter;
import org.apache.parquet.hadoop.ParquetFileReader;
import org.apache.parquet.hadoop.util.HadoopInputFile;
import org.apache.parquet.io.ColumnIOFactory;
import org.apache.parquet.io.RecordReader;
import org.apache.parquet.schema.MessageType;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.catalyst.expressions.GenericRowWithSchema;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** Reads small tables and the statistics of parts in this process: a Spark job for each would take much longer. */
public final class PartReader {
    private final Configuration configuration;
    private final Path root;

    /** The paths of parts are relative to the root. */
    public PartReader(SparkSession spark, Path root) {
        this.configuration = spark.sparkContext().hadoopConfiguration();
        this.root = root;
    }

    /** The rows that a file has in a table; none if it lacks the table. Columns of later releases are empty. */
    public List<Row> rows(ResultTable table, FileParts entry) {
        Optional<Part> part = table.part(entry);
        if (part.isEmpty()) {
            return List.of();
        }
        StructType schema = StructType.fromDDL(table.columns());
        List<Row> rows = new ArrayList<>();
        try (ParquetFileReader file = open(part.get(), entry)) {
            MessageType stored = file.getFileMetaData().getSchema();
            for (PageReadStore pages = file.readNextRowGroup(); pages != null; pages = file.readNextRowGroup()) {
                RecordReader<Group> reader = new ColumnIOFactory()
                        .getColumnIO(stored)
                        .getRecordReader(pages, new GroupRecordConverter(stored));
                for (long i = 0; i < pages.getRowCount(); i++) {
                    Group row = reader.read();
                    if (row.getString(CuratedRows.FILE_ID, 0)
                            .equals(entry.file().fileId())) {
                        rows.add(new GenericRowWithSchema(
                                Stream.of(schema.fields())
                                        .map(field -> value(row, field))
                                        .toArray(),
                                schema));
                    }
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(part.get().path() + " can't be read", e);
        }
        return Collections.unmodifiableList(rows);
    }

    private static @Nullable Object value(Group row, StructField field) {
        if (!row.getType().containsField(field.name()) || row.getFieldRepetitionCount(field.name()) == 0) {
            return null;
        }
        if (field.dataType().equals(DataTypes.LongType)) {
            return row.getLong(field.name(), 0);
        }
        return field.dataType().equals(DataTypes.DoubleType)
                ? row.getDouble(field.name(), 0)
                : row.getString(field.name(), 0);
    }

    /** The columns that have several values in the parts of a file. A part may have rows of other files, too. */
    public Set<String> varyingColumns(FileParts entry) {
        Map<String, Set<Object>> bounds = new HashMap<>();
        for (Part part : entry.parts(Part.Kind.CURATED)) {
            try (ParquetFileReader file = open(part, entry)) {
                file.getRowGroups().stream()
                        .flatMap(group -> group.getColumns().stream())
                        .filter(chunk -> chunk.getStatistics().hasNonNullValue())
                        .forEach(chunk -> bounds.computeIfAbsent(chunk.getPath().toDotString(), any -> new HashSet<>())
                                .addAll(List.of(
                                        bound(chunk.getStatistics().genericGetMin()),
                                        bound(chunk.getStatistics().genericGetMax()))));
            } catch (IOException e) {
                throw new UncheckedIOException(part.path() + " can't be read", e);
            }
        }
        bounds.values().removeIf(values -> values.size() < 2);
        return bounds.keySet();
    }

    /** Parquet gives a column of zeros the bounds -0 and +0. */
    private static Object bound(Object value) {
        return value instanceof Double number ? Double.valueOf(number + 0.0) : value;
    }

    private ParquetFileReader open(Part part, FileParts entry) throws IOException {
        Path path = new Path(root, part.path());
        try {
            return ParquetFileReader.open(
                    HadoopInputFile.fromPath(path, configuration),
                    HadoopReadOptions.builder(configuration).build());
        } catch (FileNotFoundException e) {
            Message remedy = Message.of("report.reprocess-file")
                    .with("file", entry.file().name())
                    .with("dataset", entry.file().dataset());
            throw new ReportRefusedException(
                    Message.of("report.part-missing").with("path", path).with("remedy", remedy), e);
        }
    }
}
