package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.record.TypedCells;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Recognises the rows of a sheet that belong to its form: spare rows, remarks beside the table, and a list below it. */
public final class FormRows {

    private static final Pattern NUMBER = Pattern.compile("\\d{1,6}\\.?");

    private final RowShape shape;
    private final boolean isNumbered;

    public FormRows(Frame frame, RowShape shape) {
        this.shape = shape;
        String first = frame.names().isEmpty() ? "" : frame.names().get(0);
        this.isNumbered = shape.used() > 2 && (first.equals("#") || Vocabulary.occursIn(Meaning.ITEM, first));
    }

    /** Whether a row has only formulas that give nothing or carry a balance on, or only the next running number. */
    public boolean isSpare(Row row, Optional<Row> previous) {
        if (!(row.cells() instanceof TypedCells cells)) {
            return false;
        }
        if (cells.isCalculated()) {
            return !row.hasSum()
                    && (previous.isPresent() || row.filled() == 1)
                    && row.filled() < shape.used()
                    && IntStream.range(0, row.size())
                            .allMatch(field -> isNothing(row, field)
                                    || (2 * row.filled() <= shape.used()
                                            && previous.filter(before ->
                                                            before.text(field).equals(row.text(field)))
                                                    .isPresent()));
        }
        return isNumbered
                && 2 * row.filled() <= shape.used()
                && previous.filter(before -> number(before) + 1 == number(row)).isPresent()
                && IntStream.range(1, row.size()).allMatch(field -> isNothing(row, field));
    }

    private static boolean isNothing(Row row, int field) {
        return row.isBlank(field)
                || row.type(field).isFaulty()
                || row.text(field).equals("0");
    }

    private static int number(Row row) {
        return NUMBER.matcher(row.text(0)).matches()
                ? Integer.parseInt(row.text(0).replace(".", ""))
                : -2;
    }

    /** Whether a row has cells only under no header. */
    public static boolean isBeside(Row row, Frame frame, RowShape shape) {
        if (!row.isOfSheet() || frame.header().isEmpty()) {
            return false;
        }
        for (int field = 0; field < shape.width(); field++) {
            if (!row.isBlank(field)
                    && (field == 0
                            || !frame.names().get(field).isEmpty()
                            || shape.identifying().contains(field))) {
                return false;
            }
        }
        return true;
    }

    /** The header of a small table among remarks: words, directly above two rows with numbers in the same cells. */
    public static Optional<Row> headerAmong(List<Row> remarks) {
        for (int at = 0; at + 2 < remarks.size(); at++) {
            Row names = remarks.get(at);
            if (names.isOfSheet()
                    && names.filled() > 1
                    && !Remarks.isMarked(names)
                    && !hasNumber(names)
                    && remarks.get(at + 2).line() == names.line() + 2
                    && remarks.subList(at + 1, at + 3).stream()
                            .allMatch(row -> row.filled() == names.filled()
                                    && row.extent() == names.extent()
                                    && isBelow(row, names)
                                    && hasNumber(row))) {
                return Optional.of(names);
            }
        }
        return Optional.empty();
    }

    /** Whether most cells of a row have one of some names above them. The lines of a letterhead have theirs anywhere. */
    public static boolean isBelow(Row row, Row names) {
        long unnamed = IntStream.range(0, row.size())
                .filter(field -> !row.isBlank(field) && names.isBlank(field))
                .count();
        return 4 * unnamed <= row.filled()
                || (unnamed == 1 && names.isBlank(0) && !row.isBlank(0))
                || names.filled() > 3;
    }

    public static boolean hasNumber(Row row) {
        return IntStream.range(0, row.size()).anyMatch(field -> CellKind.of(row, field) == CellKind.NUMBER);
    }
}
