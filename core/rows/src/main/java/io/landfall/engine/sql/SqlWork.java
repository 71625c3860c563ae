package io.landfall.engine.sql;

import java.io.IOException;
import java.sql.SQLException;

/** The name under which releases up to 1.3 started the process for a contract's SQL. */
final class SqlWork {
    private SqlWork() {}

    public static void main(String[] arguments) throws SQLException, IOException {
        io.landfall.rows.sql.SqlWork.main(arguments);
    }
}
