package io.landfall.report;

import static org.apache.spark.sql.functions.element_at;
import static org.apache.spark.sql.functions.expr;
import static org.apache.spark.sql.functions.lit;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.report.curated.CuratedRows;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.hadoop.fs.Path;
import org.apache.spark.sql.SaveMode;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.types.DataType;
import org.apache.spark.sql.types.StructType;

/** Made-up rows with the columns of a contract, so that a form can run without any data. They cover days of two months. */
final class SampleFile {
    private static final int ROWS = 8;
    private static final String FOLDER = "curated/sample";
    private static final Instant SEALED = Instant.parse("2026-02-05T00:00:00Z");

    private SampleFile() {}

    /** Writes the rows below a root as if they had been sealed, in the place of earlier ones. */
    static LedgerEntry write(SparkSession spark, Path root, DatasetContract contract) throws IOException {
        return write(spark, root, contract, Map.of());
    }

    /** The same with further columns. */
    static LedgerEntry write(
            SparkSession spark, Path root, DatasetContract contract, Map<String, org.apache.spark.sql.Column> further)
            throws IOException {
        FileRef file = new FileRef(contract.dataset(), "0".repeat(16), 1, "sample.csv");
        Path folder = new Path(root, FOLDER);
        spark.range(0, ROWS, 1, 1)
                .select(columns(contract, file))
                .withColumns(further)
                .write()
                .mode(SaveMode.Overwrite)
                .parquet(folder.toString());
        List<Part> parts = Stream.of(folder.getFileSystem(spark.sparkContext().hadoopConfiguration())
                        .listStatus(folder))
                .filter(part -> part.getPath().getName().endsWith(".parquet"))
                .map(part -> new Part(
                        Part.Kind.CURATED, FOLDER + "/" + part.getPath().getName(), ROWS, part.getLen()))
                .toList();
        return LedgerEntry.of(UnitRef.of(file), file)
                .ranges(List.of(new RangeResult(0, 0, 1, new RowCounts(ROWS, ROWS, 0, 0), Map.of(), parts)))
                .time(LedgerEntry.ARRIVED, SEALED.minusSeconds(1))
                .time(LedgerEntry.SEALED, SEALED)
                .build();
    }

    private static org.apache.spark.sql.Column[] columns(DatasetContract contract, FileRef file) {
        StructType schema = CuratedRows.schema(contract.columns());
        List<org.apache.spark.sql.Column> columns = new ArrayList<>();
        for (Column column : contract.columns()) {
            columns.add(value(column, schema.apply(column.name()).dataType()).as(column.name()));
        }
        columns.add(lit(file.fileId()).as(CuratedRows.FILE_ID));
        columns.add(lit(file.generation()).as(CuratedRows.GENERATION));
        columns.add(expr("id + 1").as("_row"));
        return columns.toArray(org.apache.spark.sql.Column[]::new);
    }

    /** No number is zero and texts are digits, so that divisions and casts succeed. */
    private static org.apache.spark.sql.Column value(Column column, DataType stored) {
        ColumnType type = column.type();
        if (type instanceof ColumnType.Time) {
            return expr("make_time(10, int(id), 0)");
        }
        if (type.hasDate()) {
            return expr("timestamp_ntz'2026-01-28 10:00:00' + make_dt_interval(int(id))")
                    .cast(stored);
        }
        if (type instanceof ColumnType.Text) {
            List<String> texts = column.allowed().isEmpty() ? List.of("1", "2") : column.allowed();
            return element_at(lit(texts.toArray(String[]::new)), expr("int(id div 2 % " + texts.size() + ") + 1"));
        }
        return expr(type instanceof ColumnType.Bool ? "id % 2" : "id + 1").try_cast(stored);
    }
}
