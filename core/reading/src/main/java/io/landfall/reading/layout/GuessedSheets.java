package io.landfall.reading.layout;

import io.landfall.format.sheet.Book;
import io.landfall.format.sheet.Sheet;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.HeaderHistory;
import io.landfall.reading.mark.MarkedHeader;
import io.landfall.reading.mark.MarkedSheets;
import io.landfall.reading.mark.MarkedSide;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.HeaderKey;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the sheets of a workbook for which there is no contract: the first sizeable table, and those with its columns. */
public final class GuessedSheets {

    private GuessedSheets() {}

    /** The names in a sheet's header, and how many cells are below them. */
    private record Shape(Sheet sheet, List<String> header, Set<String> names, int width, long cells, boolean hasTypes) {
        boolean isLike(Shape other) {
            long common = names.stream().filter(other.names::contains).count();
            int most = Math.max(names.size(), other.names.size());
            if (2 * common > most) {
                common += HeaderHistory.respelled(header, other.header);
            }
            return names.isEmpty() ? other.names.isEmpty() && width == other.width : 5 * common >= 4L * most;
        }
    }

    /** The sheets in their order; there is at least one. */
    public static List<Sheet> of(Book written, Decisions decisions) throws IOException {
        Book book = MarkedSide.of(written, decisions.marks());
        MarkedSheets<Sheet> marked = MarkedSheets.of(book, decisions);
        List<Sheet> allowed = marked.allowed(SheetChoice.visible(book));
        List<Sheet> withHeader = new ArrayList<>();
        for (Sheet sheet : allowed) {
            MarkedHeader.find(MarkedSheets.grid(sheet), decisions.marks()).ifPresent(any -> withHeader.add(sheet));
        }
        return marked.with(alike(withHeader.isEmpty() ? allowed : withHeader, decisions));
    }

    private static List<Sheet> alike(List<Sheet> sheets, Decisions decisions) throws IOException {
        List<Shape> shapes = new ArrayList<>();
        for (Sheet sheet : sheets) {
            Frame frame = SheetHead.guess(sheet, decisions.provisional()).frame();
            RowShape shape = frame.shape();
            shapes.add(new Shape(
                    sheet,
                    frame.names(),
                    frame.names().stream()
                            .filter(name -> !name.isEmpty())
                            .map(HeaderKey::of)
                            .collect(Collectors.toSet()),
                    shape.used(),
                    shape.used() * sheet.lines(frame.bodyLine()).count(),
                    shape.hasTypes()));
        }
        Map<Set<String>, Long> sizes =
                shapes.stream().collect(Collectors.toMap(Shape::names, GuessedSheets::weight, Long::sum));
        long largest = Collections.max(sizes.values());
        Shape main = shapes.stream()
                .filter(shape -> 2 * sizes.getOrDefault(shape.names(), 0L) >= largest)
                .findFirst()
                .orElseThrow();
        return shapes.stream().filter(main::isLike).map(Shape::sheet).toList();
    }

    /** Covers and lists of codes are narrow, and rarely have amounts or dates. */
    private static long weight(Shape shape) {
        return shape.cells()
                * Math.min(shape.width(), 6)
                * (shape.hasTypes() ? 4 : 1)
                * (shape.names().isEmpty() ? 1 : 2);
    }

    /** The first table of a sheet: one block, or several side by side. */
    public static List<SheetHead> blocks(Sheet sheet, Decisions decisions) throws IOException {
        SheetHead whole = SheetHead.guess(sheet, decisions).settled(Set.of(), decisions);
        List<SheetHead> blocks = SideBlocks.of(whole);
        return blocks.isEmpty() ? List.of(SideTables.settle(whole, field -> false, decisions)) : blocks;
    }
}
