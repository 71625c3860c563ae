package io.landfall.publish.server;

import io.landfall.contract.internal.disk.FolderTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A PostgreSQL server on loopback, unless it has {@link RemoteAccess}, with its data in a folder. It has a database for rows and one for the bot. The
 * passwords of its users are made at the first start, and lie beside the data for this user alone.
 */
public final class PostgresServer implements AutoCloseable {
    /** Writes the tables. */
    public static final String OWNER = "landfall";

    public static final String READER = "reader";

    /** Owns what the bot remembers, and the database with it, which has the same name. */
    public static final String BOT = "bot";

    private static final String ROWS = "landfall";

    /** Ways for root to be somebody else. Strict containers refuse the first, and the second needs folders open to all. */
    private static final List<List<String>> NOT_ROOT = List.of(
            List.of("unshare", "-U"),
            List.of(
                    "setpriv",
                    "--reuid=65534",
                    "--regid=65534",
                    "--clear-groups",
                    "--inh-caps=-all,+dac_override",
                    "--ambient-caps=-all,+dac_override"));

    private static final Logger LOG = LoggerFactory.getLogger(PostgresServer.class);
    private static final long START_SECONDS = 180;
    private static final long END_SECONDS = 30;

    /** Ends the server when this process ends, however it does. At this signal the server does not wait for its clients. */
    private static final String UNTIL_INPUT_ENDS = """
            exec 3<&0
            "$@" </dev/null 3<&- & server=$!
            { read -r nothing <&3; kill -INT $server; } & watch=$!
            wait $server; code=$?
            kill $watch; exit $code
            """;

    private final Path folder;
    private final int port;
    private final Process process;

    private PostgresServer(Path folder, int port, Process process) {
        this.folder = folder;
        this.port = port;
        this.process = process;
    }

    /** Starts the server of a folder; the first time it makes its database. */
    public static PostgresServer start(Path folder, int port) throws IOException, InterruptedException {
        return start(folder, port, Optional.empty());
    }

    static PostgresServer start(Path folder, int port, Optional<RemoteAccess> remote)
            throws IOException, InterruptedException {
        Files.createDirectories(folder);
        Path data = folder.resolve("data");
        return start(folder, port, Programs.forData(data, folder.resolve("programs")), remote);
    }

    static PostgresServer start(Path folder, int port, Programs programs, Optional<RemoteAccess> remote)
            throws IOException, InterruptedException {
        LOG.info("PostgreSQL {} of {}", programs.version(), programs.folder());
        List<String> user = ordinaryUser(programs.path("initdb"));
        Path data = folder.resolve("data");
        if (!Files.exists(data)) {
            makeDatabase(folder, programs, user);
        }
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", UNTIL_INPUT_ENDS, "postgres"));
        command.addAll(user);
        command.addAll(List.of(programs.path("postgres"), "-D", data.toString()));
        command.addAll(List.of("-p", Integer.toString(port)));
        for (String setting : List.of(
                "listen_addresses=127.0.0.1",
                "unix_socket_directories=",
                "shared_buffers=64MB",
                "max_wal_size=2GB",
                "max_connections=50",
                "TimeZone=UTC")) {
            command.addAll(List.of("-c", setting));
        }
        if (remote.isPresent()) { // the last value of a setting counts
            remote.get().prepare(folder).forEach(setting -> command.addAll(List.of("-c", setting)));
        }
        PostgresServer server = new PostgresServer(folder, port, process(command, folder));
        try {
            server.await();
            server.makeDatabases();
            passwordFile(folder, READER);
        } catch (IOException | InterruptedException | SQLException e) {
            server.close();
            throw e instanceof IOException failed ? failed : new IOException("PostgreSQL does not start: " + e, e);
        }
        return server;
    }

    /** The command that runs a program as an ordinary user: PostgreSQL refuses to be root. */
    private static List<String> ordinaryUser(String program) throws IOException, InterruptedException {
        if (!System.getProperty("user.name").equals("root")) {
            return List.of();
        }
        for (List<String> user : NOT_ROOT) {
            List<String> trial = new ArrayList<>(user);
            trial.addAll(List.of("test", "-x", program));
            try {
                if (new ProcessBuilder(trial).start().waitFor() == 0) {
                    return user;
                }
            } catch (IOException e) {
                LOG.debug("there is no {}", user.get(0), e);
            }
        }
        throw new IOException("PostgreSQL does not run as root, and another user can't use " + program
                + ": run Landfall as an ordinary user or in another folder, or name databases of another PostgreSQL in"
                + " LANDFALL_POSTGRES and LANDFALL_BOT_DATABASE");
    }

    private static void makeDatabase(Path folder, Programs programs, List<String> user)
            throws IOException, InterruptedException {
        Path unfinished = folder.resolve("data.new");
        FolderTree.remove(unfinished);
        List<String> command = new ArrayList<>(user);
        command.addAll(List.of(
                programs.path("initdb"),
                "--pgdata=" + unfinished,
                "--username=" + OWNER,
                "--pwfile=" + passwordFile(folder, OWNER),
                "--auth=scram-sha-256",
                "--encoding=UTF8"));
        command.addAll(programs.locale());
        if (process(command, folder).waitFor() != 0) {
            throw new IOException("no database can be made: " + lastLines(folder));
        }
        Files.move(unfinished, folder.resolve("data"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static Path passwordFile(Path folder, String user) throws IOException {
        Path file = folder.resolve(user + "-password");
        if (!Files.exists(file)) {
            byte[] random = new byte[16];
            new SecureRandom().nextBytes(random);
            Path unfinished = folder.resolve(user + "-password.new");
            Files.deleteIfExists(unfinished);
            Files.createFile(
                    unfinished, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(unfinished, HexFormat.of().formatHex(random));
            Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
        }
        return file;
    }

    private static Process process(List<String> command, Path folder) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()));
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().put("LC_ALL", "C");
        return builder.start();
    }

    private static String lastLines(Path folder) throws IOException {
        List<String> lines = Files.readAllLines(folder.resolve("log"), StandardCharsets.UTF_8);
        return String.join("; ", lines.subList(Math.max(0, lines.size() - 3), lines.size()));
    }

    private void await() throws IOException, InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            try {
                connect("postgres", OWNER).close();
                return;
            } catch (SQLException e) {
                if (System.nanoTime() > end) {
                    throw new IOException("PostgreSQL does not answer: " + e.getMessage(), e);
                }
            }
            if (process.waitFor(50, TimeUnit.MILLISECONDS)) {
                throw new IOException("PostgreSQL ended: " + lastLines(folder));
            }
        }
    }

    private void makeDatabases() throws SQLException, IOException {
        try (Connection connection = connect("postgres", OWNER);
                Statement statement = connection.createStatement()) {
            if (isMissing(statement, "pg_roles WHERE rolname", BOT)) {
                statement.execute("CREATE ROLE " + BOT + " LOGIN");
            }
            // not in a statement, which could get into the log
            connection
                    .unwrap(PGConnection.class)
                    .alterUserPassword(BOT, password(BOT).toCharArray(), "scram-sha-256");
            for (String database : List.of(ROWS, BOT)) {
                if (isMissing(statement, "pg_database WHERE datname", database)) {
                    statement.execute("CREATE DATABASE " + database);
                }
            }
            // Those who may read rows don't see what people wrote in chats.
            statement.execute("ALTER DATABASE " + BOT + " OWNER TO " + BOT);
            statement.execute("REVOKE ALL ON DATABASE " + BOT + " FROM PUBLIC");
        }
    }

    private static boolean isMissing(Statement statement, String where, String name) throws SQLException {
        try (ResultSet found = statement.executeQuery("SELECT 1 FROM " + where + " = '" + name + "'")) {
            return !found.next();
        }
    }

    private Connection connect(String database, String user) throws SQLException, IOException {
        Properties properties = new Properties();
        properties.setProperty("user", user);
        properties.setProperty("loginTimeout", "10"); // something else may listen there
        properties.setProperty("password", password(user));
        return DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + port + "/" + database, properties);
    }

    /** JDBC URL of the database with rows, without user and password. */
    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + ROWS;
    }

    public String password(String user) throws IOException {
        return Files.readString(passwordFile(folder, user));
    }

    /** Waits until the server ends by itself, and gives it renewed certificates meanwhile. */
    void waitFor(Optional<RemoteAccess> remote) throws InterruptedException {
        while (!process.waitFor(1, TimeUnit.MINUTES)) {
            remote.ifPresent(this::renew);
        }
    }

    /** Files that can't be used, as in the middle of a renewal, leave the present certificate in place. */
    void renew(RemoteAccess remote) {
        try (Connection connection = connect("postgres", OWNER);
                Statement statement = connection.createStatement()) {
            if (remote.copyCertificate(folder)) {
                statement.execute("SELECT pg_reload_conf()");
            }
        } catch (IOException | SQLException e) {
            LOG.warn("PostgreSQL keeps its certificate: {}", e.getMessage());
        }
    }

    /** Ends the server; transactions that are open are taken back. */
    @Override
    public void close() {
        try {
            process.getOutputStream().close();
            if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
                LOG.warn("PostgreSQL does not end");
            }
        } catch (IOException e) {
            LOG.warn("PostgreSQL could not be asked to end", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
