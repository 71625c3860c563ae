package io.landfall.bot.state.database;

import io.landfall.totals.jdbc.Queries;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyManager;

/**
 * All rows of the bot's database in one file: a compressed script of COPY commands, which {@code psql} can read, too.
 *
 * @param version of the schema that the rows fit
 * @param file where they are
 */
public record DatabaseCopy(String version, Path file) {
    private static final String TABLES = """
            select 'copy ' || quote_ident(table_name) || ' ('
                || string_agg(quote_ident(column_name), ', ' order by ordinal_position) || ')'
            from information_schema.columns
            where table_schema = current_schema() and table_name <> 'flyway_schema_history'
            group by table_name order by table_name""";

    /** The next number of each table that counts its rows. */
    private static final String NUMBERS = """
            select format('select setval(%L, %s);', quote_ident(sequencename), last_value)
            from pg_sequences where schemaname = current_schema() and last_value is not null order by sequencename""";

    private static final String VERSION =
            "select version from flyway_schema_history where success order by installed_rank desc limit 1";

    private static final String FROM = " from stdin;";
    private static final String END = "\\.";

    /** Writes the rows that a transaction sees. */
    static DatabaseCopy write(Connection connection, Path file) throws SQLException, IOException {
        CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            for (String copy : new Queries(connection).texts(TABLES)) {
                out.write((copy + FROM + "\n").getBytes(StandardCharsets.UTF_8));
                copies.copyOut(copy + " to stdout", out);
                out.write((END + "\n").getBytes(StandardCharsets.UTF_8));
            }
            for (String number : new Queries(connection).texts(NUMBERS)) {
                out.write((number + "\n").getBytes(StandardCharsets.UTF_8));
            }
        }
        return new DatabaseCopy(new Queries(connection).texts(VERSION).get(0), file);
    }

    /** Adds the rows to empty tables. */
    void read(Connection connection) throws SQLException, IOException {
        CopyManager copies = connection.unwrap(PGConnection.class).getCopyAPI();
        try (BufferedReader lines = new BufferedReader(new InputStreamReader(
                        new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8));
                Statement statement = connection.createStatement()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.endsWith(FROM)) {
                    readTable(copies.copyIn(line), lines);
                } else {
                    statement.execute(line);
                }
            }
        }
    }

    private void readTable(CopyIn table, BufferedReader lines) throws SQLException, IOException {
        try {
            for (String row = lines.readLine(); !END.equals(row); row = lines.readLine()) {
                if (row == null) {
                    throw new IOException(file + " ends in the middle of a table");
                }
                byte[] bytes = (row + "\n").getBytes(StandardCharsets.UTF_8);
                table.writeToCopy(bytes, 0, bytes.length);
            }
            table.endCopy();
        } finally {
            if (table.isActive()) {
                table.cancelCopy();
            }
        }
    }
}
