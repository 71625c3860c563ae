package io.landfall.bot.page.rows;

import io.landfall.bot.page.picture.ShownRows;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.text.Texts;
import io.landfall.contract.text.UntrustedText;
import io.landfall.publish.table.RowsText;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** One page of rows, as {@code rows.js} takes it. */
public record GridContent(List<Head> columns, List<Line> rows, boolean hasMore) {
    static final int PAGE_ROWS = 100;

    private static final int MAX_CELL_LENGTH = 300;

    /**
     * A header.
     *
     * @param name of the dataset's column; empty for others
     * @param href sorts by it; empty if that is not possible
     * @param sorted a value of {@code aria-sort}
     * @param spellings the page that merges its spellings, or empty
     */
    public record Head(String name, String title, String href, String sorted, String spellings) {}

    /**
     * A row.
     *
     * @param number its place in the selection
     * @param href its page
     * @param faulty the column for which it was rejected, or empty
     */
    public record Line(long number, List<String> cells, String href, String faulty) {}

    static GridContent read(SelectedRows rows, long skip, Texts texts) throws SQLException {
        boolean hasSenders = !rows.scope().origins().senders().isEmpty();
        List<Head> heads = new ArrayList<>(
                rows.columns().stream().map(column -> head(rows, column)).toList());
        Stream.of("grid.sender", "grid.file")
                .skip(hasSenders ? 0 : 1)
                .forEach(key -> heads.add(new Head("", texts.get(key), "", "none", "")));
        try (Statement statement = rows.queries().connection().createStatement()) {
            statement.execute(RowsText.FOR_PEOPLE);
        }
        String query = rows.query(
                GridColumn::written,
                ", coalesce(v.version, " + Origins.KEY + ") AS version, coalesce(faulty, '') AS faulty",
                "LIMIT " + (PAGE_ROWS + 1) + " OFFSET " + skip);
        List<Line> lines = rows.queries()
                .rows(
                        query,
                        row -> new Line(
                                skip + row.getRow(),
                                cells(row, rows.columns(), hasSenders, texts),
                                RowSelection.of(rows.contract().dataset())
                                        .address("/" + row.getString("version") + "/" + row.getLong("n")),
                                row.getString("faulty")));
        return new GridContent(heads, lines.stream().limit(PAGE_ROWS).toList(), lines.size() > PAGE_ROWS);
    }

    private static Head head(SelectedRows rows, GridColumn column) {
        String name = column.name();
        String sort = rows.selection().get(RowSelection.Key.SORT).orElse("");
        return new Head(
                rows.areRejected() ? "" : name,
                column.title(),
                rows.selection()
                        .with(RowSelection.Key.SORT, sort.equals(name) ? "-" + name : name)
                        .address(),
                Map.of(name, "ascending", "-" + name, "descending").getOrDefault(sort, "none"),
                rows.areRejected()
                        ? ""
                        : ShownRows.spellings(rows.contract(), name).orElse(""));
    }

    private static List<String> cells(ResultSet row, List<GridColumn> columns, boolean hasSenders, Texts texts)
            throws SQLException {
        List<String> cells = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            cells.add(columns.get(i).spelled(text(row, i + 1), texts));
        }
        if (hasSenders) {
            cells.add(text(row, columns.size() + 1));
        }
        cells.add(text(row, columns.size() + 2));
        return cells;
    }

    private static String text(ResultSet row, int column) throws SQLException {
        return UntrustedText.line(Objects.toString(row.getString(column), ""), MAX_CELL_LENGTH);
    }
}
