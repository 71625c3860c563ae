package io.landfall.rows.sql.formula;

import io.landfall.contract.message.Message;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The engine in which formulas are computed. */
public interface Database {
    /** Runs a statement. */
    void execute(String sql) throws SQLException;

    /** Names and types of the columns of a view or query. */
    Map<String, String> columns(String view) throws SQLException;

    /** The rows of a small query as texts; NULL is an empty one. */
    List<List<String>> texts(String query) throws SQLException;

    /** What the engine reports, for people. */
    Message reason(SQLException failure);
}
