package io.landfall.publish.ledger;

import java.sql.SQLException;
import java.util.stream.Stream;

/** What an error affects, by the codes in appendix A of PostgreSQL's manual. All other errors affect one file. */
final class SqlStates {
    private SqlStates() {}

    /** The connection is lost, or the server lacks resources, shuts down or can't write. */
    static boolean affectsServer(SQLException error) {
        return isAny(error, "08", "53", "57", "58");
    }

    /** The database is read-only, or a table is locked or forbidden. */
    static boolean affectsDataset(SQLException error) {
        return isAny(error, "25", "40", "55P03", "42501");
    }

    private static boolean isAny(SQLException error, String... prefixes) {
        return Stream.of(prefixes).anyMatch(String.valueOf(error.getSQLState())::startsWith);
    }
}
