package io.landfall.publish;

import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.publish.postgres.PostgresTarget;
import io.landfall.publish.server.PostgresServer;
import io.landfall.servers.FolderAsHdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;

/** Publishes the ledger of a folder into PostgreSQL and an outbox, round by round, for the tests of other modules. */
public final class TestingPublisher implements AutoCloseable {
    private final FolderAsHdfs hdfs;
    private final String url;
    private final Properties login = new Properties();
    private final PostgresTarget database;
    private final FolderTarget folder;

    public TestingPublisher(Path root, PostgresServer server, Path outbox) throws IOException, SQLException {
        url = server.url();
        login.setProperty("user", PostgresServer.OWNER);
        login.setProperty("password", server.password(PostgresServer.OWNER));
        database = PostgresTarget.open(url, login, server.password(PostgresServer.READER));
        folder = new FolderTarget(outbox, "en", Duration.ZERO);
        hdfs = new FolderAsHdfs(root);
    }

    /** Publishes what is due. */
    public void round() throws IOException, InterruptedException, SQLException {
        new PublishLedger(hdfs.client()).round(database);
        new PublishLedger(hdfs.client()).round(folder);
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url, login);
    }

    @Override
    public void close() throws SQLException {
        hdfs.close();
        folder.close();
        database.close();
    }
}
