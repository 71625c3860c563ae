package io.landfall.chaos.oracle;

import io.landfall.chaos.files.PlannedFile;
import io.landfall.contract.settings.Setting;
import io.landfall.local.system.LocalSettings;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Reads the tables in PostgreSQL as a person would. */
public final class PublishedRows implements AutoCloseable {
    /** Every dataset. */
    public static final String ALL = "%";

    private static final Duration GLANCE = Duration.ofMillis(200);

    private final Connection connection;

    private PublishedRows(Connection connection) {
        this.connection = connection;
    }

    /** Connects to the database of a local run. */
    public static PublishedRows of(LocalSettings settings) throws IOException, SQLException {
        Path password = settings.var("postgres/reader-password");
        String url = "jdbc:postgresql://127.0.0.1:"
                + settings.port(Setting.PORT_POSTGRES).port() + "/landfall";
        return new PublishedRows(DriverManager.getConnection(
                url,
                "reader",
                Files.exists(password) ? Files.readString(password).strip() : ""));
    }

    /** Waits until there are so many files; returns how many there are. */
    int await(int files, Duration patience) throws SQLException, InterruptedException {
        long deadline = System.nanoTime() + patience.toNanos();
        while (true) {
            int there = Integer.parseInt(texts("SELECT count(*) FROM landfall.files WHERE dataset IN ('"
                            + String.join("', '", PlannedFile.datasets()) + "')")
                    .get(0));
            if (there >= files || System.nanoTime() > deadline) {
                return there;
            }
            TimeUnit.MILLISECONDS.sleep(GLANCE.toMillis());
        }
    }

    /**
     * Files of which more or fewer rows are there than {@code files} says, in one look; none ever, if all is well.
     *
     * @param datasets a name, or {@link #ALL}
     */
    public List<String> torn(String datasets) throws SQLException {
        List<String> tables = texts(
                "SELECT quote_ident(name) FROM landfall.tables WHERE dataset LIKE '" + datasets + "' ORDER BY name");
        return tables.isEmpty()
                ? List.of()
                : texts(tables.stream().map(table -> """
                                SELECT f.name || ' has ' || f.rows || ' rows, and ' || coalesce(t.n, 0) || ' are in the table'
                                FROM landfall.files f JOIN landfall.tables s USING (dataset)
                                LEFT JOIN (SELECT _file, count(*) AS n FROM landfall.%1$s GROUP BY _file) t USING (_file)
                                WHERE quote_ident(s.name) = '%1$s' AND f.rows <> coalesce(t.n, 0)
                                """.formatted(table)).collect(Collectors.joining(" UNION ALL ")));
    }

    /** The first column of what a question gives. */
    public List<String> texts(String sql) throws SQLException {
        return new Queries(connection).texts(sql);
    }

    private List<StoredRow> read(String sql, SealedFile entry, Queries.RowReader<StoredRow> reader)
            throws SQLException {
        return new Queries(connection)
                .rows(
                        sql + " JOIN landfall.files f USING (_file) WHERE f.file_id = ? AND f.dataset = ?",
                        reader,
                        entry.fileId(),
                        entry.dataset());
    }

    /** These columns of the good rows of a file. */
    List<StoredRow> good(SealedFile entry, List<String> columns) throws SQLException {
        String texts = columns.stream()
                .map(name -> name.equals(StoredParts.DOUBLE) ? "t." + name : "t." + name + "::text AS " + name)
                .collect(Collectors.joining(", "));
        String table = entry.dataset().replace('-', '_');
        return read(
                "SELECT " + texts + ", t._row, f.file_id AS _file_id FROM landfall." + table + " t",
                entry,
                row -> StoredParts.good(row, columns));
    }

    /** The rejected rows of a file. */
    List<StoredRow> bad(SealedFile entry) throws SQLException {
        return read(
                "SELECT t._row, f.file_id AS _file_id, t.line, t.column_name AS column, t.rule, t.value, t.record AS raw"
                        + " FROM landfall.rejects t",
                entry,
                StoredParts::bad);
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
