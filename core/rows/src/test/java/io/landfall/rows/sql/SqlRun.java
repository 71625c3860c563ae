package io.landfall.rows.sql;

import io.landfall.contract.dataset.ContractSql;
import io.landfall.contract.layout.FileRef;
import io.landfall.rows.sql.formula.Scope;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs SQL over rows that a test wrote as CSV. It does so in this process, which saves a start. */
final class SqlRun {
    private static final FileRef FILE = new FileRef("flights", "0123456789abcdef", 1, "flight.csv");

    private final Path folder;

    private SqlRun(Path folder) {
        this.folder = folder;
    }

    /**
     * Runs it; a mistake ends the test.
     *
     * @param csv with the column {@code _row}
     */
    static SqlRun of(Path folder, Path csv, long rows, ContractSql sql, Map<String, String> parameters)
            throws Exception {
        return of(folder, csv, rows, sql, parameters, Map.of());
    }

    /** The same with other datasets. */
    static SqlRun of(
            Path folder,
            Path csv,
            long rows,
            ContractSql sql,
            Map<String, String> parameters,
            Map<String, SqlRequest.Others> others)
            throws Exception {
        Path input = Files.createDirectories(folder.resolve(SqlProcess.IN)).resolve("0.parquet");
        execute("COPY (SELECT *, 'f' AS _file_id, 1 AS _generation FROM read_csv('" + csv + "', nullstr='')) TO '"
                + input + "'");
        SqlAnswer answer = SqlWork.answer(
                folder,
                new SqlRequest(
                        sql,
                        List.of("0.parquet"),
                        false,
                        FILE,
                        List.of(1L),
                        rows,
                        0,
                        List.of(),
                        parameters,
                        others,
                        1L << 30,
                        false,
                        Scope.NONE,
                        Optional.empty(),
                        Map.of()));
        if (!answer.mistakes().isEmpty()) {
            throw new AssertionError(answer.mistakes());
        }
        return new SqlRun(folder);
    }

    static void execute(String sql) throws SQLException {
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Reads what came of it, one text a value. */
    List<List<String>> read(String columns, String file, String order) throws SQLException {
        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckdb.createStatement();
                ResultSet rows = statement.executeQuery(
                        "SELECT " + columns + " FROM read_parquet('" + folder.resolve(file) + "') ORDER BY " + order)) {
            List<List<String>> read = new ArrayList<>();
            while (rows.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.add(String.valueOf(rows.getString(i)));
                }
                read.add(row);
            }
            return read;
        }
    }
}
