package io.landfall.bench.system;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;

/** Applies the history of a dataset to copies of its parts, so that they can be compared with a table that was rewritten. */
final class CountingRows {
    private CountingRows() {}

    /** Replaces the parts in a folder by one file with the rows that count. Each file has one generation. */
    static void keep(DatasetState state, Path folder) throws IOException {
        Path parts = Files.move(folder, folder.resolveSibling("parts"));
        Path runs = parts.resolve("runs.csv");
        try (Writer out = Files.newBufferedWriter(runs)) {
            for (Version version : state.counting()) {
                for (RowSet.Run run :
                        RowSet.ALL.minus(state.ended(version.id())).runs()) {
                    out.write(version.stored().file().fileId() + "," + run.first() + "," + run.last() + "\n");
                }
            }
        }
        Path result = Files.createDirectory(folder).resolve("rows.parquet");
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            statement.execute("SET memory_limit='2GB'");
            statement.execute("SET temp_directory=" + text(parts.resolve("spill")));
            statement.execute("""
                    COPY (SELECT parts.* FROM read_parquet(%s) parts
                      ASOF JOIN read_csv(%s, header=false, columns={_file: 'VARCHAR', _first: 'BIGINT', _last: 'BIGINT'})
                      ON _file_id = _file AND _row >= _first WHERE _row <= _last) TO %s
                    """.formatted(text(parts.resolve("*.parquet")), text(runs), text(result)));
        } catch (SQLException e) {
            throw new IOException(e);
        }
        FolderTree.remove(parts);
    }

    private static String text(Path path) {
        return "'" + path.toString().replace("'", "''") + "'";
    }
}
