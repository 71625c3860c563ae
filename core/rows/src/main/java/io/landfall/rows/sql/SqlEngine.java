package io.landfall.rows.sql;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.contract.dataset.ContractSql.Place;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import io.landfall.rows.sql.SqlScript.Statement;
import io.landfall.rows.sql.formula.Database;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.totals.jdbc.Queries;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.duckdb.DuckDBConnection;
import org.jspecify.annotations.Nullable;

/** A DuckDB in memory that can reach nothing but the folders of one request. */
final class SqlEngine implements Database, AutoCloseable {
    /** Names that are functions without brackets. */
    private static final Set<String> CLOCKS =
            Set.of("current_date", "current_time", "current_timestamp", "localtime", "localtimestamp");

    private static final Pattern MISSING = Pattern.compile("Table with name (\\S+) does not exist!");

    /** The parser's trees may be deep. */
    private static final ObjectMapper TREES = new ObjectMapper(JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(Integer.MAX_VALUE)
                    .build())
            .build());

    private static final Set<String> CHANGING = new HashSet<>();

    private static @Nullable DuckDBConnection trusted;

    private final Connection connection;

    /** Where each view begins that was made from a text, and what all queries read. */
    private final Map<String, Mistake> places = new LinkedHashMap<>();

    private final Set<String> used = new HashSet<>();

    private SqlEngine(Connection connection) {
        this.connection = connection;
    }

    /** Connects to an engine that never gets the SQL of a contract. It stays, since starting one costs more than a small file. */
    static synchronized Connection trusted() throws SQLException {
        if (trusted == null) {
            trusted = DriverManager.getConnection("jdbc:duckdb:;threads=2;enable_external_file_cache=false")
                    .unwrap(DuckDBConnection.class);
        }
        return trusted.duplicate();
    }

    /**
     * Starts an engine.
     *
     * @param folder of the request
     * @param memory bytes that it may take
     */
    static SqlEngine start(Path folder, long memory) throws SQLException {
        SqlEngine engine = new SqlEngine(DriverManager.getConnection("jdbc:duckdb:"));
        for (String setting : List.of(
                "threads=1", // with more, sums would differ from run to run
                "memory_limit='" + memory + "B'",
                "temp_directory=" + literal(folder.resolve("spill")),
                "max_temp_directory_size='" + SqlProcess.FILES * memory + "B'",
                "TimeZone='UTC'",
                "errors_as_json=true",
                "explain_output='all'",
                "autoinstall_known_extensions=false",
                "autoload_known_extensions=false",
                "allow_community_extensions=false",
                "allow_persistent_secrets=false",
                "allowed_directories=[" + Terms.text(folder.resolve(SqlProcess.IN) + "/") + ","
                        + Terms.text(folder.resolve(SqlProcess.OUT) + "/") + "]",
                "enable_external_access=false",
                "lock_configuration=true")) {
            engine.execute("SET " + setting);
        }
        return engine;
    }

    /** A path in SQL. A temporary folder may be named after its user, such as O'Brien. */
    static String literal(Path path) {
        return Terms.text(path.toString());
    }

    /** A statement of ours. */
    PreparedStatement prepare(String sql) throws SQLException {
        return connection.prepareStatement(sql);
    }

    /** Makes the views and macros of a text; returns the names of the views. */
    List<String> create(String text) throws SQLException, SqlMistakeException {
        SqlScript script = new SqlScript(text);
        List<String> views = new ArrayList<>();
        for (Statement statement : script.statements()) {
            parse(
                    statement.query(),
                    (place, message) ->
                            script.mistake(statement.inText(SqlScript.place(statement.query(), place)), message));
            try {
                execute(statement.sql());
            } catch (SQLException e) {
                JsonNode error = json(String.valueOf(e.getMessage()));
                int place =
                        SqlScript.place(statement.sql(), error.path("position").asInt());
                throw new SqlMistakeException(script.mistake(statement.start() + place, message(e)));
            }
            if (statement.isView()) {
                String name = statement.name().replace("\"", "").toLowerCase(Locale.ROOT);
                views.add(name);
                places.put(name, script.mistake(statement.start(), Message.text(name)));
            }
        }
        return views;
    }

    /** Says where in a query a mistake is. */
    private interface Locator {
        Mistake at(int bytes, Message message);
    }

    /** Refuses a query of the contract itself that is none. */
    void parse(String query, Place place) throws SQLException, SqlMistakeException {
        parse(query, (any, message) -> new Mistake(place.path(), place.line(), place.column(), message));
    }

    /**
     * The engine carries out some statements as soon as it prepares them, so it must first say that it is one query. Nor may
     * it give something else each time, since a file that is processed again must give the same.
     */
    private void parse(String query, Locator locator) throws SQLException, SqlMistakeException {
        JsonNode tree = tree(query);
        if (tree.path("error").asBoolean()) {
            throw new SqlMistakeException(locator.at(
                    tree.path("position").asInt(),
                    Message.text(tree.path("error_message").asText())));
        }
        if (tree.path("statements").size() != 1) {
            throw new SqlMistakeException(locator.at(0, Message.of("sql.one-query")));
        }
        tree.findValuesAsText("table_name").forEach(table -> used.add(table.toLowerCase(Locale.ROOT)));
        for (JsonNode call : tree.findParents("function_name")) {
            refuseChance(call, call.path("function_name").asText(), changing(), locator);
        }
        for (JsonNode column : tree.findParents("column_names")) {
            if (column.path("column_names").size() == 1) {
                refuseChance(column, column.path("column_names").path(0).asText(), CLOCKS, locator);
            }
        }
    }

    private static void refuseChance(JsonNode term, String name, Set<String> refused, Locator locator)
            throws SqlMistakeException {
        if (refused.contains(name.toLowerCase(Locale.ROOT))) {
            throw new SqlMistakeException(locator.at(
                    term.path("query_location").asInt(),
                    Message.of("sql.not-repeatable").with("name", name)));
        }
    }

    /** What the engine's parser makes of a query. */
    JsonNode tree(String query) throws SQLException {
        try {
            return TREES.readTree(new Queries(connection)
                    .texts("SELECT json_serialize_sql(?::VARCHAR)", query)
                    .get(0));
        } catch (IOException e) {
            throw new SQLException("its tree can't be read", e);
        }
    }

    /**
     * Functions whose value does not only come from their arguments, for any type. The engine also marks the overloads for instants,
     * such as that of {@code +}, but these depend only on the time zone, which is fixed. The two local clocks stay allowed,
     * since released contracts may call them.
     */
    private static synchronized Set<String> changing() throws SQLException {
        if (CHANGING.isEmpty()) {
            try (Connection engine = trusted()) {
                CHANGING.addAll(new Queries(engine)
                        .texts(
                                "SELECT function_name FROM duckdb_functions() WHERE function_name NOT IN ('error', 'getvariable')"
                                        + " AND function_name NOT IN ('current_localtime', 'current_localtimestamp')"
                                        + " GROUP BY function_name HAVING bool_and(stability <> 'CONSISTENT')"));
            }
        }
        return CHANGING;
    }

    /**
     * Refuses a view that nothing uses: its name is probably misspelt.
     *
     * @param meant names of views that mean something by themselves
     */
    void refuseUnused(Set<String> meant) throws SqlMistakeException {
        for (Map.Entry<String, Mistake> view : places.entrySet()) {
            if (!used.contains(view.getKey()) && !meant.contains(view.getKey())) {
                Mistake place = view.getValue();
                Message why = Message.of("sql.unused-view")
                        .with("view", view.getKey())
                        .with("hint", Phrases.didYouMean(view.getKey(), meant));
                throw new SqlMistakeException(new Mistake(place.path(), place.line(), place.column(), why));
            }
        }
    }

    /** The kinds of steps that a query takes, before they are made faster. */
    Set<String> steps(String query) throws SQLException {
        try (PreparedStatement explain = connection.prepareStatement("EXPLAIN (FORMAT json) " + query);
                ResultSet plans = explain.executeQuery()) {
            plans.next();
            return new HashSet<>(TREES.readTree(plans.getString(2)).findValuesAsText("name"));
        } catch (IOException e) {
            throw new SQLException("its plan can't be read", e);
        }
    }

    /**
     * Names of the columns that a query takes from a table as they are. There are none unless it gives each row of the table
     * once, in its place.
     */
    Set<String> unchanged(String query, String table) throws SQLException {
        try (PreparedStatement explain =
                connection.prepareStatement("SELECT json_serialize_plan(?::VARCHAR, optimize := false)")) {
            explain.setString(1, query);
            try (ResultSet plans = explain.executeQuery()) {
                plans.next();
                JsonNode plan = TREES.readTree(plans.getString(1)).path("plans").path(0);
                Set<String> unchanged = new HashSet<>();
                for (JsonNode column : plan.path("expressions")) {
                    String name = column.path("alias").asText();
                    if (name.equals(source(plan, column, table))) {
                        unchanged.add(name);
                    }
                }
                return unchanged;
            }
        } catch (IOException e) {
            throw new SQLException("its plan can't be read", e);
        }
    }

    /** Name of the column of the table that a column of a step is; empty if it is none. */
    private static String source(JsonNode step, JsonNode column, String table) {
        JsonNode from = step.path("children").path(0);
        if (!step.path("type").asText().equals("LOGICAL_PROJECTION")
                || !column.path("type").asText().equals("BOUND_REF")) {
            return "";
        }
        int index = column.path("index").asInt();
        if (from.path("type").asText().equals("LOGICAL_GET")) {
            int read = from.path("column_indexes").path(index).path("index").asInt(-1);
            boolean isTable = from.path("function_data").path("table").asText().equals(table);
            return isTable ? from.path("names").path(read).asText() : "";
        }
        return source(from, from.path("expressions").path(index), table);
    }

    @Override
    public List<List<String>> texts(String query) throws SQLException {
        return new Queries(connection).rows(query, result -> {
            List<String> row = new ArrayList<>();
            for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                row.add(text(result, i));
            }
            return row;
        });
    }

    @Override
    public Message reason(SQLException failure) {
        return message(failure);
    }

    @Override
    public Map<String, String> columns(String view) throws SQLException {
        Map<String, String> columns = new LinkedHashMap<>();
        try (PreparedStatement describe = connection.prepareStatement("DESCRIBE " + view);
                ResultSet result = describe.executeQuery()) {
            while (result.next()) {
                columns.put(result.getString(1), result.getString(2));
            }
        }
        return columns;
    }

    /** The first number that a query gives. */
    long number(String sql) throws SQLException {
        return new Queries(connection).number(sql);
    }

    @Override
    public void execute(String sql) throws SQLException {
        try (java.sql.Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** A text of a result, short enough for a message. */
    static String text(ResultSet row, int column) throws SQLException {
        String text = row.getString(column);
        return text == null ? "" : UntrustedText.message(text);
    }

    /** What the engine says, without its JSON. */
    static Message message(SQLException e) {
        JsonNode error = json(String.valueOf(e.getMessage()));
        String message = error.path("exception_message")
                .asText(String.valueOf(e.getMessage()))
                .replaceAll("\\s*\\n\\s*", "; ");
        Matcher missing = MISSING.matcher(message);
        return missing.lookingAt()
                ? Message.of("sql.unknown-table").with("name", missing.group(1))
                : Message.text(message);
    }

    private static JsonNode json(String text) {
        try {
            return Json.mapper().readTree(text.substring(Math.max(0, text.indexOf("{\"exception_type\""))));
        } catch (IOException e) {
            return Json.mapper().createObjectNode();
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
