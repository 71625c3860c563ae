package io.landfall.bot.state.database;

import java.sql.SQLException;
import java.util.Set;

/** The database did not do what was asked. Nothing of the transaction was kept. */
public final class DatabaseException extends RuntimeException {
    /**
     * Classes of SQLSTATE: wrong data, a broken constraint, and more than the database can hold, as when PostgreSQL finds
     * a value too long for an index.
     */
    private static final Set<String> REFUSALS = Set.of("22", "23", "54");

    public DatabaseException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Whether the data are at fault: the same change would fail at every try. Otherwise it may succeed later. */
    public boolean isRefusal() {
        return getCause() instanceof SQLException cause
                && cause.getSQLState() != null
                && cause.getSQLState().length() == 5
                && REFUSALS.contains(cause.getSQLState().substring(0, 2));
    }
}
