package io.landfall.publish;

import io.landfall.contract.text.FileErrors;
import io.landfall.publish.table.RowsText;
import io.landfall.publish.table.TextTable;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;

/** {@code ./landfall sql}: answers questions about the current rows in the terminal. It can only read. */
public final class SqlMain {
    private static final String USAGE = """
            Usage: ./landfall sql [--csv | --json | --out file] ["SELECT …"]
            Asks PostgreSQL for current rows. Each dataset is a table, with _ for -; files, rejects and parameters are tables too.
            Without a question it reads them line by line, each ending with ;

              --csv    answer as CSV
              --json   answer as one JSON object a line
              --out    write the answer to a file: .xlsx, .csv, .json or .parquet
            """;
    private static final String TABLES = """
            SELECT t.name AS table, t.dataset, count(DISTINCT f._file) AS files, sum(f.rows) AS rows
            FROM tables t LEFT JOIN files f USING (dataset) GROUP BY 1, 2 ORDER BY 1""";
    private static final int WRONG_INPUT = 2;
    private static final int MOST_ROWS = 1_000;

    private final Connection connection;
    private final String format;
    private final Optional<Path> file;
    private final PrintStream out;

    private SqlMain(Connection connection, String format, Optional<Path> file, PrintStream out) {
        this.connection = connection;
        this.format = format;
        this.file = file;
        this.out = out;
    }

    /** Takes the command line; where the database is, the script says. */
    @SuppressWarnings("SystemOut") // this is a command
    public static void main(String[] arguments) throws IOException {
        String format = "";
        Optional<Path> file = Optional.empty();
        List<String> question = new ArrayList<>();
        for (int i = 0; i < arguments.length; i++) {
            String argument = arguments[i];
            if (argument.equals("--help") || argument.equals("-h")) {
                System.out.print(USAGE);
                return;
            } else if (argument.equals("--csv") || argument.equals("--json")) {
                format = argument;
            } else if (argument.equals("--out") && i + 1 < arguments.length) {
                file = Optional.of(
                        Path.of(System.getProperty("landfall.caller", "")).resolve(arguments[++i]));
                if (!AnswerFile.KINDS.contains(AnswerFile.kind(file.get()))) {
                    System.err.println("--out " + arguments[i] + ": the name must end with one of "
                            + String.join(", ", AnswerFile.KINDS));
                    System.exit(WRONG_INPUT);
                }
            } else if (argument.startsWith("--")) {
                System.err.println("unknown option " + argument + "; --help shows the options");
                System.exit(WRONG_INPUT);
            } else {
                question.add(argument);
            }
        }
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        Properties login = login();
        login.setProperty("readOnly", "true");
        login.setProperty("options", "-c search_path=landfall,public -c default_transaction_read_only=on");
        try (Connection connection = DriverManager.getConnection(url(), login)) {
            if (format.isEmpty() && file.isEmpty()) {
                try (Statement statement = connection.createStatement()) {
                    statement.execute(RowsText.FOR_PEOPLE);
                }
            }
            connection.setAutoCommit(false); // so that long answers are read piece by piece
            SqlMain sql = new SqlMain(connection, format, file, out);
            if (question.isEmpty()) {
                sql.converse(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
            } else {
                sql.answer(meant(String.join(" ", question)));
            }
        } catch (SQLException e) {
            System.err.println(explained(e));
            System.exit(1);
        } catch (IOException e) {
            System.err.println(FileErrors.describe(e));
            System.exit(1);
        }
    }

    /** Where the database is. */
    static String url() {
        return System.getProperty("landfall.database");
    }

    /** User and password. */
    static Properties login() throws IOException {
        Path file = Path.of(System.getProperty("landfall.password.file", ""));
        Properties login = new Properties();
        login.setProperty("user", System.getProperty("landfall.user"));
        login.setProperty(
                "password", Files.isRegularFile(file) ? Files.readString(file).strip() : "");
        return login;
    }

    /** What went wrong, and what to do. */
    static String explained(SQLException e) {
        boolean isGone = e.getSQLState() != null && e.getSQLState().startsWith("08");
        return e.getMessage()
                + (isGone ? "\n./landfall up starts the database; ./landfall status shows whether it runs" : "");
    }

    private void converse(BufferedReader input) throws IOException, SQLException {
        boolean isPerson = Boolean.getBoolean("landfall.interactive");
        if (isPerson) {
            out.println("Questions end with ;   \\d lists the tables, \\q ends.");
        }
        StringBuilder question = new StringBuilder();
        while (true) {
            if (isPerson) {
                out.print(question.isEmpty() ? "landfall> " : "      ... ");
                out.flush();
            }
            String line = input.readLine();
            if (line == null || line.strip().equals("\\q")) {
                return;
            }
            line = meant(line);
            question.append(line).append('\n');
            if (line.stripTrailing().endsWith(";")) {
                try {
                    answer(question.toString());
                } catch (SQLException e) {
                    out.println(e.getMessage());
                    connection.rollback();
                }
                question.setLength(0);
            }
        }
    }

    private static String meant(String line) {
        return line.strip().equals("\\d") ? TABLES + ";" : line;
    }

    private void answer(String question) throws IOException, SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.setFetchSize(MOST_ROWS);
            if (!statement.execute(question)) {
                out.println("done");
                return;
            }
            try (ResultSet rows = statement.getResultSet()) {
                if (file.isPresent()) {
                    AnswerFile.write(rows, file.get());
                    out.println("written to " + file.get());
                } else {
                    switch (format) {
                        case "--csv" -> RowsText.csv(rows, out);
                        case "--json" -> RowsText.json(rows, out);
                        default -> table(RowsText.names(rows), rows);
                    }
                }
            }
        }
        connection.commit();
    }

    private void table(List<String> names, ResultSet rows) throws SQLException {
        boolean[] isNumber = new boolean[names.size()];
        for (int i = 0; i < names.size(); i++) {
            String type = rows.getMetaData().getColumnTypeName(i + 1);
            isNumber[i] = type.matches("int\\d|float\\d|numeric");
        }
        TextTable table = new TextTable(names, isNumber);
        boolean isMore = false;
        while (!isMore && rows.next()) {
            List<String> row = new ArrayList<>();
            for (int i = 1; i <= names.size(); i++) {
                row.add(Objects.toString(rows.getString(i), ""));
            }
            table.add(row);
            isMore = table.rows() >= MOST_ROWS && rows.next();
        }
        table.print(out);
        int count = table.rows();
        out.println(isMore ? "the first " + count + " rows; --csv shows all" : count == 1 ? "1 row" : count + " rows");
    }
}
