package io.landfall.rows.sql;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.rows.sql.recording.Terms;
import io.landfall.totals.figure.DatasetRows;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The rows of one file in DuckDB, for figures. */
final class RunRows implements DatasetRows {
    private static final String FILE = "run";

    private final SqlEngine engine;
    private final TotalRules rules;
    private final File file;
    private final String table;
    private final Map<String, String> types;

    /** Carries the failure of a query through {@link DatasetRows#select}. */
    static final class QueryException extends RuntimeException {
        final SQLException failure;

        QueryException(SQLException failure) {
            super(failure);
            this.failure = failure;
        }
    }

    /** Takes a relation with {@code _row}. */
    RunRows(SqlEngine engine, FileRef run, Map<String, String> given, DatasetContract contract, String rows)
            throws SQLException {
        this.engine = engine;
        this.rules = TotalRules.of(contract);
        Map<String, String> parameters = new HashMap<>(given);
        String sender = contract.senders().nameOf(Objects.requireNonNullElse(parameters.remove(Senders.PARAMETER), ""));
        this.file = new File(run.key(), run.name(), sender, Instant.EPOCH, parameters);
        this.table = "(SELECT *, '" + FILE + "' AS _file FROM " + rows + ") AS stored";
        this.types = engine.columns("SELECT * FROM " + table);
    }

    @Override
    public TotalRules rules() {
        return rules;
    }

    @Override
    public Map<String, File> files() {
        return Map.of(FILE, file);
    }

    @Override
    public boolean areChosen() {
        return true;
    }

    @Override
    public Optional<Message> lack() {
        return Optional.empty();
    }

    @Override
    public String table() {
        return table;
    }

    /** An instant stays in UTC: one file is not divided into days, so only the order matters. */
    @Override
    public Optional<String> time() {
        return ReportPlan.timeOf(rules.contract())
                .filter(column -> types.getOrDefault(column, "").matches("DATE|TIMESTAMP.*"))
                .map(column -> "make_timestamp(" + micros(Terms.name(column)) + ")");
    }

    @Override
    public String micros(String time) {
        return "epoch_us(" + time + ")";
    }

    @Override
    public String text(String column) {
        return cast(column, "VARCHAR");
    }

    @Override
    public String literal(String hex) {
        return "decode(unhex('" + hex + "'))";
    }

    /** With all 38 digits, since DuckDB does not widen the product of shorter decimals. */
    @Override
    public String exact(String column) {
        String type = types.getOrDefault(column, "");
        if (type.startsWith("DECIMAL")) {
            return cast(column, type.replaceFirst("\\d+", "38"));
        }
        return cast(column, type.contains("INT") ? "DECIMAL(38, 0)" : "DECIMAL(38, 12)");
    }

    @Override
    public String floating(String column) {
        return "CASE WHEN isfinite(%1$s) THEN %1$s END".formatted(cast(column, doubleType()));
    }

    private String cast(String column, String type) {
        return "TRY_CAST(" + (types.containsKey(column) ? Terms.name(column) : "NULL") + " AS " + type + ")";
    }

    @Override
    public String doubleType() {
        return "DOUBLE";
    }

    @Override
    public List<List<String>> select(String sql) {
        try {
            return engine.texts(sql);
        } catch (SQLException e) {
            throw new QueryException(e);
        }
    }
}
