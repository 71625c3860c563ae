package io.landfall.publish.postgres;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Queries;
import io.landfall.publish.targets.StoredText;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables in PostgreSQL. Files enter them in one transaction, in which the rows that they supersede leave. */
public final class PostgresTarget implements Target {
    public static final TargetType TYPE =
            new TargetType("database", Message.text("PostgreSQL"), PostgresTarget::opener);

    /** Key of the lock that keeps a second publisher out; the letters "publish". */
    private static final long PUBLISHER = 0x7075626c697368L;

    private static final Logger LOG = LoggerFactory.getLogger(PostgresTarget.class);

    private final Connection connection;
    private final Queries queries;

    private PostgresTarget(Connection connection) {
        this.connection = connection;
        this.queries = new Queries(connection);
    }

    private static Optional<TargetType.Opener> opener(Settings settings) {
        String url = settings.text(Setting.POSTGRES);
        if (url.isEmpty() || url.equals("off")) {
            return Optional.empty();
        }
        return Optional.of(() -> {
            Properties login = new Properties();
            login.setProperty("user", settings.text(Setting.POSTGRES_USER));
            login.setProperty("password", settings.text(Setting.POSTGRES_PASSWORD));
            return open(url, login, settings.text(Setting.POSTGRES_READER_PASSWORD));
        });
    }

    /**
     * Connects, and makes the schema.
     *
     * @param readerPassword of the user {@code reader}; there is no such user if it is empty
     */
    public static PostgresTarget open(String url, Properties login, String readerPassword)
            throws SQLException, IOException {
        Connection connection = DriverManager.getConnection(url, login);
        try (Statement statement = connection.createStatement()) {
            ResultSet lock = statement.executeQuery("SELECT pg_try_advisory_lock(" + PUBLISHER + ")");
            lock.next();
            if (!lock.getBoolean(1)) {
                throw new SQLException("another publisher fills this database");
            }
            makeSchema(statement);
            new Readers(connection).make(readerPassword);
            statement.execute("SET lock_timeout = '10s'"); // a reader who leaves a transaction open delays one dataset
            connection.setAutoCommit(false);
            return new PostgresTarget(connection);
        } catch (SQLException | IOException e) {
            connection.close();
            throw e;
        }
    }

    /**
     * Makes the tables. Those of another version of Landfall are thrown away, since all of them are filled again from the
     * ledger. A schema of the same name that has nothing of Landfall is somebody's own, and nothing in it is touched.
     */
    private static void makeSchema(Statement statement) throws SQLException, IOException {
        String script = script("schema.sql");
        String version = "Made by Landfall, version " + Integer.toHexString(script.hashCode());
        try (ResultSet schema =
                statement.executeQuery("SELECT coalesce(obj_description(oid, 'pg_namespace'), '') FROM pg_namespace"
                        + " WHERE nspname = 'landfall' AND to_regclass('landfall.published') IS NOT NULL")) {
            if (schema.next() && !schema.getString(1).equals(version)) {
                LOG.info("the tables of another version are made anew");
                statement.execute("DROP SCHEMA landfall CASCADE");
            }
        }
        statement.execute(script);
        statement.execute("COMMENT ON SCHEMA landfall IS '" + version + "'");
        try (ResultSet missing = statement.executeQuery("SELECT WHERE to_regclass('landfall._columns') IS NULL")) {
            if (missing.next()) {
                statement.execute(script("names.sql"));
            }
        }
    }

    static String script(String name) throws IOException {
        try (InputStream script = Objects.requireNonNull(PostgresTarget.class.getResourceAsStream(name))) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public Message title() {
        return TYPE.title();
    }

    @Override
    public Wanted wants(Dataset dataset) throws IOException, InterruptedException, SQLException {
        String before = select("SELECT rules FROM landfall.datasets WHERE dataset = ?", dataset.name()).stream()
                .findAny()
                .orElse(text(PublishRules.DEFAULT));
        boolean hasChanged = !before.equals(text(dataset.rules()));
        if (hasChanged) {
            inTransaction(() -> followRules(dataset));
        }
        if (!dataset.rules().database()) {
            return Wanted.NONE;
        }
        return hasChanged ? Wanted.ALL : Wanted.MISSING;
    }

    private void followRules(Dataset dataset) throws SQLException {
        new KeyedRows(connection, dataset.name()).follow(dataset.rules().sameKey());
        if (dataset.rules().database()) {
            // the current version of each file counts as newer than what is there, and older ones do not
            queries.update(
                    "UPDATE landfall.files SET generation = generation - 1 WHERE dataset = ? AND status <> 'unpublished'",
                    dataset.name());
        } else {
            removeRows(
                    dataset,
                    queries.numbers("DELETE FROM landfall.files WHERE dataset = ? RETURNING _file", dataset.name()));
            new RowTables(connection).drop(dataset.name());
        }
        queries.update("DELETE FROM landfall.published WHERE dataset = ?", dataset.name());
        queries.update(
                "INSERT INTO landfall.datasets VALUES (?, ?)"
                        + " ON CONFLICT (dataset) DO UPDATE SET rules = EXCLUDED.rules",
                dataset.name(),
                text(dataset.rules()));
    }

    private static String text(PublishRules rules) {
        return rules.database()
                ? "every " + rules.every()
                        + rules.last().map(last -> ", last " + last).orElse("")
                        + rules.sameKey().map(rule -> ", " + rule).orElse("")
                : "none";
    }

    @Override
    public Set<String> published(String dataset) throws IOException, InterruptedException, SQLException {
        return select("SELECT unit FROM landfall.published WHERE dataset = ?", dataset);
    }

    private Set<String> select(String sql, String dataset) throws IOException, InterruptedException, SQLException {
        Set<String> values = new HashSet<>();
        inTransaction(() -> values.addAll(queries.texts(sql, dataset)));
        return values;
    }

    private void inTransaction(Work work) throws IOException, InterruptedException, SQLException {
        boolean done = false;
        try {
            work.run();
            connection.commit();
            done = true;
        } finally {
            if (!done && !connection.isClosed()) {
                connection.rollback();
            }
        }
    }

    private static Instant since(Dataset dataset) {
        return dataset.rules().last().map(last -> Instant.now().minus(last)).orElse(Instant.EPOCH);
    }

    @Override
    public void publish(Dataset of, List<LedgerEntry> entries, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        inTransaction(() -> {
            Map<String, LedgerEntry> now = newer(of, entries);
            Map<String, Integer> byKey = replaceFiles(of, now);
            insertParameters(now.values(), byKey);
            new CopyParts(parts, connection, byKey).all(of, parts(now.values()));
            new KeyedRows(connection, of.name()).entered(of.rules().sameKey(), byKey.values());
        });
    }

    @Override
    public void setAside(Dataset of, LedgerEntry entry, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        inTransaction(() -> {
            for (int number : replaceFiles(of, newer(of, List.of(entry))).values()) {
                queries.update(
                        "UPDATE landfall.files SET status = 'unpublished', rows = 0, rejected = 0 WHERE _file = ?",
                        number);
            }
        });
    }

    @Override
    public void markPublished(Dataset of, String unit) throws IOException, InterruptedException, SQLException {
        inTransaction(() -> {
            queries.update(
                    "SET LOCAL synchronous_commit = off"); // if a crash loses this, the unit comes again and changes
            // nothing
            queries.update("INSERT INTO landfall.published VALUES (?, ?)", of.name(), unit);
        });
    }

    /** Removes what the tables have of files, and lists their new generations; returns their numbers by key. */
    private Map<String, Integer> replaceFiles(Dataset of, Map<String, LedgerEntry> byId) throws SQLException {
        removeRows(
                of,
                queries.numbers(
                        "WITH gone AS (DELETE FROM landfall.files WHERE dataset = ? AND file_id = ANY (?) RETURNING *)"
                                + " SELECT _file FROM gone WHERE status <> 'unpublished'",
                        of.name(),
                        texts(byId.keySet())));
        List<Integer> free =
                queries.numbers("SELECT nextval('landfall.file_numbers') FROM generate_series(1, ?)", byId.size());
        Map<String, Integer> byKey = new HashMap<>();
        for (LedgerEntry entry : byId.values()) {
            byKey.put(entry.file().key(), free.get(byKey.size()));
        }
        insertFiles(byId.values(), byKey);
        return byKey;
    }

    /** The entries that the tables lack, by the id of their file. */
    private Map<String, LedgerEntry> newer(Dataset of, List<LedgerEntry> entries) throws SQLException {
        Map<String, LedgerEntry> newer = new LinkedHashMap<>();
        for (LedgerEntry entry : entries) {
            if (!entry.sealedAt().isBefore(since(of))) {
                newer.put(entry.file().fileId(), entry);
            }
        }
        try (PreparedStatement select = connection.prepareStatement(
                "SELECT file_id, CASE status WHEN 'unpublished' THEN generation - 1 ELSE generation END"
                        + " FROM landfall.files WHERE dataset = ? AND file_id = ANY (?)")) {
            select.setString(1, of.name());
            select.setArray(2, texts(newer.keySet()));
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    String id = rows.getString(1);
                    LedgerEntry entry = newer.get(id);
                    if (entry != null && entry.file().generation() <= rows.getInt(2)) {
                        newer.remove(id);
                    }
                }
            }
        }
        return newer;
    }

    private Array texts(Iterable<String> texts) throws SQLException {
        List<String> all = new ArrayList<>();
        texts.forEach(all::add);
        return connection.createArrayOf("text", all.toArray());
    }

    private void removeRows(Dataset dataset, List<Integer> numbers) throws SQLException {
        if (numbers.isEmpty()) {
            return;
        }
        new KeyedRows(connection, dataset.name()).remove(dataset.rules().sameKey(), numbers);
        List<String> tables = new ArrayList<>(new RowTables(connection).of(dataset.name()));
        tables.addAll(List.of("rejects", "parameters"));
        for (String table : tables) {
            try (PreparedStatement delete = connection.prepareStatement(
                    "DELETE FROM landfall." + Queries.quoted(table) + " WHERE _file = ANY (?)")) {
                delete.setArray(1, connection.createArrayOf("integer", numbers.toArray()));
                delete.execute();
            }
        }
    }

    private void insertFiles(Iterable<LedgerEntry> entries, Map<String, Integer> numbers) throws SQLException {
        try (PreparedStatement file =
                connection.prepareStatement("INSERT INTO landfall.files VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
            for (LedgerEntry entry : entries) {
                int number = Objects.requireNonNull(numbers.get(entry.file().key()));
                Instant arrived = entry.timings().getOrDefault(LedgerEntry.ARRIVED, entry.modified());
                Object[] values = {
                    number,
                    entry.file().dataset(),
                    StoredText.withoutNul(entry.file().name()),
                    entry.file().fileId(),
                    entry.file().generation(),
                    entry.status() == Status.SEALED ? "sealed" : "withdrawn",
                    entry.rows().stored(),
                    entry.rows().quarantined(),
                    Timestamp.from(arrived),
                    Timestamp.from(entry.sealedAt()),
                    StoredText.withoutNul(entry.contractVersion()),
                    Timestamp.from(entry.modified())
                };
                for (int i = 0; i < values.length; i++) {
                    file.setObject(i + 1, values[i]);
                }
                file.addBatch();
            }
            file.executeBatch();
        }
    }

    private void insertParameters(Iterable<LedgerEntry> entries, Map<String, Integer> numbers) throws SQLException {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO landfall.parameters VALUES (?, ?, ?)")) {
            for (LedgerEntry entry : entries) {
                Map<String, String> parameters = new TreeMap<>(entry.parameters());
                entry.sender().ifPresent(name -> parameters.put(Senders.PARAMETER, name));
                for (Map.Entry<String, String> each : parameters.entrySet()) {
                    insert.setObject(1, numbers.get(entry.file().key()));
                    insert.setString(
                            2, StoredText.shortened(StoredText.withoutNul(each.getKey()), TableKey.MAX_KEY_BYTES));
                    insert.setString(3, StoredText.withoutNul(each.getValue()));
                    insert.addBatch();
                }
            }
            insert.executeBatch();
        }
    }

    private static Collection<Part> parts(Iterable<LedgerEntry> entries) {
        Map<String, Part> once = new LinkedHashMap<>();
        for (LedgerEntry entry : entries) {
            for (Part.Kind kind : List.of(Part.Kind.CURATED, Part.Kind.TABLE, Part.Kind.QUARANTINE)) {
                entry.parts(kind).forEach(part -> once.putIfAbsent(part.path(), part));
            }
        }
        return once.values();
    }

    @Override
    public void finish(Dataset of, Instant kept, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        String dataset = of.name();
        Instant oldest = since(of).isAfter(kept) ? since(of) : kept;
        inTransaction(() -> removeRows(
                of,
                queries.numbers(
                        "UPDATE landfall.files SET status = 'expired', rows = 0, rejected = 0"
                                + " WHERE dataset = ? AND status IN ('sealed', 'unpublished') AND sealed_at < ? RETURNING _file",
                        dataset,
                        Timestamp.from(oldest))));
        inTransaction(() -> new RowTables(connection).comment(dataset, of.titles()));
    }

    @Override
    public String toString() {
        return "PostgreSQL";
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
