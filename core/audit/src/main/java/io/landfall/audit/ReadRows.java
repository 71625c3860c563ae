package io.landfall.audit;

import io.landfall.format.record.Row;
import io.landfall.format.value.SideWords;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The stored and rejected rows of a table: the lines and figures of all, and all values of the first ones. So that a long table fits in
 * memory, later rows that no other line separates share a <em>slot</em>.
 */
final class ReadRows {

    private static final int MAX_COMPARED_CELLS = 100_000;
    private static final int MAX_COLUMNS = 64;
    private static final int MAX_CELLS = 2_000_000;
    private static final int MAX_GAP = 4;

    /** The fields of figures that are added up. An index into it is a <em>column</em>. */
    final int[] figureFields;

    private final List<Field> fields;
    private final BitSet lines = new BitSet();
    private final BitSet rejected = new BitSet();
    private final BitSet debits = new BitSet();
    private final BitSet[] present;
    private final Map<Long, Values> first = new LinkedHashMap<>();
    private final double[][] figures;
    private long[] slots = new long[0];
    private int size;
    private long lastLine;
    private long count;

    /** The field that says debit or credit, or -1. */
    private int sideField = -1;

    /** The stored values of a row by field. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Values(double[] numbers, String[] texts) {}

    ReadRows(List<Field> fields) {
        this.fields = fields;
        this.figureFields = IntStream.of(Field.where(fields, field -> field.type() == Field.Type.FIGURE))
                .limit(MAX_COLUMNS)
                .toArray();
        this.figures = new double[figureFields.length][0];
        this.present = Stream.generate(BitSet::new)
                .limit(Math.min(fields.size(), MAX_COLUMNS))
                .toArray(BitSet[]::new);
    }

    void add(Rows rows) {
        double[][] numbers = IntStream.of(figureFields).mapToObj(rows::numbers).toArray(double[][]::new);
        if (count == 0) {
            sideField = Field.ofSides(fields, rows);
        }
        for (int row = 0; row < rows.size(); row++) {
            int line = Math.toIntExact(rows.line(row));
            if ((long) size * Math.max(1, figures.length) < MAX_CELLS || line != lastLine + 1) {
                addSlot(line);
            }
            for (int column = 0; column < figures.length; column++) {
                add(size - 1, column, numbers[column][row]);
            }
            debits.set(size - 1, hasSides() && SideWords.signOf(rows.text(row, sideField)) < 0);
            lines.set(line);
            lastLine = line;
            count++;
            if (rows.isRejected(row)) {
                rejected.set(line);
            } else {
                keepValues(rows, row, line);
            }
        }
    }

    private void addSlot(long line) {
        if (size == slots.length) {
            slots = Arrays.copyOf(slots, 2 * size + 64);
            Arrays.setAll(figures, column -> Arrays.copyOf(figures[column], slots.length));
        }
        for (double[] column : figures) {
            column[size] = Double.NaN;
        }
        slots[size++] = line;
    }

    private void add(int slot, int column, double figure) {
        if (!Double.isNaN(figure)) {
            figures[column][slot] = Double.isNaN(figures[column][slot]) ? figure : figures[column][slot] + figure;
        }
    }

    private void keepValues(Rows rows, int row, int line) {
        for (int field = 0; field < present.length; field++) {
            if (fields.get(field).type() != Field.Type.UNREAD && !rows.isMissing(row, field)) {
                present[field].set(line);
            }
        }
        if (first.size() < Math.min(Audit.MAX_COMPARED_ROWS, MAX_COMPARED_CELLS / Math.max(1, fields.size()))) {
            Values values = new Values(new double[fields.size()], new String[fields.size()]);
            for (int field = 0; field < fields.size(); field++) {
                Field.Type type = fields.get(field).type();
                values.numbers[field] =
                        type == Field.Type.FIGURE || type == Field.Type.DATE ? rows.numbers(field)[row] : Double.NaN;
                values.texts[field] = type == Field.Type.TEXT ? rows.text(row, field) : "";
            }
            first.put((long) line, values);
        }
    }

    /** A rejected row has no stored values, so its figures are those of its cells. */
    void addRejected(long line, double[] ofCells) {
        int slot = slotsBefore(line + 1) - 1;
        for (int column = 0; column < figures.length; column++) {
            add(slot, column, ofCells[column]);
        }
    }

    boolean isRow(long line) {
        return line <= lastLine && lines.get((int) line);
    }

    boolean isRejected(long line) {
        return line <= lastLine && rejected.get((int) line);
    }

    /** Whether a row has a stored value in one of the first fields. */
    boolean hasValue(long line, int field) {
        return field < present.length && present[field].get((int) line);
    }

    boolean hasSides() {
        return sideField >= 0;
    }

    /** -1 or 1 if a line says debit or credit; otherwise 0. */
    int side(Row row) {
        return hasSides() ? SideWords.signOf(row.text(sideField)) : 0;
    }

    boolean isDebit(int slot) {
        return debits.get(slot);
    }

    long lastLine() {
        return lastLine;
    }

    long count() {
        return count;
    }

    long rejected() {
        return rejected.cardinality();
    }

    /** The first stored rows by their lines. */
    Map<Long, Values> first() {
        return first;
    }

    int slots() {
        return size;
    }

    int slotsBefore(long line) {
        int found = Arrays.binarySearch(slots, 0, size, line);
        return found < 0 ? -found - 1 : found;
    }

    /** Whether a line with so many slots above it has a running number that is missing between its neighbours. */
    boolean lacksNumber(int place, double[] ofLine) {
        if (figures.length == 0 || place == 0 || place == size) {
            return false;
        }
        double above = figures[0][place - 1];
        double below = figures[0][place];
        return above < ofLine[0] && ofLine[0] < below && below - above <= MAX_GAP && ofLine[0] == Math.rint(ofLine[0]);
    }

    /** By column and slot; NaN stands for none. */
    double[][] figures() {
        return figures;
    }
}
