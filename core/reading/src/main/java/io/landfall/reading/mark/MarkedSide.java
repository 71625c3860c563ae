package io.landfall.reading.mark;

import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.internal.mark.MarkWords;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.row.HeaderKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds a header that is marked to stand down the side of its table: lines that begin with two thirds of its names. */
public final class MarkedSide {
    private static final int MAX_NAMES = 50;

    private MarkedSide() {}

    /** The mark for a table from a line on; empty if it would not find that table. */
    public static Optional<Mark> at(Grid grid, long top) throws IOException {
        List<BodyLine> lines = BodyLine.of(MarkedHeader.searched(grid));
        List<BodyLine> table = lines.stream()
                .filter(line -> line.number() >= top)
                .limit(MAX_NAMES)
                .toList();
        int side = table.stream()
                .filter(line -> line.row().filled() > 1)
                .mapToInt(BodyLine::first)
                .min()
                .orElse(-1);
        return Optional.of(Mark.ofValue(Mark.Kind.TRANSPOSED, "", "")
                        .withNames(table.stream()
                                .filter(line ->
                                        line.first() == side && line.row().filled() > 1)
                                .map(MarkedSide::label)
                                .filter(name -> name.length() <= Mark.MAX_TEXT)
                                .toList()))
                .filter(mark -> mark.hasContent() && top(lines, mark) > 0);
    }

    /** The line from which a grid is transposed, or 0. */
    public static int top(Grid grid, List<Mark> marks) throws IOException {
        List<Mark> sides = Mark.Kind.TRANSPOSED.among(marks);
        List<BodyLine> lines = sides.isEmpty() ? List.of() : BodyLine.of(MarkedHeader.searched(grid));
        return sides.stream()
                .mapToInt(mark -> top(lines, mark))
                .filter(line -> line > 0)
                .findFirst()
                .orElse(0);
    }

    private static int top(List<BodyLine> lines, Mark mark) {
        Set<String> wanted = MarkedHeader.keys(mark.names());
        List<BodyLine> named = lines.stream()
                .filter(line -> wanted.containsAll(MarkedHeader.keys(List.of(label(line)))))
                .toList();
        int found = MarkedHeader.keys(named.stream().map(MarkedSide::label).toList())
                .size();
        if (found < 2 || 3 * found < 2 * wanted.size()) {
            return 0;
        }
        // A title may begin with one of the names too, but it is shorter.
        int usual =
                named.stream().mapToInt(line -> line.row().extent()).sorted().toArray()[named.size() / 2];
        BodyLine first = named.stream()
                .filter(line -> line.row().extent() >= usual
                        || named.stream()
                                        .filter(other -> label(other).equals(label(line)))
                                        .limit(2)
                                        .count()
                                == 1)
                .findFirst()
                .orElseThrow();
        int at = lines.indexOf(first);
        while (at > 0 && !lines.get(at).isAfterGap() && belongs(lines.get(at - 1), first.first(), usual)) {
            at--;
        }
        return Math.toIntExact(lines.get(at).number());
    }

    /** The top lines may have no name, or a new one. */
    private static boolean belongs(BodyLine line, int side, int width) {
        Row row = line.row();
        return line.first() > side ? row.filled() > 1 || width == side + 2 : row.filled() > 2 && row.extent() >= width;
    }

    private static String label(BodyLine line) {
        return HeaderKey.tidy(line.row().text(line.first()));
    }

    /** A sheet as the marks turn it. */
    public static Sheet of(Sheet sheet, List<Mark> marks) throws IOException {
        return sheet.isIntact() ? sheet.transposed(top(MarkedSheets.grid(sheet), marks)) : sheet;
    }

    /** A workbook as the marks turn its sheets. */
    public static Book of(Book book, List<Mark> marks) throws IOException {
        List<Sheet> sheets = new ArrayList<>();
        for (Sheet sheet : book.sheets()) {
            sheets.add(of(sheet, marks));
        }
        return book.with(sheets);
    }

    /** Explains the line numbers of a transposed table, or that a table is none. */
    public static void note(Syntax syntax, Decisions decisions) {
        if (syntax.transposedFrom() > 0) {
            decisions.note(Message.of("mark.transposed-lines").with("line", syntax.transposedFrom()));
        } else {
            Mark.Kind.TRANSPOSED
                    .among(decisions.marks())
                    .forEach(mark -> decisions.note(Message.of("mark.not-found").with("mark", MarkWords.of(mark))));
        }
    }
}
