package io.landfall.rows.sql;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.internal.runtime.Resources;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.SqlAnswer.Mistake;
import io.landfall.rows.sql.SqlRequest.Others;
import io.landfall.totals.query.RowMasks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** What the SQL of a contract can use beside the rows of its file: parameters, macros, lists and other datasets. */
record SqlSources(Path folder, SqlRequest request, SqlEngine engine) {
    void create() throws SQLException, IOException, SqlMistakeException {
        parameters();
        engine.execute(Resources.text(SqlSources.class, "macros.sql"));
        for (Map.Entry<String, String> list : request.sql().lists().entrySet()) {
            list(list.getKey(), list.getValue());
        }
        for (Map.Entry<String, Others> others : request.others().entrySet()) {
            others(others.getKey(), others.getValue());
        }
    }

    private void parameters() throws SQLException {
        engine.execute("CREATE TABLE parameters (name VARCHAR, value VARCHAR)");
        try (PreparedStatement insert = engine.prepare("INSERT INTO parameters VALUES (?, ?)")) {
            for (Map.Entry<String, String> each : request.parameters().entrySet()) {
                insert.setString(1, each.getKey());
                insert.setString(2, each.getValue());
                insert.execute();
            }
        }
        // a constant, so that rules with limits from companions need no join
        engine.execute("SET VARIABLE parameters = (SELECT map(coalesce(list(name), []), coalesce(list(value), []))"
                + " FROM parameters)");
    }

    private void list(String name, String csv) throws SQLException, IOException, SqlMistakeException {
        // other engines may read the same list
        Path file = Files.createTempFile(folder.resolve(SqlProcess.IN), name + "-", ".csv");
        Files.writeString(file, csv);
        try {
            engine.execute("CREATE TABLE \"" + name + "\" AS SELECT * FROM read_csv(" + SqlEngine.literal(file)
                    + ", header=true)");
        } catch (SQLException e) {
            throw new SqlMistakeException(Mistake.general(
                    Message.of("sql.in-table").with("table", name).with("error", SqlEngine.message(e))));
        }
    }

    private void others(String dataset, Others others) throws SQLException, IOException {
        engine.execute("CREATE VIEW \"" + dataset.replace('-', '_')
                + "\" AS SELECT * EXCLUDE (_file_id, _generation, _row) FROM " + current(others)
                + withoutEnded(dataset, others));
    }

    /** A further condition, with an order, since a join keeps none. */
    private String withoutEnded(String dataset, Others others) throws SQLException, IOException {
        if (others.ended().isEmpty()) {
            return "";
        }
        StringBuilder masks = new StringBuilder();
        others.ended()
                .forEach((key, rows) ->
                        RowMasks.of(rows).forEach((word, mask) -> masks.append(key + "," + word + "," + mask + "\n")));
        Path file =
                Files.writeString(Files.createTempFile(folder.resolve(SqlProcess.IN), dataset + "-", ".csv"), masks);
        String table = "\"_ended " + dataset + '"';
        engine.execute("CREATE TABLE " + table + " AS SELECT * FROM read_csv(" + SqlEngine.literal(file)
                + ", header=false, columns={_key: 'TEXT', _word: 'BIGINT', _mask: 'BIGINT'})");
        return " AND NOT EXISTS (SELECT 1 FROM " + table
                + " WHERE _key = _file_id || '-g' || _generation AND _word = _row >> 6"
                + " AND (_mask >> (_row & 63)) & 1 = 1) ORDER BY _file_id, _generation, _row";
    }

    /** The current rows of another dataset, as they stand behind {@code FROM}. */
    private String current(Others others) throws SQLException {
        String parts = "read_parquet(" + paths(others.files()) + ", union_by_name=true)";
        Optional<SameKey> rule = others.sameKey();
        if (rule.isPresent()
                && engine.columns("SELECT * FROM " + parts)
                        .keySet()
                        .containsAll(rule.get().columns())) {
            String marked = new KeyRule(rule.get()).mark(parts, others.keys());
            return "(SELECT * EXCLUDE (_is_current) FROM (" + marked + ") WHERE _is_current)";
        }
        return others.keys().isEmpty()
                ? parts
                : parts + " WHERE _file_id || '-g' || _generation IN ('" + String.join("', '", others.keys()) + "')";
    }

    /** Files of the request as a list in SQL. */
    String paths(List<String> names) {
        return names.stream()
                .map(name -> SqlEngine.literal(folder.resolve(SqlProcess.IN).resolve(name)))
                .collect(Collectors.joining(", ", "[", "]"));
    }
}
