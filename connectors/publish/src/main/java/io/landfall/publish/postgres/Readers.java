package io.landfall.publish.postgres;

import io.landfall.contract.text.Sha256;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.postgresql.PGConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Who may read the tables. Members of the role {@value #ALL} read everything; those of {@code read_<dataset>} only that
 * dataset, and what {@code files}, {@code rejects} and {@code parameters} have of it.
 */
final class Readers {
    private static final Logger LOG = LoggerFactory.getLogger(Readers.class);
    private static final String ALL = "landfall_reader";
    private static final String SOME = "landfall_some";

    /** PostgreSQL cuts longer names. */
    private static final int MAX_NAME_LENGTH = 63;

    private final Connection connection;

    Readers(Connection connection) {
        this.connection = connection;
    }

    private boolean is(Statement statement, String condition) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT " + condition)) {
            row.next();
            return row.getBoolean(1);
        }
    }

    private boolean mayMakeRoles(Statement statement) throws SQLException {
        return is(statement, "rolsuper OR rolcreaterole FROM pg_roles WHERE rolname = current_user");
    }

    private void makeRole(Statement statement, String role, String options) throws SQLException {
        if (!is(statement, "EXISTS (SELECT FROM pg_roles WHERE rolname = '" + role + "')")) {
            statement.execute("CREATE ROLE " + Queries.quoted(role) + options);
        }
    }

    /**
     * Makes the roles that concern all datasets.
     *
     * @param password of the user {@code reader}; there is no such user if it is empty
     */
    void make(String password) throws SQLException, IOException {
        try (Statement statement = connection.createStatement()) {
            if (!mayMakeRoles(statement)) {
                LOG.warn("this user may make no roles; give others the right to read yourself");
                return;
            }
            makeRole(statement, ALL, "");
            makeRole(statement, SOME, "");
            statement.execute(PostgresTarget.script("readers.sql"));
            if (!password.isEmpty()) {
                makeRole(statement, "reader", " LOGIN");
                statement.execute("GRANT " + ALL + " TO reader");
                statement.execute("ALTER ROLE reader SET idle_in_transaction_session_timeout = '10min'");
                limitConnections(statement);
                connection
                        .unwrap(PGConnection.class)
                        .alterUserPassword("reader", password.toCharArray(), "scram-sha-256");
            }
        }
    }

    /** Leaves connections to the publisher and to the bot's own database. A limit that an admin has set stays. */
    private static void limitConnections(Statement statement) throws SQLException {
        statement.execute("""
                DO $$ BEGIN
                  IF (SELECT rolconnlimit < 0 FROM pg_roles WHERE rolname = 'reader') THEN
                    EXECUTE 'ALTER ROLE reader CONNECTION LIMIT ' || current_setting('max_connections')::int * 7 / 10;
                  END IF;
                END $$""");
    }

    /** Lets the role of a dataset read a new table. */
    void allow(String dataset, String table) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (mayMakeRoles(statement)) {
                String role = role(statement, dataset);
                makeRole(statement, role, " IN ROLE " + SOME);
                statement.execute("GRANT SELECT ON landfall." + Queries.quoted(table) + " TO " + Queries.quoted(role));
            }
        }
    }

    /** A name that is too long ends with a hash, unless an earlier release gave the dataset's tables to the name that was cut. */
    private String role(Statement statement, String dataset) throws SQLException {
        String role = "read_" + dataset.replace('-', '_');
        String isInUse = "EXISTS (SELECT FROM landfall.tables WHERE dataset = '" + dataset
                + "' AND has_table_privilege(to_regrole('" + role
                + "'), to_regclass('landfall.' || quote_ident(name)), 'SELECT'))";
        if (role.length() <= MAX_NAME_LENGTH || is(statement, isInUse)) {
            return role;
        }
        String hash = "_" + Sha256.hex(dataset.getBytes(StandardCharsets.UTF_8)).substring(0, 8);
        return role.substring(0, MAX_NAME_LENGTH - hash.length()) + hash;
    }
}
