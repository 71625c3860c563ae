package io.landfall.publish.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ProgramsTest {
    /** Not JUnit's: the server may run as another user, who has to reach it. */
    private Path folder;

    @BeforeEach
    void makeFolder() throws IOException {
        folder = Files.createTempDirectory("programs");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void deleteFolder() throws IOException {
        Programs.delete(folder);
    }

    /** Machines with nothing but Java have only these. */
    @Test
    void thoseThatAreBroughtKnowLettersOfEveryAlphabet() throws Exception {
        Programs brought = Programs.brought(folder.resolve("programs"));
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        try (PostgresServer server = PostgresServer.start(folder, port, brought)) {
            assertThat(answer(server, "SELECT lower('ЁЖ') || current_setting('server_version_num')::int / 10000"))
                    .isEqualTo("ёж" + brought.version());
        }
        assertThat(Programs.forData(folder.resolve("data"), folder.resolve("programs"))
                        .version())
                .as("the data stay with their version, whatever else is installed")
                .isEqualTo(brought.version());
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
        assertThatThrownBy(() -> Programs.forData(data, folder.resolve("programs")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("is of PostgreSQL 9, which is not on this machine: install it");
    }
}
