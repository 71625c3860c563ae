package io.landfall.reading.line;

import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.format.value.TotalLabel;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.sum.Figures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the lines in which the text of the row above goes on. They lack its date or its first cell, and all of its numbers. */
final class ContinuedLines {
    private static final int MAX_OF_ROW = 20;
    private static final int MAX_LENGTH = 1_000;

    private final RowShape shape;
    private final Set<Long> betweenPages;
    private final int anchor;
    private final List<Row> found = new ArrayList<>();
    private Optional<Row> head = Optional.empty();
    private long next;
    private int ofRow;
    private boolean hasHeadings;

    private ContinuedLines(RowShape shape, Set<Long> betweenPages) {
        this.shape = shape;
        this.betweenPages = betweenPages;
        this.anchor = Math.max(0, shape.kinds().indexOf(CellKind.TIME));
    }

    /** None unless the first rows have one. */
    static List<Row> find(Grid body, Frame frame, RowShape shape, Set<Long> betweenPages) throws IOException {
        ContinuedLines lines = new ContinuedLines(shape, betweenPages);
        if (shape.used() < 3 || !shape.hasTypes() || frame.below().stream().noneMatch(lines::hasOnlyText)) {
            return List.of();
        }
        body.read(lines::take);
        return lines.areLikely() ? lines.found : List.of();
    }

    private boolean take(Row row) {
        if (Remarks.isSeparator(row) && (next == 0 || betweenPages.contains(row.line() - 1))) {
            next = next == 0 ? 0 : Frame.lineAfter(row);
            return true;
        }
        if (!hasOnlyText(row)) {
            head = Optional.of(row).filter(any -> !row.isBlank(anchor));
            ofRow = 0;
        } else if ((row.line() == next || betweenPages.contains(row.line() - 1))
                && ofRow++ < MAX_OF_ROW
                && head.filter(above -> continues(row, above)).isPresent()) {
            found.add(row);
        } else {
            hasHeadings |= next == 0;
            head = Optional.empty();
        }
        next = Frame.lineAfter(row);
        return !hasHeadings && found.size() < Figures.MAX_LINES;
    }

    private boolean hasOnlyText(Row row) {
        return row.isBlank(anchor)
                && row.filled() > 0
                && row.extent() <= shape.width()
                && IntStream.range(0, row.extent())
                        .allMatch(field -> row.isBlank(field)
                                || (shape.kinds().get(field) == CellKind.TEXT
                                        && row.type(field).isWritten()));
    }

    private boolean continues(Row row, Row above) {
        // A text in the margin, left of the date, is a heading if it stands alone.
        String text = row.texts().get(0);
        return isIntact(row)
                && isIntact(above)
                && row.length() <= MAX_LENGTH
                && row.filled() <= Math.max(3, above.filled() / 2)
                && shape.fit(above).isData()
                && IntStream.range(Math.min(anchor, 1), row.extent())
                        .allMatch(field -> row.isBlank(field) || !above.isBlank(field))
                && (anchor == 0 || row.isBlank(0) || row.filled() == 2)
                && !row.marks().bold()
                && !Remarks.isSeparator(row)
                && !text.endsWith(":")
                && !Vocabulary.starts(Meaning.PART, text)
                && TotalLabel.of(above.texts().get(0)) != TotalLabel.SURE;
    }

    private static boolean isIntact(Row row) {
        return !row.misquoted() && row.cells().stream().noneMatch(cell -> cell.contains("\uFFFD"));
    }

    /** Without dates, such lines may be items or headings, which begin with a capital. Last lines alone are remarks. */
    private boolean areLikely() {
        return !hasHeadings
                && !found.isEmpty()
                && found.get(0).line() + found.size() < next
                && (shape.kinds().get(anchor) == CellKind.TIME
                        || 2
                                        * found.stream()
                                                .filter(row -> Character.isLowerCase(
                                                        row.texts().get(0).charAt(0)))
                                                .count()
                                > found.size());
    }
}
