package io.landfall.rows.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.rows.sql.recording.Terms;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Finds the calls of the macro {@code despike} in the SQL of a contract. A macro can't record what it changes, so the SELECT around
 * each call is repeated with the call's argument and result as further columns.
 */
final class DespikeCalls {
    private static final String MACRO = "despike";

    private final SqlEngine engine;
    private final List<Call> calls = new ArrayList<>();

    DespikeCalls(SqlEngine engine) {
        this.engine = engine;
    }

    /**
     * A call.
     *
     * @param column the first one in its first argument
     * @param query has the row as {@code _at}, and the values as {@code _old} and {@code _new}
     */
    record Call(String column, String query) {}

    static boolean mayBeIn(String text) {
        return text.toLowerCase(Locale.ROOT).contains(MACRO);
    }

    /** The calls in a text whose views the engine has made. */
    List<Call> in(String text) throws SQLException, SqlMistakeException {
        for (SqlScript.Statement statement : new SqlScript(text).statements()) {
            if (mayBeIn(statement.query())) {
                find(engine.tree(statement.query()), List.of());
            }
        }
        return calls.stream().distinct().toList();
    }

    /** Searches a part of the parser's tree that stands in these queries, the outermost first. */
    private void find(JsonNode node, List<JsonNode> queries) throws SQLException {
        List<JsonNode> around = new ArrayList<>(queries);
        if (node.has("cte_map")) {
            around.add(node);
        }
        if (node.path("function_name").asText().equalsIgnoreCase(MACRO)
                && !node.path("arguments").isEmpty()) {
            calls.add(call(node, around));
        }
        for (JsonNode child : node) {
            find(child, around);
        }
    }

    /** The argument with the readings: the first, the one named {@code x}, or the column in {@code x.despike(…)}. */
    private JsonNode reading(JsonNode call) throws SQLException {
        String chained = call.path("schema").asText();
        if (!chained.isEmpty()) {
            return engine.tree("SELECT " + Terms.name(chained)).at("/statements/0/node/select_list/0");
        }
        for (JsonNode argument : call.path("arguments")) {
            if (argument.path("name").asText().equalsIgnoreCase("x")) {
                return argument.path("expression");
            }
        }
        return call.at("/arguments/0/expression");
    }

    private Call call(JsonNode call, List<JsonNode> queries) throws SQLException {
        JsonNode tree = engine.tree("SELECT _row AS _at");
        ObjectNode statement = (ObjectNode) tree.at("/statements/0");
        JsonNode argument = reading(call);
        ObjectNode select = queries.get(queries.size() - 1).deepCopy();
        select.withArrayProperty("select_list")
                .add(statement.at("/node/select_list/0"))
                .add(argument.<ObjectNode>deepCopy().put("alias", "_old"))
                .add(call.<ObjectNode>deepCopy().put("alias", "_new"));
        ArrayNode named = select.putObject("cte_map").putArray("map");
        queries.forEach(query -> query.at("/cte_map/map").forEach(named::add));
        statement.set("node", select);
        JsonNode names = argument.findPath("column_names");
        try (PreparedStatement writer = engine.prepare("SELECT json_deserialize_sql(?::JSON)")) {
            writer.setString(1, tree.toString());
            try (ResultSet text = writer.executeQuery()) {
                text.next();
                return new Call(names.path(names.size() - 1).asText(MACRO), text.getString(1));
            }
        }
    }
}
