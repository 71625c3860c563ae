package io.landfall.report.query.run;

import static org.apache.spark.sql.functions.col;

import io.landfall.report.curated.CuratedRows;
import io.landfall.report.query.run.RunResults.Found;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.StructType;
import org.jspecify.annotations.Nullable;

/** The times of the rows with some numbers, by the recording's own clock. One Spark job finds them. */
final class RowTimes {
    private final Dataset<Row> rows;
    private final boolean hasTimes;
    private final Map<String, Object> times = new HashMap<>();

    RowTimes(ReportSource source, Dataset<Row> rows, Set<Long> wanted) {
        this.rows = rows;
        this.hasTimes = source.form().file().columns().containsKey(ReportRows.TIME);
        if (hasTimes && wanted.stream().anyMatch(row -> row > 0)) {
            rows.select(CuratedRows.FILE_ID, "_row", ReportRows.TIME)
                    .filter(col("_row").isInCollection(wanted))
                    .collectAsList()
                    .forEach(row -> times.put(row.get(0) + "/" + row.get(1), row.get(2)));
        }
    }

    @Nullable
    Object of(Found found, long row) {
        return times.get(found.run().id() + "/" + row);
    }

    /** {@code TIME} in the columns stands for the type of the rows' times. */
    Dataset<Row> table(String columns, List<Row> values) {
        String time = hasTimes ? rows.schema().apply(ReportRows.TIME).dataType().sql() : "TIMESTAMP_NTZ";
        return rows.sparkSession().createDataFrame(values, StructType.fromDDL(columns.replace("TIME", time)));
    }
}
