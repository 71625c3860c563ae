package io.landfall.publish;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.store.ContractSet;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.publish.postgres.PostgresTarget;
import io.landfall.publish.server.PostgresServer;
import io.landfall.servers.FolderAsHdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A ledger with its parts, from which a real PostgreSQL is filled. */
public abstract class PublishedRowsFixture {
    protected static final LocalDate DAY = LocalDate.of(2026, 1, 2);
    protected static final Instant SEALED = Instant.parse("2026-01-02T03:04:05Z");

    @SuppressWarnings("NullAway.Init") // set by the extension
    private static SharedDatabases shared;

    @RegisterExtension
    static final BeforeAllCallback STARTS_DATABASES = context -> shared =
            context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).computeIfAbsent(SharedDatabases.class);

    @TempDir
    protected Path hdfs;

    protected FolderAsHdfs files;

    @BeforeEach
    protected void startsWithAnEmptyDatabase() throws Exception {
        files = new FolderAsHdfs(hdfs);
        shared.reset();
    }

    @AfterEach
    void stopsHdfs() {
        files.close();
    }

    private static Properties login(String user) throws IOException {
        Properties login = new Properties();
        login.setProperty("user", user);
        login.setProperty("password", shared.server().password(user));
        return login;
    }

    protected static Connection connect(String user) throws SQLException, IOException {
        return shared.connect(user);
    }

    protected static PostgresTarget postgres() throws Exception {
        PostgresServer server = shared.server();
        return PostgresTarget.open(server.url(), login(PostgresServer.OWNER), server.password(PostgresServer.READER));
    }

    /** Runs statements as the owner of the database. */
    protected static void execute(String sql) throws Exception {
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            statement.execute(sql);
        }
    }

    /** From now on, the table {@code landfall.writes} lists each written row of these tables with its {@code transaction}. */
    protected static void recordWrites(String... tables) throws Exception {
        execute(
                "CREATE TABLE landfall.writes (name text, transaction bigint); CREATE FUNCTION landfall.record() RETURNS trigger LANGUAGE plpgsql"
                        + " AS 'BEGIN INSERT INTO landfall.writes VALUES (TG_TABLE_NAME, txid_current()); RETURN NULL; END'");
        for (String table : tables) {
            execute("CREATE TRIGGER recorded AFTER INSERT OR UPDATE OR DELETE ON landfall." + table
                    + " FOR EACH ROW EXECUTE FUNCTION landfall.record()");
        }
    }

    protected final int round() throws Exception {
        try (PostgresTarget target = postgres()) {
            return new PublishLedger(files.client()).round(target);
        }
    }

    protected static List<String> read(String sql) throws Exception {
        try (Statement statement = shared.reader().createStatement()) {
            return values(statement, sql);
        }
    }

    protected static List<String> values(Statement statement, String sql) throws SQLException {
        try (ResultSet rows = statement.executeQuery(sql)) {
            List<String> read = new ArrayList<>();
            while (rows.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.add(String.valueOf(rows.getString(i)));
                }
                read.add(String.join("|", row));
            }
            return read;
        }
    }

    protected static FileRef file(String name, int generation) {
        return new FileRef("wells-north", FileRef.idOf("wells-north", name), generation, name);
    }

    protected static FileRef fileOf(String dataset, String name) {
        return new FileRef(dataset, FileRef.idOf(dataset, name), 1, name);
    }

    protected final void withdraw(FileRef file) throws IOException {
        seal(UnitRef.of(file), List.of(entry(UnitRef.of(file), file).withdrawn()));
    }

    /** Writes a part with the rows of a select, and names it. */
    protected final Part part(Part.Kind kind, String path, String select) throws Exception {
        Path part = hdfs.resolve(path);
        Files.createDirectories(part.getParent());
        try (Statement statement = shared.duckdb().createStatement()) {
            statement.execute("COPY (" + select + ") TO '" + part + "' (FORMAT parquet)");
        }
        return new Part(kind, path, 1, Files.size(part));
    }

    protected static String of(FileRef file) {
        return "'" + file.fileId() + "' AS _file_id, " + file.generation() + " AS _generation";
    }

    protected final void seal(UnitRef unit, List<LedgerEntry.Builder> entries) throws IOException {
        Path path = hdfs.resolve(Layout.ledger(unit));
        Files.createDirectories(path.getParent());
        Files.write(
                path,
                Ledger.lines(entries.stream()
                        .map(entry -> entry.time(LedgerEntry.SEALED, SEALED).build())
                        .toList()));
    }

    protected final void seal(FileRef file, Part... parts) throws IOException {
        seal(UnitRef.of(file), List.of(entry(UnitRef.of(file), file, parts)));
    }

    protected static LedgerEntry.Builder entry(UnitRef unit, FileRef file, Part... parts) {
        return LedgerEntry.of(unit, file)
                .ranges(List.of(new RangeResult(0, 0, 9, new RowCounts(2, 1, 1, 0), Map.of(), List.of(parts))));
    }

    protected final Part rows(FileRef file, String select) throws Exception {
        return part(
                Part.Kind.CURATED,
                Layout.curated(UnitRef.of(file), DAY, 0),
                "SELECT " + select + ", " + of(file) + ", 1 AS _row");
    }

    /** Puts a contract in force that says this of publishing. */
    protected final void publish(int number, String rules) throws Exception {
        publish(
                number,
                rules,
                "{name: n, logicalType: integer, required: true, primaryKey: true}, {name: day, logicalType: date}");
    }

    protected static byte[] contract(String rules, String columns) {
        return """
                apiVersion: v3.1.0
                kind: DataContract
                id: wells-north
                version: 1.0.0
                status: active
                schema:
                  - {name: rows, properties: [%s]}
                customProperties: [{property: landfall.publish, value: %s}]
                """.formatted(columns, rules).getBytes(StandardCharsets.UTF_8);
    }

    protected final void publish(int number, String rules, String columns) throws Exception {
        apply(number, contract(rules, columns));
    }

    protected final void apply(int number, byte[] contract) throws Exception {
        String name = "contract-" + number;
        for (Map.Entry<String, byte[]> file : Map.of(
                        Layout.contract("wells-north", name),
                        contract,
                        Layout.contractSet(number),
                        Json.bytes(new ContractSet(
                                number, SEALED, "a test", List.of(), Map.of("wells-north", name), Optional.empty())))
                .entrySet()) {
            Path path = hdfs.resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.write(path, file.getValue());
        }
    }
}
