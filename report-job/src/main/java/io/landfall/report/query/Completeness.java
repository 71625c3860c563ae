package io.landfall.report.query;

import static org.apache.spark.sql.functions.col;
import static org.apache.spark.sql.functions.count;
import static org.apache.spark.sql.functions.lit;

import io.landfall.contract.dataset.Column;
import io.landfall.report.curated.CuratedRows;
import io.landfall.report.ledger.SourceFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.spark.sql.Dataset;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** How many rows have a value, for each column, for the tables {@code completeness} and {@code completeness_by_file}. */
final class Completeness {
    static final String COLUMNS = "position INT, column_name STRING, title STRING, all_rows BIGINT, with_value BIGINT";
    static final String COLUMNS_BY_FILE = "file STRING, position INT, title STRING, all_rows BIGINT, with_value BIGINT";

    /** Files in a table that compares them. */
    private static final int MOST_COMPARED = 40;

    private final Dataset<Row> rows;
    private final List<Column> columns;
    private final org.apache.spark.sql.Column[] counts;

    Completeness(Dataset<Row> rows, List<Column> columns) {
        this.rows = rows;
        this.columns = columns;
        this.counts =
                columns.stream().map(column -> count(col(column.name()))).toArray(org.apache.spark.sql.Column[]::new);
    }

    /** Of all rows. */
    List<Row> ofAll() {
        Row present = rows.agg(count(lit(1)), counts).first();
        List<Row> lines = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            lines.add(RowFactory.create(
                    i + 1, columns.get(i).name(), columns.get(i).title(), present.getLong(0), present.getLong(i + 1)));
        }
        return lines;
    }

    /** Of each of the newest files. */
    List<Row> byFile(List<SourceFile> sealed) {
        Map<String, String> names = new TreeMap<>();
        sealed.stream()
                .sorted(Comparator.comparing((SourceFile file) -> file.entry().sealedAt())
                        .reversed())
                .limit(MOST_COMPARED)
                .forEach(file -> names.put(file.id(), file.label()));
        List<Row> files = rows.filter(
                        col(CuratedRows.FILE_ID).isin(names.keySet().toArray()))
                .groupBy(CuratedRows.FILE_ID)
                .agg(count(lit(1)), counts)
                .collectAsList();
        List<Row> lines = new ArrayList<>();
        for (Row file : files) {
            String name = names.get(file.getString(0));
            for (int i = 0; i < columns.size(); i++) {
                lines.add(RowFactory.create(name, i + 1, columns.get(i).title(), file.getLong(1), file.getLong(i + 2)));
            }
        }
        return lines;
    }
}
