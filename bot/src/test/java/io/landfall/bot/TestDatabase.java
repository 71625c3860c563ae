package io.landfall.bot;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.MigratedDatabase;
import io.landfall.publish.server.PostgresServer;
import io.landfall.servers.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PasswordUtil;

/**
 * Databases of a real PostgreSQL, which all tests of a JVM share. A test has its database until its temporary folder is removed.
 * Then the database is emptied for the next test, which is cheaper than copying and removing its hundreds of files.
 */
public final class TestDatabase {
    private static final String TEMPLATE = "template_of_tests";

    private static final String EMPTY = """
            DROP SCHEMA IF EXISTS landfall CASCADE;
            DO $$
            DECLARE
                used regclass;
            BEGIN
                FOR used IN SELECT oid FROM pg_class WHERE relnamespace = 'public'::regnamespace AND relkind = 'r'
                    AND relname <> 'flyway_schema_history'
                LOOP
                    IF pg_relation_size(used) > 0 THEN
                        EXECUTE format('TRUNCATE %s CASCADE', used);
                    END IF;
                END LOOP;
                PERFORM setval(seqrelid, seqstart, false) FROM pg_sequence;
            END $$""";

    /** Changes with any schema, table, index, column or constraint. PostgreSQL's own objects have numbers below 16384. */
    private static final String STRUCTURE = """
            SELECT md5(string_agg(part, ' ' ORDER BY part)) FROM (
                SELECT (oid, relname, relnamespace, relhastriggers)::text FROM pg_class WHERE oid >= 16384
                UNION ALL SELECT (attrelid, attnum, xmin)::text FROM pg_attribute WHERE attrelid >= 16384 AND attnum > 0
                UNION ALL SELECT oid::text FROM pg_constraint
                UNION ALL SELECT oid::text FROM pg_namespace) AS parts (part)""";

    private static final Map<Path, String> DATABASES = new HashMap<>();
    private static final Map<String, Path> OWNERS = new HashMap<>();
    private static @Nullable PostgresServer running;
    private static @Nullable Connection admin;
    private static String structureOfTemplate = "";

    private TestDatabase() {}

    /** JDBC URL of a database that belongs to a folder; the first call makes it. */
    public static synchronized String url(Path folder) {
        String name = DATABASES.computeIfAbsent(folder.toAbsolutePath(), key -> {
            String made = "test" + DATABASES.size();
            if (!reuseAs(made)) {
                execute("CREATE DATABASE " + made + " TEMPLATE " + TEMPLATE + " STRATEGY FILE_COPY");
            }
            OWNERS.put(
                    made,
                    Stream.iterate(key, Path::getParent)
                            .filter(Files::exists)
                            .findFirst()
                            .orElseThrow());
            return made;
        });
        return url(server(), name);
    }

    /** The new name keeps out late requests of the earlier test. A database whose structure that test changed is dropped. */
    private static boolean reuseAs(String name) {
        Optional<String> unused = OWNERS.entrySet().stream()
                .filter(owner -> Files.notExists(owner.getValue()))
                .map(Map.Entry::getKey)
                .findAny();
        if (unused.isEmpty()) {
            return false;
        }
        String old = unused.get();
        OWNERS.remove(old);
        execute("ALTER DATABASE " + old + " ALLOW_CONNECTIONS false");
        execute("SELECT pg_terminate_backend(pid, 120000) FROM pg_stat_activity WHERE datname = '" + old + "'");
        execute("ALTER DATABASE " + old + " RENAME TO " + name);
        execute("ALTER DATABASE " + name + " ALLOW_CONNECTIONS true");
        if (empty(name).equals(structureOfTemplate)) {
            return true;
        }
        execute("DROP DATABASE " + name + " WITH (FORCE)");
        return false;
    }

    /** Removes the bot's rows and the publisher's tables, and returns the structure that is left. */
    private static String empty(String name) {
        try (Database database = MigratedDatabase.at(url(server(), name), password())) {
            database.change(transaction -> transaction.update(EMPTY));
            return text(database, STRUCTURE);
        }
    }

    /** Of the user that the URL names. */
    public static String password() {
        try {
            return server().password(PostgresServer.OWNER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The database of a folder, whose schema is up to date already. */
    public static Database connect(Path folder) {
        return MigratedDatabase.at(url(folder), password());
    }

    /** Opens it as the bot does at its start: with the migrations, and owned at once. */
    public static Database open(Path folder) {
        return open(url(folder));
    }

    private static Database open(String url) {
        try {
            return Database.open(url, password(), Optional::empty);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String url(PostgresServer server, String database) {
        return server.url().replaceFirst("[^/]+$", database + "?user=" + PostgresServer.OWNER);
    }

    private static synchronized PostgresServer server() {
        if (running == null) {
            try {
                Path folder = Files.createTempDirectory("postgres");
                PostgresServer started = PostgresServer.start(folder, ServerProcess.freePort());
                Runtime.getRuntime().addShutdownHook(new Thread(() -> end(started, folder)));
                running = started;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            prepare(running);
        }
        return running;
    }

    private static void prepare(PostgresServer server) {
        execute("ALTER SYSTEM SET fsync = off");
        execute("ALTER SYSTEM SET jit = off");
        execute("SELECT pg_reload_conf()");
        // The password is still checked, but each connection hashes it once instead of 4,096 times.
        String verifier = PasswordUtil.encodeScramSha256(password().toCharArray(), 1, new byte[16]);
        execute("ALTER ROLE " + PostgresServer.OWNER + " PASSWORD '" + verifier + "'");
        execute("CREATE DATABASE " + TEMPLATE + " STRATEGY FILE_COPY");
        open(url(server, TEMPLATE)).close();
        structureOfTemplate = empty(TEMPLATE);
    }

    private static synchronized void execute(String sql) {
        String url = server().url();
        try {
            if (admin == null) {
                admin = DriverManager.getConnection(url, PostgresServer.OWNER, password());
            }
            try (Statement statement = admin.createStatement()) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void end(PostgresServer server, Path folder) {
        server.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A text that a statement gives. */
    static String text(Database database, String sql) {
        return database.inTransaction(
                transaction -> transaction.first(sql, row -> row.getString(1)).orElseThrow());
    }

    /** A number that a statement gives. */
    public static int number(Database database, String sql) {
        return database.inTransaction(
                transaction -> transaction.first(sql, row -> row.getInt(1)).orElseThrow());
    }
}
