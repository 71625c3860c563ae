package io.landfall.publish.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.servers.ServerProcess;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ProgramsTest {
    /** For the programs that are brought, which take seconds to unpack. */
    private static Path shared;

    private Path folder;

    @BeforeAll
    static void makeSharedFolder() throws IOException {
        shared = openFolder();
    }

    @AfterAll
    static void deleteSharedFolder() throws IOException {
        FolderTree.remove(shared);
    }

    @BeforeEach
    void makeFolder() throws IOException {
        folder = openFolder();
    }

    /** Not JUnit's: the server may run as another user, who has to reach it. */
    private static Path openFolder() throws IOException {
        return Files.setPosixFilePermissions(
                Files.createTempDirectory("programs"), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void deleteFolder() throws IOException {
        FolderTree.remove(folder);
    }

    /** Machines with nothing but Java have only these. */
    @Test
    void thoseThatAreBroughtKnowLettersOfEveryAlphabet() throws Exception {
        Programs brought = Programs.brought(shared.resolve("programs"));
        int port = ServerProcess.freePort();
        try (PostgresServer server = PostgresServer.start(folder, port, brought, Optional.empty())) {
            assertThat(answer(server, "SELECT lower('ЁЖ') || current_setting('server_version_num')::int / 10000"))
                    .isEqualTo("ёж" + brought.version());
        }
        assertThat(Programs.forData(folder.resolve("data"), shared.resolve("programs"))
                        .version())
                .as("the data stay with their version, whatever else is installed")
                .isEqualTo(brought.version());
    }

    /** A second address of loopback stands for another machine. */
    @Test
    @Tag("heavy")
    void otherMachinesNeedTlsAndAUserOfTheirOwnAndGetARenewedCertificate() throws Exception {
        RemoteAccess remote = new RemoteAccess("127.0.0.2", folder.resolve("cert.pem"), folder.resolve("key.pem"));
        assertThatThrownBy(() -> remote.prepare(folder)).hasMessageContaining("cert.pem is no readable PEM file");
        certify();
        Programs brought = Programs.brought(shared.resolve("programs"));
        try (PostgresServer server =
                PostgresServer.start(folder, ServerProcess.freePort(), brought, Optional.of(remote))) {
            String password = server.password(PostgresServer.OWNER);
            try (Connection own =
                    DriverManager.getConnection(server.url() + "?sslmode=disable", PostgresServer.OWNER, password)) {
                new Queries(own).update("CREATE ROLE anna LOGIN PASSWORD 'hers'");
            }
            String url = server.url().replace("127.0.0.1", "127.0.0.2") + "?localSocketAddress=127.0.0.2&sslrootcert="
                    + remote.certificate() + "&sslmode=";

            assertThat(refusal(url + "verify-full", "anna", "hers")).isEmpty();
            assertThat(refusal(url + "verify-full", "anna", "wrong")).contains("password authentication failed");
            assertThat(refusal(url + "disable", "anna", "hers")).contains("no pg_hba.conf entry");
            assertThat(refusal(url + "verify-full", PostgresServer.OWNER, password))
                    .contains("rejects connection");

            certify();
            assertThat(refusal(url + "verify-full", "anna", "hers")).contains("SSL error");
            server.renew(remote);
            Instant deadline = Instant.now().plusSeconds(60);
            while (!refusal(url + "verify-full", "anna", "hers").isEmpty()) {
                assertThat(Instant.now()).isBefore(deadline);
            }
        }
    }

    private void certify() throws Exception {
        String command = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test"
                + " -addext subjectAltName=IP:127.0.0.2 -keyout key.pem -out cert.pem";
        assertThat(new ProcessBuilder(command.split(" ", -1))
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    private static String refusal(String url, String user, String password) {
        try {
            DriverManager.getConnection(url, user, password).close();
            return "";
        } catch (SQLException e) {
            return e.toString();
        }
    }

    private static String answer(PostgresServer server, String sql) throws SQLException, IOException {
        String password = server.password(PostgresServer.OWNER);
        try (Connection connection = DriverManager.getConnection(server.url(), PostgresServer.OWNER, password);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getString(1);
        }
    }

    @Test
    void thoseInThePathAreFound() throws Exception {
        program("initdb", "exit 1");
        program("postgres", "echo 'postgres (PostgreSQL) 99.1 (of a test)'");
        assertThat(Programs.installed("/nowhere:" + folder)).first().isEqualTo(new Programs(folder, 99));
    }

    private void program(String name, String line) throws IOException {
        Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + line + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @Test
    void dataOfAVersionThatIsNotInstalledAreNotTouched() throws Exception {
        Path data = Files.createDirectories(folder.resolve("data"));
        Files.writeString(data.resolve("PG_VERSION"), "9\n");
        assertThatThrownBy(() -> Programs.forData(data, shared.resolve("programs")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is of PostgreSQL 9, which is not on this machine: install it");
    }
}
