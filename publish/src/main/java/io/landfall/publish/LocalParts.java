package io.landfall.publish;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.ledger.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parts that are copied from HDFS for a moment, and a DuckDB that reads them. It takes no place before it is used. */
final class LocalParts implements AutoCloseable {
    private final WebHdfs hdfs;
    private final List<Path> copies = new ArrayList<>();
    private @Nullable Path folder;
    private @Nullable Connection duckdb;
    private int copied;

    /** Copies parts from there. */
    LocalParts(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    private Path folder() throws IOException {
        if (folder == null) {
            folder = Files.createTempDirectory("landfall-publish-");
        }
        return folder;
    }

    Connection duckdb() throws IOException, SQLException {
        if (duckdb == null) {
            duckdb = DriverManager.getConnection("jdbc:duckdb:");
            try (Statement statement = duckdb.createStatement()) {
                statement.execute("SET threads = 1");
                statement.execute("SET memory_limit = '256MB'");
                statement.execute("SET temp_directory = '" + folder().resolve("spill") + "'");
                statement.execute("SET TimeZone = 'UTC'");
            }
        }
        return duckdb;
    }

    /** A file of this name beside the copies. */
    Path file(String name) throws IOException {
        return folder().resolve(name);
    }

    /** Whether HDFS still has a part. */
    boolean isThere(Part part) throws IOException, InterruptedException {
        return hdfs.modified(part.path()).isPresent();
    }

    /** Copies parts, each once; returns how their rows stand behind {@code FROM}. */
    String rows(List<Part> parts) throws IOException, InterruptedException {
        List<Path> files = new ArrayList<>();
        for (String path : parts.stream().map(Part::path).distinct().toList()) {
            Path copy = folder().resolve(copied++ + ".parquet"); // DuckDB remembers what a file of a name holds
            copies.add(copy);
            hdfs.download(path, copy);
            files.add(copy);
        }
        String names = files.stream().map(file -> "'" + file + "'").collect(Collectors.joining(", "));
        return "read_parquet([" + names + "], union_by_name = true)";
    }

    /** Deletes the copies. */
    void forget() throws IOException {
        for (Path copy : copies) {
            Files.deleteIfExists(copy);
        }
        copies.clear();
    }

    /** Types of the columns by name, without those that are Landfall's own. */
    Map<String, String> columns(String rows) throws IOException, SQLException {
        Map<String, String> columns = new LinkedHashMap<>();
        try (PreparedStatement describe = duckdb().prepareStatement("DESCRIBE SELECT * FROM " + rows);
                ResultSet described = describe.executeQuery()) {
            while (described.next()) {
                if (!described.getString(1).startsWith("_")) {
                    columns.put(described.getString(1), described.getString(2));
                }
            }
        }
        return columns;
    }

    @Override
    public void close() throws IOException, SQLException {
        if (duckdb != null) {
            duckdb.close();
        }
        if (folder != null) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
