package io.landfall.publish.targets;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.totals.jdbc.Queries;
import java.io.FileNotFoundException;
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
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Parts that are copied from HDFS for a moment, and a DuckDB that reads them. It takes no place before it is used. */
public final class LocalParts implements AutoCloseable {
    private static final String FOLDER_PREFIX = "landfall-publish-";
    private static final int MEMORY_MB = 256;

    private final WebHdfs hdfs;
    private final Map<String, Path> copies = new HashMap<>();
    private @Nullable Path folder;
    private @Nullable Connection duckdb;
    private int copied;
    private Map<String, LedgerEntry> lastUnit = Map.of();

    public LocalParts(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    private Path folder() throws IOException {
        if (folder == null) {
            folder = Files.createTempDirectory(FOLDER_PREFIX);
        }
        return folder;
    }

    public Connection duckdb() throws IOException, SQLException {
        if (duckdb == null) {
            duckdb = DriverManager.getConnection("jdbc:duckdb:");
            try (Statement statement = duckdb.createStatement()) {
                statement.execute("SET threads = 1");
                statement.execute(memoryLimit(0));
                statement.execute("SET temp_directory = '" + folder().resolve("spill") + "'");
                statement.execute("SET TimeZone = 'UTC'");
                // With an expression for each of thousands of columns, this optimizer takes minutes.
                statement.execute("SET disabled_optimizers = 'common_subexpressions'");
            }
        }
        return duckdb;
    }

    /** Lets DuckDB reserve more than its usual memory, until the next call. */
    public void allowExtraMemory(int megabytes) throws IOException, SQLException {
        new Queries(duckdb()).update(memoryLimit(megabytes));
    }

    private static String memoryLimit(int extraMegabytes) {
        return "SET memory_limit = '" + (MEMORY_MB + extraMegabytes) + "MB'";
    }

    /** A file of this name beside the copies. */
    public Path file(String name) throws IOException {
        return folder().resolve(name);
    }

    /** An error without the paths of copies, which mean nothing to people and differ each time. */
    static String withoutPaths(String error) {
        return error.replaceAll("/[\\w./-]{0,200}" + FOLDER_PREFIX + "[\\w./]+", "…");
    }

    public LedgerEntry entry(Version version) throws IOException {
        Version.Stored stored = version.stored();
        return entry(stored.unit(), stored.file())
                .orElseThrow(() -> new FileNotFoundException(
                        Layout.ledger(new UnitRef(stored.file().dataset(), stored.unit()))));
    }

    /** The entry of a generation, if the ledger has it. The last unit is remembered. */
    public Optional<LedgerEntry> entry(String unit, FileRef file) throws IOException {
        if (!lastUnit.containsKey(file.key())) {
            lastUnit = new Ledger(new WebHdfsFiles(hdfs))
                    .entries(new UnitRef(file.dataset(), unit)).orElse(List.of()).stream()
                            .flatMap(entry -> Stream.concat(Stream.of(entry), entry.replaces().stream()))
                            .collect(Collectors.toMap(
                                    entry -> entry.file().key(), entry -> entry, (first, again) -> first));
        }
        return Optional.ofNullable(lastUnit.get(file.key()));
    }

    /** Those that HDFS still has, each once. */
    public List<Part> present(List<Part> parts) throws IOException, InterruptedException {
        Set<String> seen = new HashSet<>();
        List<Part> present = new ArrayList<>();
        for (Part part : parts) {
            if (seen.add(part.path()) && (copies.containsKey(part.path()) || isThere(part))) {
                present.add(part);
            }
        }
        return present;
    }

    private boolean isThere(Part part) throws IOException, InterruptedException {
        return hdfs.modified(part.path()).isPresent();
    }

    /** Copies parts, each once; returns how their rows stand behind {@code FROM}. */
    public String rows(List<Part> parts) throws IOException, InterruptedException, UnpublishableException {
        Set<Path> files = new LinkedHashSet<>();
        for (Part part : parts) {
            Path copy = copies.get(part.path());
            files.add(copy == null ? download(part) : copy);
        }
        String names = files.stream().map(file -> "'" + file + "'").collect(Collectors.joining(", "));
        return "read_parquet([" + names + "], union_by_name = true)";
    }

    private Path download(Part part) throws IOException, InterruptedException, UnpublishableException {
        Path copy = folder().resolve(copied++ + ".parquet"); // DuckDB remembers what a file of a name holds
        try {
            hdfs.download(part.path(), copy);
        } catch (IOException e) {
            if (isThere(part)) {
                throw e;
            }
            throw new UnpublishableException(Message.of("publish.part-missing"), part);
        }
        copies.put(part.path(), copy);
        return copy;
    }

    /** Deletes the copies. */
    public void forget() throws IOException {
        for (Path copy : copies.values()) {
            Files.deleteIfExists(copy);
        }
        copies.clear();
    }

    /** Types of the columns by name, without those that are Landfall's own. */
    public Map<String, String> columns(String rows) throws IOException, SQLException {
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

    /** A select list for reading columns as Java objects, whose day ends before 24:00. */
    public static String forJava(Collection<String> names, Map<String, String> types) {
        return names.stream()
                .map(name -> "TIME".equals(types.get(name))
                        ? "if(%1$s = TIME '24:00:00', TIME '23:59:59.999999', %1$s) AS %1$s"
                                .formatted(Queries.quoted(name))
                        : Queries.quoted(name))
                .collect(Collectors.joining(", "));
    }

    @Override
    public void close() throws IOException, SQLException {
        if (duckdb != null) {
            duckdb.close();
        }
        if (folder != null) {
            FolderTree.remove(folder);
        }
    }
}
