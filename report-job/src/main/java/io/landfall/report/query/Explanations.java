package io.landfall.report.query;

import static org.apache.spark.sql.functions.coalesce;
import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.lit;
import static org.apache.spark.sql.functions.struct;

import io.landfall.contract.message.StoredReason;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.types.StructType;

/**
 * The reasons of rejected rows in a report's language. Spark's executors have no classes of Landfall, so a reason passes
 * through the queries as a struct, and becomes a sentence when a result is collected.
 */
final class Explanations {
    private static final List<String> FIELDS = List.of("_reason", "_coded");

    private Explanations() {}

    /** Replaces the column {@code coded} with the column {@code explanation}. */
    static Dataset<Row> addTo(Dataset<Row> rejects) {
        return rejects.withColumn(
                        "explanation",
                        struct(
                                col("reason").as(FIELDS.get(0)),
                                coalesce(col("coded"), lit("")).as(FIELDS.get(1))))
                .drop("coded");
    }

    /** The rows with a sentence in the place of each explanation. */
    static List<Row> inWords(List<Row> rows, StructType schema, String language) {
        int[] columns = IntStream.range(0, schema.size())
                .filter(column -> schema.apply(column).dataType() instanceof StructType type
                        && List.of(type.fieldNames()).equals(FIELDS))
                .toArray();
        return columns.length == 0
                ? rows
                : rows.stream().map(row -> inWords(row, columns, language)).toList();
    }

    private static Row inWords(Row row, int[] columns, String language) {
        Object[] values = IntStream.range(0, row.size()).mapToObj(row::get).toArray();
        for (int column : columns) {
            if (values[column] instanceof Row stored) {
                values[column] = StoredReason.read(stored.getString(0), stored.getString(1))
                        .in(language);
            }
        }
        return RowFactory.create(values);
    }
}
