package io.landfall.chaos.oracle;

import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A connection for one thread that polls PostgreSQL, opened again after each failure. A login for every query would take CPU time
 * from the system under test. It ends with the server of the run.
 */
public final class KeptConnection {
    private final LocalSettings settings;
    private @Nullable PublishedRows open;

    public KeptConnection(LocalSettings settings) {
        this.settings = settings;
    }

    /** Reads texts from the tables. */
    public interface Query {
        List<String> ask(PublishedRows rows) throws SQLException;
    }

    public List<String> ask(Query query) throws IOException, SQLException {
        PublishedRows rows = open == null ? PublishedRows.of(settings) : open;
        open = rows;
        try {
            return query.ask(rows);
        } catch (SQLException e) {
            open = null;
            rows.close();
            throw e;
        }
    }
}
