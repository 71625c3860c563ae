package io.landfall.system.demo;

import io.landfall.contract.settings.Setting;
import io.landfall.system.LocalCluster;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.postgresql.PGConnection;

/** Asks the databases of a system for its rows. */
final class PublishedRows {
    private final LocalCluster cluster;
    private final String database;
    private final Path password;

    PublishedRows(LocalCluster cluster) {
        this.cluster = cluster;
        this.database = "jdbc:postgresql://127.0.0.1:" + cluster.setting(Setting.PORT_POSTGRES) + "/landfall";
        this.password = Path.of(cluster.setting(Setting.VAR), "postgres/reader-password");
    }

    /** PostgreSQL's answer as CSV, or its error, such as for a table that is not there yet. Cheap enough for polling. */
    String ask(String query) throws IOException {
        try (Connection connection = DriverManager.getConnection(
                database, "reader", Files.readString(password).strip())) {
            connection.setSchema("landfall");
            StringWriter csv = new StringWriter();
            connection
                    .unwrap(PGConnection.class)
                    .getCopyAPI()
                    .copyOut("COPY (" + query + ") TO STDOUT CSV HEADER", csv);
            return csv.toString();
        } catch (SQLException e) {
            return e.toString();
        }
    }

    /** The answer of {@code ./landfall sql --csv}. */
    String sqlCommand(String query) throws IOException, InterruptedException {
        return answer(
                "-Dlandfall.database=" + database,
                "-Dlandfall.user=reader",
                "-Dlandfall.password.file=" + password,
                "io.landfall.publish.SqlMain",
                "--csv",
                query);
    }

    /** The answer of {@code ./landfall cql}. */
    String cqlCommand(String query) throws IOException, InterruptedException {
        return answer(
                "-Dlandfall.cassandra=cassandra://127.0.0.1:" + cluster.setting(Setting.PORT_CASSANDRA),
                "-Dlandfall.user=none",
                "io.landfall.publish.CqlMain",
                query);
    }

    private static String answer(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                "../../deploy/images/publish/target/lib/*"));
        command.addAll(List.of(arguments));
        Process sql = new ProcessBuilder(command).redirectErrorStream(true).start();
        String answer = new String(sql.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        sql.waitFor();
        return answer;
    }
}
