package io.landfall.bot.state.table;

import io.javalin.http.Context;
import io.javalin.http.HttpStatus;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.ClientConnection;
import io.landfall.bot.page.server.Download;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.text.Texts;
import io.landfall.bot.worker.BackgroundWorker;
import io.landfall.contract.text.UntrustedText;
import io.landfall.publish.table.RowsText;
import io.landfall.totals.table.RowsWorkbook;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lists the tables with the rows that count, and answers questions in SQL. Answers can be saved. */
public final class TablePages implements WebFeature {
    /** Our own tables stand last. */
    private static final String TABLES = """
            SELECT name, attname, coalesce(nullif(col_description(attrelid, attnum), attname::text), '')
            FROM (SELECT 1 AS place, name FROM tables WHERE EXISTS (SELECT 1 FROM files WHERE files.dataset = tables.dataset)
                UNION ALL VALUES (2, 'files'), (3, 'rejects'), (4, 'parameters')) AS t
            JOIN pg_attribute ON attrelid = to_regclass('landfall.' || quote_ident(name)) AND attnum > 0 AND NOT attisdropped
            ORDER BY place, name, attnum""";

    /** A class of SQLSTATE. */
    private static final String CONNECTION_FAILURE = "08";

    private static final Logger LOG = LoggerFactory.getLogger(TablePages.class);
    private static final int MOST_ROWS = 200;
    private static final int FETCHED = 1_000;
    private static final int LONGEST_CELL = 500;
    private static final Duration FOR_A_PAGE = Duration.ofSeconds(20);
    private static final Duration FOR_A_FILE = Duration.ofMinutes(10);

    private final RowsDatabase database;

    public TablePages(RowsDatabase database) {
        this.database = database;
    }

    /**
     * A table that can be asked for.
     *
     * @param titles of its columns by name; empty where people use the name
     */
    public record Table(String name, Map<String, String> titles) {
        /** The names of its columns with their titles, in one line. */
        public String columns() {
            return titles.entrySet().stream()
                    .map(column ->
                            column.getKey() + (column.getValue().isEmpty() ? "" : " (" + column.getValue() + ")"))
                    .collect(Collectors.joining(", "));
        }

        /** Address of the page with its first rows. The question has no limit, so that a download has all rows. */
        public String first() {
            return address("SELECT * FROM \"" + name + "\"");
        }
    }

    /**
     * What a question gives.
     *
     * @param titles of the columns; empty if they have none
     * @param numbers whether each column has numbers
     * @param isMore whether there are more rows than are shown
     */
    public record Answer(
            List<String> names, List<String> titles, List<Boolean> numbers, List<List<String>> rows, boolean isMore) {}

    private static String address(String question) {
        return "/tables?question=" + URLEncoder.encode(question, StandardCharsets.UTF_8);
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/tables", this::show);
        routes.get("/tables/{kind}", this::save);
        routes.post("/tables/{kind}", this::posted);
    }

    /** A question that fits into an address gets one, so that people can keep it. */
    private void posted(Context context) throws IOException {
        String address = address(question(context));
        if (!context.pathParam("kind").equals("answer")) {
            save(context);
        } else if (address.length() <= RowSelection.MAX_ADDRESS_LENGTH) {
            context.redirect(address, HttpStatus.SEE_OTHER);
        } else {
            show(context);
        }
    }

    private static String question(Context context) {
        return Optional.ofNullable(context.queryParam("question"))
                .or(() -> Optional.ofNullable(context.formParam("question")))
                .orElse("")
                .strip();
    }

    private void show(Context context) {
        show(context, "");
    }

    /** Shows the answer, or why the question has just failed. */
    private void show(Context context, String failure) {
        String question = question(context);
        Map<String, Table> tables = new LinkedHashMap<>();
        Optional<Answer> answer = Optional.empty();
        String message = database.isThere() ? failure : Pages.texts(context).get("tables.none");
        if (database.isThere()) {
            try (Connection connection = database.connect(FOR_A_PAGE);
                    Statement statement = connection.createStatement()) {
                try (ResultSet rows = statement.executeQuery(TABLES)) {
                    while (rows.next()) {
                        tables.computeIfAbsent(rows.getString(1), name -> new Table(name, new LinkedHashMap<>()))
                                .titles()
                                .put(rows.getString(2), rows.getString(3));
                    }
                }
                statement.setMaxRows(MOST_ROWS + 1);
                statement.execute(RowsText.FOR_PEOPLE);
                BackgroundWorker watch = QueryWatch.start(connection, new ClientConnection(context));
                try (watch) {
                    if (failure.isEmpty() && !question.isEmpty() && statement.execute(question)) {
                        answer = Optional.of(answer(statement, tables, Pages.texts(context)));
                    }
                }
            } catch (SQLException e) {
                message = UntrustedText.message(String.valueOf(e.getMessage()));
            }
        }
        Pages.show(
                context,
                "tables",
                Map.of(
                        "tables",
                        List.copyOf(tables.values()),
                        "question",
                        question,
                        "answer",
                        answer,
                        "message",
                        message));
    }

    private static Answer answer(Statement statement, Map<String, Table> tables, Texts texts) throws SQLException {
        try (ResultSet rows = statement.getResultSet()) {
            List<String> names = RowsText.names(rows);
            List<Boolean> numbers = RowsText.numbers(rows);
            List<String> titles = new ArrayList<>();
            List<Boolean> spelled = new ArrayList<>();
            for (int i = 0; i < names.size(); i++) {
                Table table = tables.get(rows.getMetaData().getTableName(i + 1));
                titles.add(table == null ? "" : table.titles().getOrDefault(names.get(i), ""));
                spelled.add(numbers.get(i)
                        || rows.getMetaData().getColumnTypeName(i + 1).matches("date|timestamp.*"));
            }
            List<List<String>> all = new ArrayList<>();
            while (rows.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= names.size(); i++) {
                    String value = rows.getString(i);
                    String text = value == null ? "" : UntrustedText.line(value, LONGEST_CELL);
                    row.add(spelled.get(i - 1) ? texts.cell(text) : text);
                }
                all.add(row);
            }
            boolean isMore = all.size() > MOST_ROWS;
            return new Answer(names, titles, numbers, isMore ? all.subList(0, MOST_ROWS) : all, isMore);
        }
    }

    private void save(Context context) throws IOException {
        String kind = context.pathParam("kind");
        if (!kind.matches("xlsx|csv")) {
            throw new NotFoundResponse();
        }
        Download download = Download.attachment(context, "rows", kind);
        try (Connection connection = database.connect(FOR_A_FILE);
                Statement statement = connection.createStatement()) {
            statement.setFetchSize(FETCHED);
            BackgroundWorker watch = QueryWatch.start(connection, new ClientConnection(context));
            try (watch;
                    ResultSet rows = statement.executeQuery(question(context))) {
                download.send(out -> write(rows, kind, out));
            }
        } catch (SQLException e) {
            String reason = UntrustedText.message(String.valueOf(e.getMessage()));
            if (download.isStarted()) {
                LOG.warn("a download of rows was aborted: {}", reason);
            } else {
                boolean isAway = String.valueOf(e.getSQLState()).startsWith(CONNECTION_FAILURE);
                context.status(isAway ? HttpStatus.SERVICE_UNAVAILABLE : HttpStatus.BAD_REQUEST);
                show(context, Pages.texts(context).get("tables.not-saved", reason));
            }
        }
    }

    private static void write(ResultSet rows, String kind, OutputStream out) throws IOException, SQLException {
        if (kind.equals("xlsx")) {
            RowsWorkbook workbook = new RowsWorkbook(out, "en", false);
            workbook.result("Rows", RowsText.names(rows), rows);
            workbook.close(); // not after a failure: it would make a valid workbook of some rows
        } else {
            try (Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8)) {
                RowsText.spreadsheetCsv(RowsText.names(rows), rows, text);
            }
        }
    }
}
