package io.landfall.bot.page.rows;

import io.landfall.bot.page.picture.ShownRows;
import io.landfall.bot.state.selection.RowFilter;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.state.selection.SelectionException;
import io.landfall.bot.state.totals.Field;
import io.landfall.bot.state.totals.PublishedFiles;
import io.landfall.bot.state.totals.PublishedTable;
import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.totals.jdbc.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The SQL for the rows of a selection. Its methods throw a {@link SelectionException} if the selection does not fit the table. */
record SelectedRows(RowScope scope, List<GridColumn> columns, PublishedFiles files) {
    private static final String NO_TABLE = "(SELECT 0 AS _file, 0::bigint AS _row WHERE false) AS nothing";

    /** All further queries of the connection see the same rows. */
    static SelectedRows open(Connection connection, DatasetContract contract, RowSelection selection, Texts texts)
            throws SQLException {
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        Queries queries = new Queries(connection);
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET jit = off"); // compiling a search in many columns takes longer than the search
        }
        PublishedFiles files = PublishedFiles.read(queries, contract.dataset(), Optional.empty());
        ShownRows rows = ShownRows.find(queries, contract, files).orElseGet(() -> none(queries, contract, files));
        RowScope scope = new RowScope(rows.table(), selection, Origins.read(queries, contract));
        if (!rows.table().name().equals(NO_TABLE)) {
            scope.check();
        }
        return new SelectedRows(
                scope,
                selection.shows(RowSelection.REJECTED)
                        ? GridColumn.ofRejects(queries, contract, texts)
                        : GridColumn.of(rows),
                files);
    }

    private static ShownRows none(Queries queries, DatasetContract contract, PublishedFiles files) {
        List<Field> fields = contract.columns().stream()
                .map(column ->
                        new Field(column.name(), PublishedTable.title(column), Field.Kind.TEXT, "CAST(NULL AS text)"))
                .toList();
        return new ShownRows(new PublishedTable(queries, TotalRules.of(contract), NO_TABLE, fields), files, fields);
    }

    RowSelection selection() {
        return scope.selection();
    }

    Queries queries() {
        return scope.table().queries();
    }

    DatasetContract contract() {
        return scope.table().rules().contract();
    }

    boolean areRejected() {
        return selection().shows(RowSelection.REJECTED);
    }

    GridColumn column(String name) {
        return columns.stream()
                .filter(column -> column.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new SelectionException("grid.wrong.column", name));
    }

    String table() {
        return areRejected() ? "landfall.rejects" : scope.table().name();
    }

    String condition() throws SQLException {
        List<String> all = new ArrayList<>();
        for (RowFilter filter : selection().filters()) {
            checkTypes(filter);
            all.add(Conditions.filter(column(filter.column()), filter));
        }
        selection().get(RowSelection.Key.Q).ifPresent(words -> all.add(Conditions.search(columns, words)));
        all.add(areRejected() ? scope.ofRejects() : scope.ofTotal());
        return String.join(" AND ", all);
    }

    /** A comparison would miss the values that were stored when the column had another type. */
    private void checkTypes(RowFilter filter) throws SQLException {
        GridColumn column = column(filter.column());
        boolean compares = filter.operator().takesValue() && filter.operator() != RowFilter.Operator.HAS;
        if (!compares || column.shown() == column.field().kind()) {
            return;
        }
        String missed = "SELECT 1 FROM " + table() + " WHERE " + scope.condition() + " AND " + column.value()
                + " <> '' AND " + column.field().term() + " IS NULL LIMIT 1";
        if (!queries().rows(missed, row -> true).isEmpty()) {
            throw new SelectionException("grid.wrong.type", column.title());
        }
    }

    /**
     * The query for the rows in their order: a value for each column, then sender, name of the file and number of the row.
     *
     * @param further more terms, each after a comma, of {@link Origins#TABLES} and {@code r.faulty}
     * @param limit a clause, or empty for all rows
     */
    String query(Function<GridColumn, String> value, String further, String limit) throws SQLException {
        Optional<String> sort = selection().get(RowSelection.Key.SORT);
        String key = sort.isPresent() ? sortKey(column(sort.get().replaceFirst("^-", ""))) : "0";
        Optional<String> direction = sort.map(by -> by.startsWith("-") ? " DESC NULLS LAST, " : ", ");
        String rows = table() + " WHERE " + condition();
        if (!limit.isEmpty()) {
            // Terms beside the limit would be calculated for all rows, before they are sorted.
            rows = "(SELECT * FROM " + rows + " ORDER BY "
                    + direction.map(key::concat).orElse("") + "_file, _row " + limit + ") AS page";
        }
        StringBuilder inner = new StringBuilder();
        StringBuilder outer = new StringBuilder();
        for (int i = 0; i < columns.size(); i++) {
            inner.append(value.apply(columns.get(i))).append(" AS c").append(i).append(", ");
            outer.append('c').append(i).append(", ");
        }
        return "SELECT " + outer + scope.origins().sender() + ", f.name, n" + further
                + " FROM (SELECT " + inner + key + " AS k, _file AS of_file, _row AS n, "
                + (areRejected() ? "column_name" : "''") + " AS faulty FROM " + rows
                + ") AS r LEFT JOIN (" + Origins.TABLES + ") ON f._file = of_file ORDER BY "
                + direction.map("k"::concat).orElse("") + "of_file, n";
    }

    /** Texts are in the order of the alphabet, whatever their case and the locale of the database. */
    private String sortKey(GridColumn column) throws SQLException {
        String term = column.field().term();
        if (column.field().kind() != Field.Kind.TEXT) {
            return term;
        }
        return queries()
                        .rows("SELECT 1 FROM pg_collation WHERE collname = 'und-x-icu'", row -> true)
                        .isEmpty()
                ? "replace(lower(" + term + "), 'ё', 'е')"
                : "(" + term + ") COLLATE \"und-x-icu\"";
    }
}
