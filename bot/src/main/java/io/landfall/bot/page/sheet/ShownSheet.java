package io.landfall.bot.page.sheet;

import io.landfall.bot.text.Texts;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.internal.runtime.UrlText;
import io.landfall.contract.internal.sheet.Pointing;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A view in the form that its templates and grids need.
 *
 * @param from the first line that was asked for
 */
public record ShownSheet(SheetSource source, SheetView view, long from) {
    static final int LINES = 200;

    private static final int FIRST_SUMS = 6;
    private static final Predicate<Message> IS_CHANGE = note -> note.code().equals("mark.changes");
    private static final List<String> DELIMITERS =
            List.of(",", ";", "\t", "|", "^", "~", ":", "#", "!", "=", "spaces", "aligned", "ruled");
    private static final List<String> CHARSETS = List.of(
            "UTF-8",
            "UTF-16LE",
            "UTF-16BE",
            "windows-1251",
            "KOI8-R",
            "IBM866",
            "windows-1252",
            "windows-1250",
            "ISO-8859-2",
            "windows-1257",
            "windows-1254",
            "windows-1253");

    /** Of a large text, the line that was asked for may be omitted. */
    public ShownSheet {
        if (view.window().partial() && from > 1 && !view.window().lines().isEmpty()) {
            from = view.window().lines().get(0).number();
        }
    }

    /** What {@code grid.js} shows. */
    record Content(List<GridColumn> columns, List<GridRow> rows) {}

    record GridColumn(String title, String note, String kind) {}

    record GridRow(long number, List<String> cells, String note, String kind, int indent, boolean bold) {}

    /** The grid of the file's lines, in JSON. */
    public String lines(Texts texts) {
        boolean isRead = view.window().columns().stream().anyMatch(header -> !header.isEmpty());
        List<GridColumn> columns = IntStream.range(0, view.window().columns().size())
                .mapToObj(index -> isRead && view.window().columns().get(index).isEmpty()
                        ? new GridColumn("", hasValues(index) ? texts.get("sheet.unread") : "", "unread")
                        : new GridColumn("", "", ""))
                .toList();
        List<GridRow> rows = view.window().lines().stream()
                .map(line -> new GridRow(
                        line.number(),
                        cells(line, texts),
                        texts.get("sheet.role." + line.role()),
                        line.role().name(),
                        line.indent(),
                        line.bold()))
                .toList();
        return Json.text(new Content(columns, rows));
    }

    /** The cells of a line as the reader's spreadsheet shows them. */
    public static List<String> cells(SheetView.Line line, Texts texts) {
        List<String> cells = new ArrayList<>(line.cells());
        for (int at = 0; at < line.styles().size(); at++) {
            if (line.styles().get(at) != SheetView.Style.TEXT) {
                cells.set(at, texts.cell(cells.get(at), line.styles().get(at) == SheetView.Style.PERCENT));
            }
        }
        return cells;
    }

    private boolean hasValues(int column) {
        return view.window().lines().stream()
                .anyMatch(line -> line.role() == SheetView.Role.DATA
                        && column < line.cells().size()
                        && !line.cells().get(column).isBlank());
    }

    /** The grid of the resulting rows, in JSON. */
    public String rows(Texts texts) {
        List<SheetView.ResultColumn> columns = columns();
        List<GridRow> rows = new ArrayList<>();
        for (List<String> row : view.result().map(SheetView.Result::rows).orElse(List.of())) {
            List<String> cells = IntStream.range(0, row.size())
                    .mapToObj(index -> switch (columns.get(index).type()) {
                        case "string", "integer" -> row.get(index);
                        case "percent" -> texts.cell(row.get(index), true);
                        default -> texts.value(row.get(index));
                    })
                    .toList();
            rows.add(new GridRow(rows.size() + 1L, cells, "", "", 0, false));
        }
        return Json.text(new Content(
                columns.stream()
                        .map(column -> new GridColumn(column.header(), "", ""))
                        .toList(),
                rows));
    }

    private List<SheetView.ResultColumn> columns() {
        return view.result().map(SheetView.Result::columns).orElse(List.of());
    }

    public List<SheetView.ResultColumn> firstSums() {
        return summed().limit(FIRST_SUMS).toList();
    }

    public List<SheetView.ResultColumn> furtherSums() {
        return summed().skip(FIRST_SUMS).toList();
    }

    private Stream<SheetView.ResultColumn> summed() {
        return columns().stream().filter(column -> !column.sum().isEmpty());
    }

    /** What saving changes in the contract of a dataset, unless that is only the marks. */
    public List<Message> changes() {
        return view.edits().stream().allMatch(edit -> edit.set() == Attribute.MARKS)
                ? List.of()
                : allNotes().filter(IS_CHANGE).toList();
    }

    public List<Message> notes() {
        return allNotes().filter(IS_CHANGE.negate()).toList();
    }

    private Stream<Message> allNotes() {
        return view.result().stream().flatMap(result -> result.notes().stream());
    }

    /** New marks under which the file is refused would also refuse later files. Removing marks is always possible. */
    public boolean canBeSaved() {
        return !view.edits().isEmpty()
                && (view.refusal().isEmpty() || view.marks().stream().allMatch(SheetView.MarkInForce::saved));
    }

    /** Whether the file has sections that its form lacks. */
    public boolean hasFurtherSections() {
        return allNotes().anyMatch(note -> note.code().equals("section.addable"));
    }

    /** What can be said about the sheet that is shown. */
    public List<Pointing.Kind> sheetChoices() {
        boolean isRead = view.sheets().stream()
                .anyMatch(tab -> tab.read() && tab.name().equals(view.window().sheet()));
        return List.of(Pointing.Kind.ONLY_SHEET, isRead ? Pointing.Kind.LEAVE_SHEET : Pointing.Kind.READ_SHEET);
    }

    public List<String> charsets() {
        return Stream.concat(CHARSETS.stream(), Stream.of(view.window().charset()))
                .distinct()
                .toList();
    }

    public List<String> delimiters() {
        return Stream.concat(DELIMITERS.stream(), Stream.of(view.window().delimiter()))
                .distinct()
                .toList();
    }

    /** For {@code decodeURIComponent}. */
    public static String encoded(String delimiter) {
        return UrlText.encode(delimiter);
    }

    /** The last line that is shown. */
    public long to() {
        long last = view.window().lines().stream()
                .mapToLong(SheetView.Line::number)
                .max()
                .orElse(0);
        return Math.min(view.window().lastLine(), Math.max(last, from + LINES - 1));
    }

    /** Where the part before this one begins. */
    public long previousFrom() {
        return Math.max(1, from - LINES);
    }

    /** Where the last part begins. */
    public long lastFrom() {
        return Math.max(1, view.window().lastLine() - LINES + 1);
    }
}
