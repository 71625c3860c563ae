package io.landfall.bot.state.table;

import io.landfall.bot.page.server.ClientConnection;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.bot.worker.Signal;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import org.postgresql.PGConnection;

/** Cancels the queries of a database connection when the client that asked for them has left. */
public final class QueryWatch {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private QueryWatch() {}

    /** Watches until the worker is closed. It repeats the request, since PostgreSQL ignores one between two fetches. */
    public static BackgroundWorker start(Connection database, ClientConnection client) {
        return BackgroundWorker.start("watch-query", new Signal(), () -> {
            try {
                if (client.isClosed()) {
                    database.unwrap(PGConnection.class).cancelQuery(); // Statement.cancel does not reach a fetch
                }
                return INTERVAL;
            } catch (IOException | SQLException e) {
                throw new IllegalStateException("can't cancel the query of a client that may have left", e);
            }
        });
    }
}
