package io.landfall.bench.duckdb;

import io.landfall.bench.contestant.Contestant;
import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.contestant.Outcome;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.measure.ProcessMeter;
import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;

/**
 * DuckDB in its own process over JDBC: reads CSV, casts, checks, and writes good and bad rows as Parquet. It knows no
 * Windows-1251; the recording is read as Latin-1, its columns are named by position, and the letters of its bad rows are
 * translated.
 */
public final class DuckDb implements Contestant {
    private final Connection connection;
    private final Path datasets;
    private final Path folder;

    /** Opens an in-memory database with so many threads. */
    public DuckDb(ContestantOptions options) throws SQLException {
        datasets = options.datasets();
        folder = options.folder();
        connection = DriverManager.getConnection("jdbc:duckdb:");
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET threads=" + options.threads());
            statement.execute("SET memory_limit='5GB'");
            statement.execute("SET temp_directory=" + DuckDbColumns.text(options.folder() + "/spill"));
            // The order of the rows does not matter, and keeping it is slow.
            statement.execute("SET preserve_insertion_order=false");
            statement.execute("SET enable_progress_bar=false");
        }
    }

    @Override
    public Outcome run(CaseData data, Path output) throws IOException {
        Optional<Path> earlier = earlierRows(data);
        ProcessMeter meter = ProcessMeter.ofThisProcess();
        long begin = System.nanoTime();
        DatasetContract contract = data.contract();
        DuckDbColumns sql = new DuckDbColumns(contract);
        String reader = sql.read(data.data().resolve("*.csv").toString());
        Files.createDirectories(output.resolve("good"));
        Files.createDirectories(output.resolve("bad"));
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE OR REPLACE TEMP TABLE checked AS " + sql.checked(reader));
            String good = "SELECT " + sql.goodColumns() + " FROM checked WHERE broken IS NULL";
            Path beside = datasets.resolve(contract.dataset() + ".sql");
            if (Files.exists(beside)) {
                statement.execute("CREATE OR REPLACE VIEW input AS " + good.replace(" FROM", ", rowid AS _row FROM"));
                statement.execute(Files.readString(beside).replace("CREATE VIEW", "CREATE OR REPLACE VIEW"));
                good = "SELECT * FROM result WHERE _row NOT IN (SELECT _row FROM rejected)";
            }
            if (earlier.isPresent()) {
                good = merged(good, earlier.get(), contract);
            }
            copy(statement, good, output, "good");
            copy(statement, "SELECT " + sql.badColumns() + " FROM checked WHERE broken IS NOT NULL", output, "bad");
            statement.execute("DROP TABLE checked");
            writeUncast(statement, sql, output);
        } catch (SQLException e) {
            throw new IOException(e);
        }
        return Outcome.since(begin, meter, output.resolve("good/**/*.parquet"), output.resolve("bad/**/*.parquet"));
    }

    /** The table that a merge goes into. It is written once, and not measured. */
    private Optional<Path> earlierRows(CaseData data) throws IOException {
        Optional<CaseData> earlier = data.earlier();
        Path output = folder.resolve("earlier-" + data.folder().getFileName());
        if (earlier.isPresent() && !Files.exists(output)) {
            run(earlier.get(), output);
        }
        return earlier.map(any -> output.resolve("good/rows.parquet"));
    }

    /** Parquet can't be updated, so the table is written anew. */
    private static String merged(String good, Path earlier, DatasetContract contract) {
        return "FROM read_parquet(%s) ANTI JOIN (%s) USING (%s) UNION ALL %s"
                .formatted(
                        DuckDbColumns.text(earlier.toString()),
                        good,
                        String.join(", ", contract.fileRules().keys().get(0)),
                        good);
    }

    private static void copy(Statement statement, String select, Path output, String kind) throws SQLException {
        statement.execute("COPY (" + select + ") TO " + DuckDbColumns.text(output + "/" + kind + "/rows.parquet")
                + " (FORMAT parquet, COMPRESSION snappy)");
    }

    /** What the reader could not cast: the first error of each line. */
    private static void writeUncast(Statement statement, DuckDbColumns sql, Path output) throws SQLException {
        String first = "SELECT column_name AS \"column\", 'type' AS \"rule\", " + sql.letters("csv_line")
                + " AS raw, file_path AS file FROM (SELECT *, row_number() OVER (PARTITION BY e.scan_id, e.file_id, line"
                + " ORDER BY column_idx) AS nth FROM reject_errors e JOIN reject_scans USING (scan_id, file_id))"
                + " WHERE nth = 1";
        statement.execute("COPY (" + first + ") TO " + DuckDbColumns.text(output + "/bad/uncast.parquet")
                + " (FORMAT parquet, COMPRESSION snappy)");
        statement.execute("DROP TABLE reject_errors");
        statement.execute("DROP TABLE reject_scans");
    }

    @Override
    public void close() throws IOException {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }
}
