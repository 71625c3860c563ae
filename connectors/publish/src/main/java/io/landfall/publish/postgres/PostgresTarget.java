package io.landfall.publish.postgres;

import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.settings.Settings;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.PublishedVersion;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The tables in PostgreSQL. A change is one transaction. */
public final class PostgresTarget implements Target {
    public static final TargetType TYPE =
            new TargetType("database", Message.text("PostgreSQL"), PostgresTarget::opener);

    /** Key of the lock that keeps a second publisher out; the letters "publish". */
    private static final long PUBLISHER = 0x7075626c697368L;

    private static final String UNIQUE_VIOLATION = "23505";
    private static final Logger LOG = LoggerFactory.getLogger(PostgresTarget.class);

    private final Connection connection;
    private final Queries queries;

    /** The datasets whose rows have not changed since their key got the best index that it can have. */
    private final Set<String> indexed = new HashSet<>();

    private boolean isInTransaction;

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
        statement.execute(script("versions.sql"));
    }

    static String script(String name) {
        return Resources.text(PostgresTarget.class, name);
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
            together(() -> followRules(dataset));
        }
        if (!dataset.rules().database()) {
            return Wanted.NONE;
        }
        return hasChanged ? Wanted.ALL : Wanted.MISSING;
    }

    private void followRules(Dataset dataset) throws SQLException {
        SameKeyTable sameKey = new SameKeyTable(connection, dataset.name());
        sameKey.dropIndex();
        indexed.remove(dataset.name());
        if (dataset.rules().sameKey().isEmpty()) {
            sameKey.drop();
        }
        FileTables files = new FileTables(connection, dataset);
        if (dataset.rules().database()) {
            files.markIncomplete();
        } else {
            files.remove(
                    queries.numbers("SELECT _file FROM landfall.files WHERE dataset = ?", dataset.name()),
                    Instant.EPOCH,
                    List.of());
            new RowTables(connection).drop(dataset.name());
        }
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
    public Map<String, Held> held(Dataset dataset, DatasetState state)
            throws IOException, InterruptedException, SQLException {
        Map<String, Held> held = new HashMap<>();
        together(() -> held.putAll(new FileTables(connection, dataset).held()));
        return held;
    }

    private Set<String> select(String sql, String dataset) throws IOException, InterruptedException, SQLException {
        Set<String> values = new HashSet<>();
        together(() -> values.addAll(queries.texts(sql, dataset)));
        return values;
    }

    @Override
    public void together(Work work) throws IOException, InterruptedException, SQLException {
        if (isInTransaction) {
            work.run();
            return;
        }
        isInTransaction = true;
        boolean done = false;
        try {
            work.run();
            connection.commit();
            done = true;
        } finally {
            isInTransaction = false;
            if (!done && !connection.isClosed()) {
                connection.rollback();
            }
        }
    }

    @Override
    public void remove(Dataset of, Set<String> keys, Instant kept)
            throws IOException, InterruptedException, SQLException {
        indexed.remove(of.name());
        FileTables files = new FileTables(connection, of);
        together(() -> files.remove(
                files.find(keys).values().stream()
                        .map(FileTables.Listed::number)
                        .toList(),
                kept,
                new RowTables(connection).of(of.name())));
    }

    @Override
    public void publish(Dataset of, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        indexed.remove(of.name());
        together(() -> {
            try {
                write(of, versions, parts);
            } catch (SQLException e) {
                if (!UNIQUE_VIOLATION.equals(e.getSQLState())
                        || of.rules().sameKey().isEmpty()) {
                    throw e;
                }
                LOG.info(
                        "keys of {} repeat among the rows that count, so their index is not unique for now", of.name());
                new SameKeyTable(connection, of.name()).dropIndex();
                write(of, versions, parts);
            }
        });
    }

    private void write(Dataset of, List<PublishedVersion> versions, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        Savepoint before = connection.setSavepoint();
        try {
            new WriteRows(connection, of, parts).write(versions);
        } catch (SQLException | RuntimeException e) {
            if (!connection.isClosed()) {
                connection.rollback(before);
                connection.releaseSavepoint(before);
            }
            throw e;
        }
        connection.releaseSavepoint(before);
    }

    @Override
    public void setAside(Dataset of, PublishedVersion version, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        FileTables files = new FileTables(connection, of);
        together(() -> {
            remove(of, Set.of(version.key()), Instant.EPOCH);
            for (int number : files.insert(List.of(parts.entry(version.version())), "unpublished")
                    .values()) {
                files.describe(Map.of(number, version));
            }
        });
    }

    @Override
    public void listWithdrawn(Dataset of, List<Place> places, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        together(() -> new FileTables(connection, of).listWithdrawn(places, parts));
    }

    @Override
    public void finish(Dataset of, boolean keysStay, LocalParts parts)
            throws IOException, InterruptedException, SQLException {
        together(() -> new RowTables(connection).comment(of.name(), of.titles()));
        Optional<PublishRules.SameKey> rule = of.rules().sameKey();
        if (rule.isPresent() && !indexed.contains(of.name())) {
            together(() -> new SameKeyTable(connection, of.name()).makeIndex(rule.get()));
            indexed.add(of.name());
        }
    }

    @Override
    public void erase(Dataset of) throws IOException, InterruptedException, SQLException {
        together(() -> {
            new RowTables(connection).drop(of.name());
            List<Integer> files = queries.numbers("SELECT _file FROM landfall.files WHERE dataset = ?", of.name());
            new FileTables(connection, of).remove(files, Instant.EPOCH, List.of());
            for (String table : List.of("published", "datasets")) {
                queries.update("DELETE FROM landfall." + table + " WHERE dataset = ?", of.name());
            }
        });
    }

    @Override
    public void purge(String dataset, String erased) throws InterruptedException, SQLException {
        connection.setAutoCommit(true);
        try {
            new PurgeTables(queries, dataset).after(erased);
        } finally {
            connection.setAutoCommit(false);
        }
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
