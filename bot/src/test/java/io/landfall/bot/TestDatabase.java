package io.landfall.bot;

import io.landfall.bot.database.Database;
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

/** Databases of a real PostgreSQL, which all tests of a JVM share. */
public final class TestDatabase {
    private static final Map<Path, String> DATABASES = new HashMap<>();
    private static final Map<String, Path> OWNERS = new HashMap<>();
    private static @Nullable PostgresServer running;

    private TestDatabase() {}

    /** JDBC URL of a database that belongs to a folder; the first call makes it. */
    public static synchronized String url(Path folder) {
        String name = DATABASES.computeIfAbsent(folder.toAbsolutePath(), key -> {
            dropUnused();
            String made = "test" + DATABASES.size();
            execute("CREATE DATABASE " + made + " TEMPLATE template_of_tests STRATEGY FILE_COPY");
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

    /** A database ends with the temporary folder of its test, before its hundreds of files are written to the disk. */
    private static void dropUnused() {
        Map.copyOf(OWNERS).forEach((name, folder) -> {
            if (Files.notExists(folder)) {
                execute("DROP DATABASE " + name + " WITH (FORCE)");
                OWNERS.remove(name);
            }
        });
    }

    /** Of the user that the URL names. */
    public static String password() {
        try {
            return server().password(PostgresServer.OWNER);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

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
            execute("ALTER SYSTEM SET fsync = off");
            execute("SELECT pg_reload_conf()");
            execute("CREATE DATABASE template_of_tests");
            open(url(running, "template_of_tests")).close();
        }
        return running;
    }

    private static void execute(String sql) {
        try (Connection connection = DriverManager.getConnection(server().url(), PostgresServer.OWNER, password());
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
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
