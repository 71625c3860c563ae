package io.landfall.engine.layout.secondlook;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.LeftOut;
import io.landfall.engine.layout.decision.Decisions;
import io.landfall.engine.layout.row.CellKind;
import io.landfall.engine.layout.row.Frame;
import io.landfall.engine.layout.row.RowShape;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import io.landfall.engine.value.WrittenNumber;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.record.RowMarks;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;

/** Collects what the second look needs of each row. */
final class Figures {

    /** Further columns of numbers add no evidence that is worth their cost. */
    static final int MAX_COLUMNS = 8;

    private final int[] fields;
    private final int time;
    private final String decimal;

    /**
     * One row.
     *
     * @param label its first cell
     * @param values NaN where it has no number
     * @param time equal for rows of the same time; 0 if it has none
     * @param filled how many cells it has
     * @param isGroup whether it is already left out as the name of a group
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Line(long number, String label, double[] values, long time, int filled, RowMarks marks, boolean isGroup) {

        /** Of which only the values are known. */
        Line(long number, double[] values, long time) {
            this(number, "", values, time, values.length, RowMarks.NONE, false);
        }

        boolean hasNumbers() {
            for (double value : values) {
                if (!Double.isNaN(value)) {
                    return true;
                }
            }
            return false;
        }
    }

    Figures(Frame frame, RowShape shape) {
        this.fields = isJournal(frame, shape) ? new int[0] : fields(shape.kinds());
        this.time = shape.kinds().indexOf(CellKind.TIME);
        boolean hasComma = RowShape.spread(frame.below()).stream()
                .flatMap(row -> IntStream.of(fields).mapToObj(row::text))
                .filter(text -> text.indexOf(',') >= 0)
                .flatMap(text -> WrittenNumber.of(text).stream())
                .anyMatch(number -> number.withPoint().isEmpty());
        this.decimal = hasComma ? "," : ".";
    }

    /** Whether dated rows name their side of an account. A debit has the sum of its credits, and is a row. */
    private static boolean isJournal(Frame frame, RowShape shape) {
        return shape.kinds().contains(CellKind.TIME)
                && IntStream.range(0, shape.width()).anyMatch(field -> hasSides(frame.below(), field));
    }

    private static boolean hasSides(List<Row> rows, int field) {
        List<String> texts = rows.stream()
                .map(row -> row.text(field))
                .filter(text -> !text.isEmpty())
                .distinct()
                .limit(3)
                .toList();
        return texts.size() == 2 && texts.stream().allMatch(text -> Vocabulary.is(Meaning.SIDE, text));
    }

    /** The fields that are added up. A recording has none; in another table without texts the first field is a code. */
    static int[] fields(List<CellKind> kinds) {
        boolean hasTexts = kinds.contains(CellKind.TEXT);
        return IntStream.range(hasTexts ? 0 : 1, hasTexts || !kinds.contains(CellKind.TIME) ? kinds.size() : 0)
                .filter(field -> kinds.get(field) == CellKind.NUMBER)
                .limit(MAX_COLUMNS)
                .toArray();
    }

    Line of(Row row) {
        return of(row, false);
    }

    Line of(Row row, boolean isGroup) {
        double[] values = new double[fields.length];
        // A group may be named by a number, such as a size or a year.
        boolean isOnlyName = row.isOfSheet() && row.size() > 2 && row.extent() == 1;
        for (int column = 0; column < values.length; column++) {
            values[column] = isOnlyName ? Double.NaN : number(row, fields[column]);
        }
        return new Line(
                row.line(),
                label(row),
                values,
                time < 0 ? 0 : row.text(time).hashCode(),
                row.isOfSheet() ? row.filled() : row.size(),
                row.marks(),
                isGroup);
    }

    static String label(Row row) {
        int field = 0;
        while (field < row.size() && row.isBlank(field)) {
            field++;
        }
        return row.text(field);
    }

    private double number(Row row, int field) {
        double value = row.type(field) == CellType.NUMBER
                ? Double.parseDouble(row.text(field))
                : WrittenNumber.of(row.text(field))
                        .flatMap(number -> number.value(decimal))
                        .map(BigDecimal::doubleValue)
                        .orElse(Double.NaN);
        return Double.isFinite(value) ? value : Double.NaN;
    }

    static Message named(List<Line> lines) {
        return Phrases.some(
                lines.stream()
                        .limit(LeftOut.MAX_NAMED)
                        .map(line -> line.number() + " (" + Decisions.shown(line.label()) + ")")
                        .toList(),
                lines.size());
    }
}
