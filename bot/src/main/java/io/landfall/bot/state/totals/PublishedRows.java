package io.landfall.bot.state.totals;

import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.state.database.Transaction;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.form.saved.ReportPlan;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.Senders;
import io.landfall.totals.figure.DatasetRows;
import io.landfall.totals.jdbc.Queries;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A dataset in PostgreSQL, for figures. */
record PublishedRows(
        PublishedTable published, String table, Map<String, File> files, boolean areChosen, boolean lacksFiles)
        implements DatasetRows {
    private static final String NO_TABLE = "(SELECT 0 AS _file, 0 AS _row WHERE false) AS nothing";

    static PublishedRows of(Queries queries, DatasetContract contract, Optional<FileRef> file) {
        try {
            PublishedTable table = PublishedTable.find(queries, contract)
                    .orElseGet(() -> new PublishedTable(queries, TotalRules.of(contract), NO_TABLE, List.of()));
            String chosen =
                    PublishedFiles.read(queries, contract.dataset(), file).condition();
            String query = """
                    SELECT _file, file_id || '-g' || generation, f.name, sealed_at,
                           array_remove(array_agg(p.name), NULL), array_remove(array_agg(p.value), NULL)
                    FROM landfall.files f LEFT JOIN landfall.parameters p USING (_file)
                    WHERE dataset = ? AND status = 'sealed' AND %s GROUP BY 1, 2, 3, 4""".formatted(chosen);
            Map<String, File> files =
                    queries
                            .rows(query, row -> Map.entry(row.getString(1), file(row, contract)), contract.dataset())
                            .stream()
                            .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            return new PublishedRows(
                    table,
                    "(SELECT * FROM " + table.name() + " WHERE " + chosen + ") AS stored",
                    files,
                    file.isPresent(),
                    false);
        } catch (SQLException e) {
            throw new DatabaseException("the files of " + contract.dataset() + " can't be read: " + e.getMessage(), e);
        }
    }

    /** Of another dataset. The remarks of a page name only its own missing files, so this one must have all. */
    static PublishedRows whole(Queries queries, DatasetContract contract) {
        PublishedRows rows = of(queries, contract, Optional.empty());
        boolean expiresEarly = contract.arrival().publish().last().isPresent();
        String sql =
                "SELECT 1 FROM landfall.files WHERE dataset = '%s' AND (status = 'unpublished' OR (status = 'expired' AND %s)) LIMIT 1"
                        .formatted(contract.dataset(), expiresEarly);
        boolean lacksFiles = !rows.select(sql).isEmpty();
        return new PublishedRows(rows.published, rows.table, rows.files, false, lacksFiles);
    }

    private static File file(ResultSet row, DatasetContract contract) throws SQLException {
        String[] names = (String[]) row.getArray(5).getArray();
        String[] values = (String[]) row.getArray(6).getArray();
        Map<String, String> parameters = new HashMap<>();
        IntStream.range(0, names.length).forEach(i -> parameters.put(names[i], values[i]));
        String sender = contract.senders().nameOf(Objects.requireNonNullElse(parameters.remove(Senders.PARAMETER), ""));
        return new File(
                row.getString(2),
                row.getString(3),
                sender,
                Transaction.instant(row, "sealed_at").orElseThrow(),
                parameters);
    }

    @Override
    public TotalRules rules() {
        return published.rules();
    }

    @Override
    public Optional<Message> lack() {
        PublishRules publish = rules().contract().arrival().publish();
        return publish.database() && publish.every() == 1 && !lacksFiles
                ? Optional.empty()
                : Optional.of(Message.of("figure.not-published")
                        .with("dataset", rules().contract().title()));
    }

    @Override
    public Optional<String> time() {
        return published
                .time(ReportPlan.timeOf(rules().contract()))
                .or(() -> Recording.since1970(rules().contract())
                        .map(time -> "(to_timestamp(%s * %s / %s) AT TIME ZONE 'UTC')"
                                .formatted(
                                        floating(time.column()),
                                        time.unit().factor(),
                                        time.unit().divisor())));
    }

    @Override
    public String micros(String time) {
        return RowTotals.micros(time);
    }

    @Override
    public String clock(String column) {
        return published
                .values(
                        column,
                        field -> field.hasMonths() || field.kind() == Field.Kind.TIME,
                        field -> "CASE WHEN %s IS NOT NULL THEN %s END"
                                .formatted(field.coordinate(), micros(field.term())))
                .orElse("NULL::int8");
    }

    @Override
    public String text(String column) {
        return published
                .values(column, any -> true, field -> field.term() + "::text")
                .orElse("NULL::text");
    }

    @Override
    public String literal(String hex) {
        return "convert_from(decode('" + hex + "', 'hex'), 'UTF8')";
    }

    @Override
    public String exact(String column) {
        return published.number(column).orElse("NULL::numeric");
    }

    @Override
    public String floating(String column) {
        return published
                .values(column, field -> field.kind() == Field.Kind.NUMBER, Field::coordinate)
                .orElse("NULL::float8");
    }

    @Override
    public String doubleType() {
        return "float8";
    }

    @Override
    public List<List<String>> select(String sql) {
        try {
            return published.queries().rows(sql, Queries::allTexts);
        } catch (SQLException e) {
            throw new DatabaseException(
                    "the figures of " + rules().contract().dataset() + " can't be read: " + e.getMessage(), e);
        }
    }
}
