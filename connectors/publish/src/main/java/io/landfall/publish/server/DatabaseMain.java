package io.landfall.publish.server;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of the local run that has the database. */
public final class DatabaseMain {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseMain.class);

    private DatabaseMain() {}

    /** Takes the folder of the data, a port, and optionally the parts of {@link RemoteAccess}; runs until the process is asked to end. */
    @SuppressWarnings("SystemOut") // the one clear line for the person who started it
    public static void main(String[] arguments) throws InterruptedException {
        int port = Integer.parseInt(arguments[1]);
        Optional<RemoteAccess> remote = arguments.length > 2
                ? Optional.of(new RemoteAccess(arguments[2], Path.of(arguments[3]), Path.of(arguments[4])))
                : Optional.empty();
        try {
            PostgresServer server = PostgresServer.start(Path.of(arguments[0]), port, remote);
            Runtime.getRuntime().addShutdownHook(new Thread(server::close, "stop"));
            LOG.info("database: ready at {}", server.url());
            server.waitFor(remote);
            LOG.info("database: ended");
        } catch (IOException e) {
            System.err.println(e.getMessage());
            System.exit(1);
        }
    }
}
