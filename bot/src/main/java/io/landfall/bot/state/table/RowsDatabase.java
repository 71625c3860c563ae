package io.landfall.bot.state.table;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Properties;

/**
 * The PostgreSQL with the rows that count, as its user {@code reader}, who can change nothing.
 *
 * @param url of JDBC; empty if no rows are published
 * @param password of the reader; a secret
 */
public record RowsDatabase(String url, String password) {
    /** The SQL after a time that makes it local. PostgreSQL reads an offset in the name of a zone with the opposite sign. */
    public static String inZone(ZoneId zone) {
        return zone.normalized() instanceof ZoneOffset offset
                ? " at time zone interval '" + offset.getTotalSeconds() + " seconds'"
                : " at time zone '" + zone.getId() + "'";
    }

    /** Whether there is one that may be asked. */
    public boolean isThere() {
        return url.startsWith("jdbc:postgresql:") && !password.isEmpty();
    }

    /** Connects for questions that may take so long. */
    public Connection connect(Duration longest) throws SQLException {
        Properties login = new Properties();
        login.setProperty("user", "reader");
        login.setProperty("password", password);
        login.setProperty("readOnly", "true");
        login.setProperty(
                "options",
                "-c search_path=landfall,public -c default_transaction_read_only=on -c statement_timeout="
                        + longest.toMillis());
        Connection connection = DriverManager.getConnection(url, login);
        connection.setAutoCommit(false); // so that long answers are read piece by piece
        return connection;
    }

    @Override
    public String toString() {
        return url;
    }
}
