package io.landfall.rows.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.Part;
import io.landfall.rows.hdfs.Hdfs;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Columns of two files must stand in one part as if they had been written together. */
class ComputedPartsTest {
    private static final FileRef FILE = new FileRef("wells", "0123456789abcdef", 1, "may.csv");
    private static final String TYPED = "SELECT 'well-' || i % 100 AS name, i / 8 AS depth,"
            + " CASE WHEN i % 7 > 0 THEN i END AS gap, i AS _row FROM range(1, 300001) AS r(i)";

    @TempDir
    private Path folder;

    @Test
    void putsNewColumnsBesideTypedOnes() throws Exception {
        Path typed = write("typed", TYPED);
        Path computed = write("computed", "SELECT depth * 2 AS depth, gap IS NULL AS empty, _row FROM (" + TYPED + ")");
        Hdfs hdfs = Hdfs.connect(folder.resolve("hdfs").toUri().toString());

        Part part = new ComputedParts(hdfs, FILE)
                .beside(typed, computed, List.of("name", "depth", "empty", "gap", "_row"), "/curated/part-1.parquet");

        assertThat(part.rows()).isEqualTo(300_000);
        assertThat(new Footers(hdfs).rows(part, FILE)).isEqualTo(300_000);
        String made = "read_parquet('" + folder.resolve("hdfs/curated/part-1.parquet") + "')";
        assertThat(rows("SELECT column_name FROM (DESCRIBE SELECT * FROM " + made + ")"))
                .containsExactly("name", "depth", "empty", "gap", "_row");
        assertThat(
                        rows(
                                "SELECT count(*) FROM " + made
                                        + " WHERE name = 'well-' || _row % 100 AND depth = _row / 4"
                                        + " AND empty = (_row % 7 = 0) AND gap IS NOT DISTINCT FROM CASE WHEN empty THEN NULL ELSE _row END"))
                .containsExactly("300000");
        assertThat(rows("SELECT name FROM " + made + " WHERE _row = 123456")).containsExactly("well-56");
    }

    @Test
    void refusesOtherRows() throws Exception {
        Path typed = write("typed", TYPED);
        Path fewer = write("fewer", TYPED + " WHERE i > 1");
        Hdfs hdfs = Hdfs.connect(folder.resolve("hdfs").toUri().toString());
        assertThatThrownBy(() -> new ComputedParts(hdfs, FILE).beside(typed, fewer, List.of("name"), "/part.parquet"))
                .hasMessageContaining("299999 rows");
    }

    private Path write(String name, String select) throws Exception {
        Path file = folder.resolve(name + ".parquet");
        rows("COPY (" + select + ") TO '" + file + "' (ROW_GROUP_SIZE 1000000)");
        return file;
    }

    private static List<String> rows(String sql) throws Exception {
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            List<String> read = new ArrayList<>();
            if (statement.execute(sql)) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    read.add(rows.getString(1));
                }
            }
            return read;
        }
    }
}
