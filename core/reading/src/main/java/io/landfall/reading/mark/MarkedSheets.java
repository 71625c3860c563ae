package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.mark.MarkWords;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.format.container.Container;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.CellKind;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The sheets of a workbook, or the entries of a zip, that marks name. A title counts more than a name, which often changes. */
public final class MarkedSheets<T> {
    private static final int TOP_ROWS = 15;
    private static final int TOP_CELLS = 5_000;

    private final List<T> all;
    private final Map<T, Mark.Kind> kinds = new HashMap<>();

    private MarkedSheets(List<T> all, Function<T, String> name, Map<T, List<Row>> tops, List<Mark> marks) {
        this.all = all;
        for (Mark mark : marks) {
            List<T> named = all.stream()
                    .filter(each -> Wording.of(mark.value()).is(Wording.of(name.apply(each))))
                    .toList();
            List<T> titled = all.stream()
                    .filter(each -> Wording.of(mark.title()).isIn(tops.getOrDefault(each, List.of())))
                    .toList();
            (titled.isEmpty() || (!named.isEmpty() && titled.containsAll(named)) ? named : titled)
                    .forEach(each -> kinds.put(each, mark.mark()));
        }
    }

    /** Of a workbook. Nothing is asked about the sheets that are marked to be read. */
    public static MarkedSheets<Sheet> of(Book book, Decisions decisions) throws IOException {
        List<Mark> marks = among(decisions.marks());
        List<Sheet> sheets =
                book.sheets().stream().filter(sheet -> !sheet.isEmpty()).toList();
        Map<Sheet, List<Row>> tops = new HashMap<>();
        for (Sheet sheet : sheets) {
            tops.put(sheet, marks.isEmpty() || !sheet.isIntact() ? List.of() : top(grid(sheet)));
        }
        MarkedSheets<Sheet> marked = new MarkedSheets<>(sheets, Sheet::name, tops, marks);
        marked.with(List.of())
                .forEach(sheet -> decisions.keep(question -> question.kind() == Question.Kind.SHEET
                        && question.scope().equals(Decisions.scope(List.of(sheet.name())))));
        if (sheets.size() > 1 && marked.kinds.isEmpty()) {
            marks.forEach(mark -> decisions.note(Message.of("mark.not-found").with("mark", MarkWords.of(mark))));
        }
        return marked;
    }

    /** The entries of a zip that marks do not leave out. */
    public static List<Container.Entry> entries(List<Container.Entry> entries, List<Mark> marks)
            throws UnreadableFileException {
        return entries.size() < 2
                ? entries
                : new MarkedSheets<>(entries, Container.Entry::name, Map.of(), among(marks)).allowed(entries);
    }

    public static List<Mark> among(List<Mark> marks) {
        return marks.stream()
                .filter(mark -> mark.mark().compareTo(Mark.Kind.LEAVE_SHEET) <= 0)
                .toList();
    }

    /** All rows of a sheet, with a field for each column. */
    public static Grid grid(Sheet sheet) {
        return sheet.grid(
                IntStream.rangeClosed(0, sheet.columns().max().orElse(0)).toArray(), 1, false);
    }

    /** The rows above the first one with values, in which a title is searched. */
    public static List<Row> top(Grid grid) throws IOException {
        return grid.first(TOP_ROWS, TOP_CELLS).stream()
                .takeWhile(row -> row.filled() < 2
                        || row.texts().stream().noneMatch(text -> CellKind.of(text) == CellKind.NUMBER))
                .toList();
    }

    /** Some sheets as the marks change them, in the order of the workbook. */
    public List<T> with(List<T> chosen) {
        boolean isClosed = kinds.containsValue(Mark.Kind.ONLY_SHEET);
        return all.stream()
                .filter(each -> kinds.containsKey(each)
                        ? kinds.get(each) != Mark.Kind.LEAVE_SHEET
                        : !isClosed && chosen.contains(each))
                .toList();
    }

    /** The same; there is at least one. */
    public List<T> allowed(List<T> chosen) throws UnreadableFileException {
        List<T> allowed = with(chosen);
        if (allowed.isEmpty()) {
            throw new UnreadableFileException("no-sheet", Message.of("mark.no-sheet-left"));
        }
        return allowed;
    }

    public boolean isEmpty() {
        return kinds.isEmpty();
    }
}
