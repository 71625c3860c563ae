package io.landfall.publish.folder;

import io.landfall.contract.current.KeyRule;
import io.landfall.contract.dataset.PublishRules.Kept;
import io.landfall.contract.dataset.PublishRules.SameKey;
import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.targets.LocalParts;
import io.landfall.publish.targets.Queries;
import java.io.IOException;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The rows that monthly files leave out because another row with the same key is current, as a table in DuckDB. */
final class ReplacedRows {
    private final LocalParts parts;
    private final SameKey rule;

    private ReplacedRows(LocalParts parts, SameKey rule) {
        this.parts = parts;
        this.rule = rule;
    }

    /**
     * Compares the keys of some files. The result is valid until the next call; it is empty if no file has the key.
     *
     * @param files sorted by {@link io.landfall.contract.current.FileOrder}
     * @param dateColumn gives the month of a row
     */
    static Optional<ReplacedRows> find(LocalParts parts, SameKey rule, List<RowsFile.Source> files, String dateColumn)
            throws IOException, InterruptedException, SQLException {
        List<Part> stored = files.stream().flatMap(file -> file.good().stream()).toList();
        if (stored.isEmpty()) {
            return Optional.empty();
        }
        String rows = parts.rows(stored);
        try (Statement statement = parts.duckdb().createStatement()) {
            Map<String, String> columns = parts.columns(rows);
            if (!columns.keySet().containsAll(rule.columns())) {
                return Optional.empty();
            }
            String key = rule.columns().stream().map(Queries::quoted).collect(Collectors.joining(", "));
            String marked = new KeyRule(rule)
                    .mark(rows, files.stream().map(RowsFile.Source::key).toList());
            statement.execute("CREATE OR REPLACE TABLE replaced AS SELECT _file_id, _generation, _row, "
                    + RowsFile.month(columns, dateColumn) + " AS _month, concat_ws(', ', " + key + ") AS _key FROM ("
                    + marked + ") WHERE NOT _is_current");
            return Optional.of(new ReplacedRows(parts, rule));
        } finally {
            parts.forget();
        }
    }

    /** For each month that has replaced rows, a text that changes when they do. */
    Map<String, String> checksums() throws IOException, SQLException {
        Map<String, String> checksums = new HashMap<>();
        try (PreparedStatement select = parts.duckdb()
                        .prepareStatement(
                                "SELECT _month, bit_xor(md5_number(concat_ws('/', _file_id, _generation, _row)))::VARCHAR"
                                        + " FROM replaced GROUP BY _month");
                ResultSet months = select.executeQuery()) {
            while (months.next()) {
                checksums.put(months.getString(1), months.getString(2));
            }
        }
        return checksums;
    }

    /** A table of stored rows without the replaced ones. */
    String removeFrom(String rows) {
        return "(SELECT * FROM " + rows + " ANTI JOIN replaced USING (_file_id, _generation, _row))";
    }

    /** The replaced rows of a month as a table of rejected rows, if there are any and the contract rejects them. */
    Optional<String> rejected(String month) throws IOException, SQLException {
        if (rule.kept() != Kept.REJECT || !checksums().containsKey(month)) {
            return Optional.empty();
        }
        return Optional.of("(SELECT _file_id, _generation, _row, NULL::BIGINT AS line, '"
                + String.join(", ", rule.columns()) + "' AS \"column\", _key AS value, '" + KeyRule.REASON
                + "' AS reason, '" + Json.mapper().writeValueAsString(KeyRule.CODED_REASON)
                + "' AS coded, NULL::VARCHAR AS raw FROM replaced WHERE _month = '" + month + "')");
    }
}
