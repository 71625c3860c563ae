package io.landfall.chaos.oracle;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.samples.SampleError;
import io.landfall.samples.SampleRow;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reads parts by a way of its own: over HTTP, with DuckDB. */
final class StoredParts implements AutoCloseable {
    /** The column whose text JDBC must not choose. */
    static final String DOUBLE = "ratio";

    private final WebHdfs hdfs;
    private final Path folder;
    private final Connection connection;

    /** A reader that keeps copies in a folder for a moment. */
    StoredParts(WebHdfs hdfs, Path folder) throws IOException, SQLException {
        this.hdfs = hdfs;
        this.folder = Files.createDirectories(folder);
        this.connection = DriverManager.getConnection("jdbc:duckdb:");
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET memory_limit = '512MB'");
            statement.execute("SET temp_directory = '" + quoted(folder) + "'");
        }
    }

    /** These columns of the good rows of these parts that are an entry's, each row as often as it stands there. */
    List<StoredRow> good(List<SealedFile.Part> parts, SealedFile entry, List<String> columns)
            throws IOException, InterruptedException, SQLException {
        String texts = columns.stream()
                .map(name -> name.equals(DOUBLE) ? name : name + "::VARCHAR AS " + name)
                .collect(Collectors.joining(", "));
        return read("SELECT " + texts + ", _row, _file_id FROM ", parts, entry, row -> good(row, columns));
    }

    /** The bad rows of these parts that are an entry's, each as often as it stands there. */
    List<StoredRow> bad(List<SealedFile.Part> parts, SealedFile entry)
            throws IOException, InterruptedException, SQLException {
        return read("SELECT _row, _file_id, line, \"column\", rule, value, raw FROM ", parts, entry, StoredParts::bad);
    }

    /** Of a part of its own all rows are an entry's; of a shared one those that say so. */
    private static String rowsOf(SealedFile entry) {
        return entry.isAmongOthers()
                ? " WHERE _file_id = '" + entry.fileId() + "' AND _generation = " + entry.generation()
                : "";
    }

    /** A good row as it was read. */
    static StoredRow good(ResultSet row, List<String> columns) throws SQLException {
        List<String> values = new ArrayList<>();
        for (String name : columns) {
            String value = name.equals(DOUBLE) ? Double.toString(row.getDouble(name)) : row.getString(name);
            values.add(row.wasNull() ? SampleRow.MISSING : value);
        }
        return StoredRow.good(
                Long.parseLong(row.getString("id")), row.getLong("_row"), row.getString("_file_id"), values);
    }

    /** A rejected row as it was read. */
    static StoredRow bad(ResultSet row) throws SQLException {
        return StoredRow.bad(
                row.getLong("_row"),
                row.getString("_file_id"),
                row.getLong("line"),
                new SampleError.Reject(row.getString("column"), row.getString("rule"), row.getString("value")),
                row.getString("raw"));
    }

    private List<StoredRow> read(
            String select, List<SealedFile.Part> parts, SealedFile entry, Queries.RowReader<StoredRow> reader)
            throws IOException, InterruptedException, SQLException {
        if (parts.isEmpty()) {
            return new ArrayList<>();
        }
        List<Path> copies = new ArrayList<>();
        for (SealedFile.Part part : parts) {
            Path copy = folder.resolve(copies.size() + ".parquet");
            hdfs.download(part.path(), copy);
            copies.add(copy);
        }
        String files = copies.stream().map(copy -> "'" + quoted(copy) + "'").collect(Collectors.joining(", "));
        List<StoredRow> rows =
                new Queries(connection).rows(select + "read_parquet([" + files + "])" + rowsOf(entry), reader);
        for (Path copy : copies) {
            Files.delete(copy);
        }
        return rows;
    }

    private static String quoted(Path path) {
        return path.toString().replace("'", "''");
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
