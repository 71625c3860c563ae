package io.landfall.bot.page.rows;

import io.landfall.bot.state.selection.RowFilter;
import io.landfall.bot.state.selection.RowSelection;
import io.landfall.bot.text.Texts;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the page of rows shows.
 *
 * @param chips what narrows the selection, apart from the search
 * @param skip how many rows are on earlier pages
 */
public record GridView(
        RowSelection selection,
        List<GridColumn> columns,
        List<String> senders,
        List<Chip> chips,
        GridContent content,
        long skip,
        Gaps gaps,
        String etag) {
    private static final int MAX_CHIP_LENGTH = 120;

    /** A condition in words, and the selection without it. */
    public record Chip(String text, RowSelection without) {
        /** Shortens the text. */
        public Chip {
            text = UntrustedText.line(text, MAX_CHIP_LENGTH);
        }
    }

    static GridView read(SelectedRows rows, long skip, Gaps gaps, String etag, Texts texts) throws SQLException {
        return new GridView(
                rows.selection(),
                rows.columns(),
                rows.scope().origins().senders(),
                chips(rows, texts),
                GridContent.read(rows, skip, texts),
                skip,
                gaps,
                etag);
    }

    private static List<Chip> chips(SelectedRows rows, Texts texts) throws SQLException {
        RowSelection selection = rows.selection();
        List<Chip> chips = new ArrayList<>();
        if (!selection.days().equals(Days.ALL)) {
            String days = Stream.of(RowSelection.Key.FROM, RowSelection.Key.TO)
                    .map(end -> selection.get(end).map(texts::value).orElse("…"))
                    .collect(Collectors.joining(" – "));
            chips.add(new Chip(
                    rows.scope().isDated() ? days : texts.get("grid.by-arrival", days),
                    selection.without(RowSelection.Key.FROM, RowSelection.Key.TO)));
        }
        if (selection.shows(RowSelection.UNDATED)) {
            chips.add(new Chip(texts.get("overview.undated"), selection.without(RowSelection.Key.SHOW)));
        }
        selection
                .get(RowSelection.Key.SENDER)
                .map(sender -> sender.isEmpty()
                        ? texts.get("overview.no-sender")
                        : rows.contract().senders().nameOf(sender))
                .ifPresent(name -> chips.add(new Chip(name, selection.without(RowSelection.Key.SENDER))));
        Optional<String> version = selection.get(RowSelection.Key.VERSION);
        if (version.isPresent()) {
            chips.add(new Chip(
                    rows.scope().origins().name(version.get()).orElse(texts.get("grid.no-version")),
                    selection.without(RowSelection.Key.VERSION)));
        }
        selection
                .get(RowSelection.Key.UNIT)
                .map(unit -> unit.isBlank() ? texts.said(Message.of("totals.no-unit")) : unit)
                .ifPresent(unit ->
                        chips.add(new Chip(unit, selection.without(RowSelection.Key.UNIT, RowSelection.Key.TOTAL))));
        if (rows.scope().takesOneTime()) {
            chips.add(new Chip(
                    texts.get("grid.one-time"), selection.without(RowSelection.Key.UNIT, RowSelection.Key.TOTAL)));
        }
        for (RowFilter filter : selection.filters()) {
            GridColumn column = rows.column(filter.column());
            String text = column.title() + " "
                    + texts.get("grid.is." + filter.operator().word()) + " " + column.spelled(filter.value(), texts);
            chips.add(new Chip(text, selection.without(filter)));
        }
        return chips;
    }

    /** The rows that count or the rejected ones, of the same files and with the same search. */
    public String showing(boolean rejected) {
        return new RowSelection(selection.dataset(), selection.choices(), List.of())
                .without(RowSelection.Key.SORT, RowSelection.Key.TOTAL, RowSelection.Key.UNIT)
                .with(RowSelection.Key.SHOW, Optional.of(RowSelection.REJECTED).filter(any -> rejected))
                .address();
    }

    /** A later or an earlier page. */
    public String page(int step) {
        return selection.address("", "skip=" + Math.max(0, skip + (long) step * GridContent.PAGE_ROWS));
    }

    /** The page names the gaps beside this link. */
    public String download(String kind) {
        return gaps.isLasting() ? selection.address("." + kind, "partial=true") : selection.address("." + kind);
    }
}
