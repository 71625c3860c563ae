package io.landfall.bot.state.database;

import io.landfall.bot.upgrade.LegacyTables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * The bot's database. All work goes over one connection, one transaction after the other: a bot changes a few rows a
 * second, and in return no two changes ever wait for each other or see half of one another. A connection that broke is
 * opened again by the next transaction. What was committed survives the end of the process at any moment.
 */
public final class Database implements AutoCloseable {
    private static final int SECONDS_TO_ANSWER = 5;

    /** Key of the lock that keeps a second bot out of the database; the letters "landfall". */
    private static final long OWNER = 0x6c616e6466616c6cL;

    private static final String LOCK_NOT_AVAILABLE = "55P03";

    private final String url;
    private final Properties properties = new Properties();
    /** Fair, so that a page does not wait for a whole burst of events. */
    private final ReentrantLock inUse = new ReentrantLock(true);

    private final ReentrantLock queue = new ReentrantLock(true);
    private @Nullable Connection connection;

    Database(String url, String password) {
        this.url = url;
        properties.setProperty("password", password);
        // Otherwise it is the schema that has the user's name, if there is one: that of the published rows, for
        // example.
        properties.setProperty("currentSchema", "public");
    }

    /** Where the rows of a new database come from. */
    @FunctionalInterface
    public interface FirstContent {
        /** Fetches the rows into a file of this machine, which is the caller's; empty if there are none. */
        Optional<DatabaseCopy> fetch() throws IOException, InterruptedException;
    }

    /**
     * Opens the database and brings its schema up to date.
     *
     * @param url its JDBC URL, with the user
     * @param password empty if it asks for none
     * @param first is asked if the database is new
     * @throws DatabaseException if it can't be opened, or if it belongs to a newer version of the bot
     */
    public static Database open(String url, String password, FirstContent first) throws InterruptedException {
        Database database = new Database(url, password);
        try {
            Connection open = database.connection(); // no other bot has it
            LegacyTables.archive(open);
            FluentConfiguration schema = Flyway.configure()
                    .dataSource(url, null, password)
                    .schemas(open.getSchema())
                    .locations("classpath:schema");
            Optional<DatabaseCopy> copy = schema.load().info().current() == null ? first.fetch() : Optional.empty();
            if (copy.isPresent()) {
                begin(schema, copy.get());
            } else {
                schema.load().migrate();
            }
        } catch (SQLException | FlywayException | IOException e) {
            database.close();
            throw new DatabaseException("LANDFALL_BOT_DATABASE=" + url + ": can't be opened: " + firstLine(e), e);
        }
        return database;
    }

    /** Fills the tables in the transaction that makes those which the copy fits. */
    private static void begin(FluentConfiguration schema, DatabaseCopy copy) throws IOException {
        try {
            MigrationVersion version = MigrationVersion.fromVersion(copy.version());
            if (Stream.of(schema.load().info().all()).noneMatch(known -> version.equals(known.getVersion()))) {
                throw new IOException("its copy on HDFS belongs to a newer version of the bot");
            }
            schema.callbacks(new CopyReader(copy)).load().migrate();
        } finally {
            Files.delete(copy.file());
        }
    }

    private record CopyReader(DatabaseCopy copy) implements Callback {
        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.AFTER_EACH_MIGRATE;
        }

        @Override
        public boolean canHandleInTransaction(Event event, Context context) {
            return true;
        }

        @Override
        public void handle(Event event, Context context) {
            if (MigrationVersion.fromVersion(copy.version())
                    .equals(context.getMigrationInfo().getVersion())) {
                try {
                    copy.read(context.getConnection());
                } catch (SQLException | IOException e) {
                    throw new FlywayException("its copy on HDFS can't be read: " + firstLine(e), e);
                }
            }
        }

        @Override
        public String getCallbackName() {
            return "copy";
        }
    }

    /** Copies all rows into a file, as they are at one moment; other work goes on meanwhile. */
    DatabaseCopy copyTo(Path file) throws IOException {
        try (Connection reader = DriverManager.getConnection(url, properties)) {
            reader.setReadOnly(true);
            reader.setAutoCommit(false);
            reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            return DatabaseCopy.write(reader, file);
        } catch (SQLException e) {
            throw new DatabaseException("the bot's database can't be copied: " + e.getMessage(), e);
        }
    }

    /**
     * Does work in one transaction and returns its result. If the work throws, nothing of it is kept.
     *
     * @throws DatabaseException if the database failed
     */
    public <T> T inTransaction(Function<Transaction, T> work) {
        inUse.lock();
        try {
            return commit(work);
        } finally {
            inUse.unlock();
        }
    }

    private <T> T commit(Function<Transaction, T> work) {
        Transaction transaction;
        T result;
        boolean committed = false;
        try {
            Connection open = connection();
            transaction = new Transaction(open);
            result = work.apply(transaction);
            open.commit();
            committed = true;
        } catch (SQLException e) {
            throw new DatabaseException("the bot's database failed: " + e.getMessage(), e);
        } finally {
            if (!committed) {
                rollBack();
            }
        }
        transaction.actionsAfterCommit().forEach(Runnable::run);
        return result;
    }

    /** Like {@link #inTransaction}, for requests that come in crowds. They queue apart, so other work waits for only one of them. */
    public <T> T inTurn(Function<Transaction, T> work) {
        queue.lock();
        try {
            return inTransaction(work);
        } finally {
            queue.unlock();
        }
    }

    /** Does work in one transaction; see {@link #inTransaction}. */
    public void change(Consumer<Transaction> work) {
        inTransaction(transaction -> {
            work.accept(transaction);
            return true;
        });
    }

    @Override
    public void close() {
        inUse.lock();
        try {
            discard();
        } finally {
            inUse.unlock();
        }
    }

    private Connection connection() throws SQLException {
        Connection open = connection;
        if (open != null && open.isValid(SECONDS_TO_ANSWER)) {
            return open;
        }
        discard();
        open = DriverManager.getConnection(url, properties);
        open.setAutoCommit(false);
        connection = open;
        own(open);
        return open;
    }

    /**
     * The database is the bot's for as long as its connection lives. The server notices a moment later that a bot has
     * ended, and its successor waits for that.
     */
    private void own(Connection open) throws SQLException {
        try (Statement statement = open.createStatement()) {
            statement.execute("set local lock_timeout = '" + SECONDS_TO_ANSWER + "s'");
            statement.execute("select pg_advisory_lock(" + OWNER + ")");
        } catch (SQLException e) {
            discard();
            throw LOCK_NOT_AVAILABLE.equals(e.getSQLState()) ? new SQLException("another bot has it", e) : e;
        }
        open.commit();
    }

    private void rollBack() {
        Connection open = connection;
        if (open == null) {
            return;
        }
        try {
            open.rollback();
        } catch (SQLException e) {
            // A connection that can't roll back is given up; the database rolls back by itself.
            discard();
        }
    }

    private void discard() {
        Connection open = connection;
        connection = null;
        if (open == null) {
            return;
        }
        try {
            open.close();
        } catch (SQLException e) {
            throw new DatabaseException("the bot's database can't be closed: " + e.getMessage(), e);
        }
    }

    private static String firstLine(Exception e) {
        return String.valueOf(e.getMessage()).lines().findFirst().orElse(e.toString());
    }
}
