package io.landfall.reading.header;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.LineAbove;
import io.landfall.reading.row.Remarks;
import io.landfall.reading.row.RowShape;
import io.landfall.reading.row.SpannedNames;
import io.landfall.reading.row.UnitRows;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Builds the header that ends in a given line: with the lines above that belong to it, and without its rows of units. */
public final class HeaderStack {
    private static final int MAX_HEIGHT = 4;

    private final List<Row> rows;
    private final RowShape shape;

    HeaderStack(List<Row> rows, RowShape shape) {
        this.rows = rows;
        this.shape = shape;
    }

    /** The header of a few lines without values, if the last has names that those above lack, and together they name nearly all fields. */
    Optional<Frame> scattered(int last) {
        Row lowest = rows.get(last);
        for (int top = last - 1; top > last - MAX_HEIGHT && top >= 0 && lowest.extent() > 1; top--) {
            List<Row> above = rows.subList(top, last);
            if (shape.fit(rows.get(top)).good() > 0
                    || rows.get(top).extent() == 1
                    || Remarks.isLabelled(rows.get(top))) {
                break;
            }
            long named = IntStream.range(0, shape.width())
                    .filter(field -> above.stream().anyMatch(row -> !row.isBlank(field)))
                    .count();
            long added = IntStream.range(0, shape.width())
                    .filter(field -> !lowest.isBlank(field) && above.stream().allMatch(row -> row.isBlank(field)))
                    .count();
            if (added > 1
                    && named > 1
                    && 5 * (named + added) >= 4L * shape.used()
                    && shape.fit(lowest).bad() > 0) {
                return Optional.of(Frame.of(rows, top, last + 1));
            }
        }
        return Optional.empty();
    }

    /** Whether a line has words for most fields, also where the rows have values. */
    public static boolean isNames(Row row, RowShape shape) {
        return isFull(row, shape)
                && !Remarks.isSeparator(row)
                && shape.fit(row).isWords()
                && !(Remarks.isLabelled(row) && row.filled() < shape.used());
    }

    /** Whether a line has cells for half of the fields. */
    public static boolean isFull(Row row, RowShape shape) {
        return 2 * row.filled() >= shape.used()
                && row.filled() >= Math.min(2, shape.used() - (row.text(0).isEmpty() ? 1 : 0))
                && row.filled() > 0
                && row.size() >= shape.used() - 1;
    }

    /** The header that ends in this row, or above it if this row has units. */
    Frame endingIn(int last) {
        if (last > 0 && LineAbove.hasNames(rows.get(last - 1), rows.get(last))) {
            return Frame.of(rows, last - 1, last + 1);
        }
        if (last > 0
                && !rows.get(last).isOfSheet()
                && LineAbove.hasUnits(rows.get(last - 1), rows.get(last))
                && !(last > 1 && isBelowAlike(last - 1) && isNames(rows.get(last - 2), shape))) {
            return Frame.of(rows, last, last + 1);
        }
        int bottom = last;
        while (isBelowAlike(bottom) && isNames(rows.get(bottom - 1), shape) && isNoNames(bottom)) {
            bottom--;
        }
        int top = bottom;
        while (bottom - top < MAX_HEIGHT - 1
                && isBelowAlike(top)
                && belongs(rows.get(top - 1), Frame.of(rows, top, bottom + 1).names())) {
            top--;
        }
        // A text has an empty record where its sheet had merged cells.
        if (top > 1
                && bottom - top < MAX_HEIGHT - 2
                && rows.get(top - 1).filled() == 0
                && isBelowAlike(top - 1)
                && rows.get(top - 2).filled() > 1
                && Frame.of(rows, top, bottom + 1).names().get(0).isEmpty()
                && shape.fit(rows.get(top - 2)).isWords()
                && belongs(rows.get(top - 2), Frame.of(rows, top, bottom + 1).names())) {
            top -= 2;
        }
        Frame frame = Frame.of(rows, top, bottom + 1);
        if (frame.names().get(0).isEmpty() && bottom + 1 < rows.size() && namesFirstColumns(bottom + 1, top < bottom)) {
            frame = Frame.of(rows, top, bottom + 2);
        }
        frame = withLowerLevels(frame, shape);
        return frame.withUnits(UnitRows.count(frame.below(), shape));
    }

    /**
     * The same header with the lines below it that name its unnamed fields. Above columns of words, such lines have no other sign of a
     * header: they have cells only below names that span columns, and their words are not among the values.
     */
    public static Frame withLowerLevels(Frame frame, RowShape shape) {
        List<Row> rows = frame.rows();
        HeaderStack stack = new HeaderStack(rows, shape);
        int top = frame.titles().size();
        Frame tallest = frame;
        for (int at = top + frame.header().size();
                at < Math.min(top + MAX_HEIGHT, rows.size() - 1) && stack.isLowerLevel(at, frame.names());
                at++) {
            Frame taller = Frame.of(rows, top, at + 1);
            tallest = unnamed(taller) < unnamed(tallest) ? taller : tallest;
        }
        return tallest;
    }

    private static int unnamed(Frame frame) {
        return Collections.frequency(SpannedNames.addTo(frame).names(), "");
    }

    private boolean isLowerLevel(int at, List<String> names) {
        Row row = rows.get(at);
        List<Row> below = RowShape.spread(rows.subList(at + 1, rows.size())).stream()
                .filter(other -> !other.cells().equals(row.cells()))
                .toList();
        return isBelowAlike(at)
                && row.filled() > 0
                && row.extent() <= Math.min(names.size(), shape.width())
                && row.texts().stream().noneMatch(text -> Vocabulary.isUnit(text) || text.matches("[\\[(].*"))
                && IntStream.range(0, row.extent())
                        .filter(field -> !row.isBlank(field))
                        .allMatch(field -> CellKind.of(row, field) == CellKind.TEXT
                                && isSpanned(field, names)
                                && below.stream()
                                        .noneMatch(other -> other.text(field).equals(row.text(field))));
    }

    /** Whether a field is one of several with values below one name, which is not the first name. */
    private boolean isSpanned(int field, List<String> names) {
        int unnamed = names.get(field).isEmpty() ? field : field + 1;
        return unnamed < Math.min(names.size(), shape.width())
                && names.get(unnamed).isEmpty()
                && (shape.kinds().get(unnamed) != CellKind.TEXT
                        || !shape.sparse().contains(unnamed))
                && names.stream().limit(unnamed).filter(name -> !name.isEmpty()).count() > 1;
    }

    /** pandas writes the name of the first column below a stacked header, and people write the first names lower than the others. */
    private boolean namesFirstColumns(int at, boolean isStacked) {
        Row row = rows.get(at);
        return isBelowAlike(at)
                && row.filled() == row.extent()
                && row.extent() > (isStacked ? 0 : 1)
                && (row.extent() == 1
                        || shape.kinds().stream().limit(row.extent()).noneMatch(CellKind::isTyped));
    }

    /** Whether the lower of two rows of words has units, or is a row with a wrong value. */
    private boolean isNoNames(int at) {
        Row lower = rows.get(at);
        Row upper = rows.get(at - 1);
        if (Remarks.isLabelled(upper) || (upper.text(0).startsWith("#") && !UnitRows.matches(lower, shape))) {
            return false;
        }
        boolean isComplete = upper.filled() >= shape.used();
        if (UnitRows.matches(lower, shape)) {
            return (isComplete || upper.filled() >= lower.filled())
                    && (isDistinct(upper)
                            || UnitRows.isNumbering(lower)
                            || lower.texts().stream().anyMatch(Vocabulary::isUnit));
        }
        RowShape.Fit fit = shape.fit(lower);
        boolean namesATime = shape.kinds().contains(CellKind.TIME) && fit.bad() > 1;
        boolean isSecondHeader = fit.good() == 0 && (namesATime || (fit.bad() > 2 && isDistinct(lower)));
        return isComplete && isDistinct(upper) && !isSecondHeader && (shape.width() > 2 || !isBelowAlike(at - 1));
    }

    private static boolean isDistinct(Row row) {
        return Set.copyOf(row.texts()).size() == row.filled();
    }

    private boolean isBelowAlike(int at) {
        return at > 0
                && Frame.lineAfter(rows.get(at - 1)) >= rows.get(at).line()
                && rows.get(at - 1).size() == rows.get(at).size();
    }

    /** Whether a row is a part of the header below it, rather than a title. */
    private boolean belongs(Row upper, List<String> names) {
        if (upper.extent() < 2
                || Remarks.isLabelled(upper)
                || Remarks.isSeparator(upper)
                || upper.text(0).startsWith("#")) {
            return false;
        }
        List<String> named = names.stream().filter(name -> !name.isEmpty()).toList();
        boolean fillsGap = IntStream.range(0, upper.size())
                .anyMatch(field -> names.get(field).isEmpty()
                        && !upper.text(field).isEmpty()
                        && !(upper.isOfSheet() && shape.kinds().get(field) == CellKind.EMPTY));
        boolean isComplete =
                upper.filled() >= Math.max(3, shape.used()) && shape.fit(upper).good() == 0;
        return fillsGap
                || isComplete
                || Set.copyOf(named).size() < named.size()
                || (upper.text(0).isEmpty() && upper.filled() > 1);
    }
}
