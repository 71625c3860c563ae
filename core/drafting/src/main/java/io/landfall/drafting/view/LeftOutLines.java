package io.landfall.drafting.view;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.sheet.ListedLines;
import io.landfall.contract.internal.sheet.SheetView;
import io.landfall.contract.reading.Statement;
import io.landfall.format.container.Container;
import io.landfall.format.record.Row;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.reading.row.SkippedLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** Finds the lines of an item of a statement in their file. */
public final class LeftOutLines {
    private static final int MAX_LINES = 1_000;
    private static final int MAX_COLUMNS = 50;

    private LeftOutLines() {}

    /**
     * The first of them with their cells.
     *
     * @throws io.landfall.format.source.UnreadableFileException if the file can't be opened
     */
    public static ListedLines of(
            Original original, DatasetContract contract, Map<String, String> answers, Statement.Item item)
            throws IOException {
        List<ListedLines.Part> parts = new ArrayList<>();
        int listed = 0;
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            for (Page page : Page.of(container, answers)) {
                if (listed < MAX_LINES && item.places().stream().anyMatch(page::has)) {
                    parts.add(part(page, contract, among(page, item.places()), MAX_LINES - listed));
                    listed += parts.get(parts.size() - 1).lines().size();
                }
            }
        }
        return new ListedLines(parts, Math.max(0, item.lines() - listed));
    }

    /** Takes a line with all its cells, and returns whether more are wanted. The sheet is empty for a text. */
    public interface Taker {
        boolean take(Statement.Kind kind, String sheet, Row line);
    }

    /** Passes on the lines of some items, in the order of the file. */
    public static void each(
            Original original,
            DatasetContract contract,
            Map<String, String> answers,
            List<Statement.Item> items,
            Taker taker)
            throws IOException {
        long[] left = {items.stream().mapToLong(Statement.Item::lines).sum()};
        try (Container container = Container.open(original, ContentLimits.DEFAULT)) {
            for (Page page : Page.of(container, answers)) {
                Map<Statement.Kind, Predicate<Row>> kinds = new EnumMap<>(Statement.Kind.class);
                items.stream()
                        .filter(item -> item.places().stream().anyMatch(page::has))
                        .forEach(item -> kinds.put(item.kind(), among(page, item.places())));
                if (left[0] > 0 && !kinds.isEmpty()) {
                    page.open(contract).grid().read(row -> {
                        kinds.forEach((kind, has) -> {
                            if (has.test(row)) {
                                left[0] = taker.take(kind, page.name(), row) ? left[0] - 1 : 0;
                            }
                        });
                        return left[0] > 0;
                    });
                }
            }
        }
    }

    /** Whether a record of a page is in one of some places. */
    static Predicate<Row> among(Page page, List<Statement.Place> places) {
        List<SkippedLines> spans = places.stream()
                .filter(page::has)
                .map(place -> new SkippedLines(place.lines()))
                .toList();
        return row -> row.extent() > 0 && spans.stream().anyMatch(lines -> lines.contains(row.line()));
    }

    private static ListedLines.Part part(Page page, DatasetContract contract, Predicate<Row> isWanted, int limit)
            throws IOException {
        Page.Opened opened = page.open(contract);
        List<SheetView.Line> lines = new ArrayList<>();
        opened.grid().read(row -> {
            if (isWanted.test(row)) {
                lines.add(PageWindow.line(row, SheetView.Role.LEFT_OUT, MAX_COLUMNS));
            }
            return lines.size() < limit;
        });
        List<String> names =
                opened.frame().header().isEmpty() ? List.of() : opened.frame().names();
        int width = lines.stream().mapToInt(line -> line.cells().size()).max().orElse(0);
        return new ListedLines.Part(
                page.name(),
                IntStream.range(0, width)
                        .map(opened.columns()::indexOf)
                        .mapToObj(
                                field -> field < 0 || field >= names.size() ? "" : Outcome.shortened(names.get(field)))
                        .toList(),
                lines);
    }
}
