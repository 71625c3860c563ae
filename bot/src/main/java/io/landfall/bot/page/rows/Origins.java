package io.landfall.bot.page.rows;

import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.selection.SelectionException;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.sender.Senders;
import io.landfall.totals.jdbc.Queries;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files and senders of a dataset's rows in PostgreSQL.
 *
 * @param stored the senders as they were published, perhaps under former names
 */
record Origins(Queries queries, DatasetContract contract, List<String> stored) {
    /** Gives the tables {@code f}, {@code v} and {@code p}. */
    static final String TABLES = "landfall.files f LEFT JOIN landfall._versions v ON v._file = f._file"
            + " LEFT JOIN landfall.parameters p ON p._file = f._file AND p.name = '" + Senders.PARAMETER + "'";

    static final String KEY = "f.file_id || '-g' || f.generation";

    private static final String SENDER = "coalesce(p.value, '')";
    private static final String OF_DATASET = " FROM " + TABLES + " WHERE f.dataset = ? AND f.status = 'sealed'";

    /** The index is read once for each file of a list. */
    private static final int MAX_FILES_BY_INDEX = 50;

    static Origins read(Queries queries, DatasetContract contract) throws SQLException {
        return new Origins(
                queries,
                contract,
                queries.rows("SELECT DISTINCT " + SENDER + OF_DATASET, row -> row.getString(1), contract.dataset()));
    }

    /** The term for today's name of a file's sender. */
    String sender() {
        return Conditions.reworded("p.value", stored, contract.senders()::nameOf, "p.value");
    }

    /** Today's names. */
    List<String> senders() {
        return Stream.concat(
                        contract.senders().names().stream(),
                        stored.stream().map(contract.senders()::nameOf).sorted())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Selects the rows of the files of a selection that meet a further condition on {@link #TABLES}. */
    String condition(RowSelection selection, String further) throws SQLException {
        String condition = further + chosen(selection);
        if (condition.equals("true")) {
            return condition;
        }
        List<String> files = queries.rows(
                "SELECT f._file" + OF_DATASET + " AND " + condition, row -> row.getString(1), contract.dataset());
        return (files.size() > MAX_FILES_BY_INDEX ? "_file + 0" : "_file") + " = ANY ('{" + String.join(",", files)
                + "}')";
    }

    /** The name of the selected version, if its rows are there. */
    Optional<String> name(String version) throws SQLException {
        return queries
                .rows("SELECT f.name" + OF_DATASET + isVersion(version), row -> row.getString(1), contract.dataset())
                .stream()
                .findFirst();
    }

    private String chosen(RowSelection selection) {
        return selection.get(RowSelection.Key.SENDER).map(this::isOf).orElse("")
                + selection
                        .get(RowSelection.Key.VERSION)
                        .map(Origins::isVersion)
                        .orElse("");
    }

    private static String isVersion(String version) {
        return " AND " + Conditions.literal(version) + " IN (v.version, " + KEY + ")";
    }

    private String isOf(String sender) {
        String name = contract.senders().nameOf(sender);
        if (!name.isEmpty() && !senders().contains(name)) {
            throw new SelectionException("grid.wrong.sender", sender);
        }
        return " AND "
                + Conditions.oneOf(
                        SENDER,
                        stored.stream()
                                .filter(one -> contract.senders().nameOf(one).equals(name))
                                .toList());
    }
}
