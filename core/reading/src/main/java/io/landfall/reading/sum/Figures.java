package io.landfall.reading.sum;

import io.landfall.reading.row.CellKind;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The numbers of a table's lines, by column. Lines are counted from 0. So that a long table fits in memory, its later rows can be
 * {@linkplain #foldLast folded} into one line: they still add up, but none of them can be found to be a sum.
 */
public final class Figures {
    /** Stands for a cell that should be a number, and is none. An empty cell is NaN. */
    public static final double UNREADABLE = Double.POSITIVE_INFINITY;

    /** The most lines before rows are folded. */
    public static final int MAX_LINES = 250_000;

    private static final int MAX_CELLS = 4_000_000;
    private static final int MIN_LINES = 5_000;
    private static final int MIN_REPEATED = 6;
    private static final int MIN_CAPACITY = 128;

    /** Larger numbers are codes, or marks for missing values. */
    private static final double MAX_VALUE = 1e17;

    private static final int MAX_SCALE = 6;

    private final int[] fields;
    private final boolean hasCodes;
    private final double[][] values;
    private final BitSet[] unreadable;
    private final int[] scales;
    private final BitSet debits = new BitSet();
    private final BitSet credits = new BitSet();
    private long[] times = new long[0];
    private int[] rows = new int[0];
    private int[] purposes = new int[0];
    private int size;
    private boolean isFolded;
    private boolean hasOrderedTimes = true;
    private boolean hasSharedTime;

    /** Has a column for each field of numbers. */
    public Figures(List<CellKind> kinds) {
        fields = IntStream.range(0, kinds.size())
                .filter(field -> kinds.get(field) == CellKind.NUMBER)
                .toArray();
        hasCodes = fields.length > 1 && fields[0] == 0 && !kinds.contains(CellKind.TEXT);
        values = new double[fields.length][0];
        unreadable = new BitSet[fields.length];
        Arrays.setAll(unreadable, column -> new BitSet());
        scales = new int[fields.length];
        Arrays.fill(scales, -1);
    }

    /** Whether a table has only times and numbers. Its complete lines are measurements, and never sums. */
    public static boolean isRecording(List<CellKind> kinds) {
        return kinds.contains(CellKind.TIME) && !kinds.contains(CellKind.TEXT);
    }

    /** Makes room for so many further lines at once. */
    public void reserve(int lines) {
        if (size + lines > times.length) {
            int capacity = size + Math.max(lines, size / 2);
            Arrays.setAll(values, column -> Arrays.copyOf(values[column], capacity));
            times = Arrays.copyOf(times, capacity);
            rows = Arrays.copyOf(rows, capacity);
            purposes = Arrays.copyOf(purposes, capacity);
        }
    }

    /** Adds a line. Its time is equal for lines of the same date, and 0 if it has none. */
    public void add(double[] cells, long time) {
        if (size == times.length) {
            reserve(MIN_CAPACITY);
        }
        for (int column = 0; column < fields.length; column++) {
            boolean isUnreadable = Math.abs(cells[column]) > MAX_VALUE;
            values[column][size] = isUnreadable ? Double.NaN : cells[column];
            if (isUnreadable) {
                unreadable[column].set(size);
            }
        }
        hasOrderedTimes &= time != 0 && (size == 0 || time >= times[size - 1]);
        hasSharedTime |= size > 0 && time == times[size - 1];
        times[size] = time;
        rows[size++] = 1;
    }

    public void setSideOfLast(int side) {
        if (side != 0) {
            (side < 0 ? debits : credits).set(size - 1);
        }
    }

    public void setPurposeOfLast(int purpose) {
        purposes[size - 1] = purpose;
    }

    /** Adds a character or byte of a text to a {@linkplain #purpose purpose}. Digits don't count, since a text may name its day. */
    public static int purposeWith(int purpose, int letter) {
        return letter >= '0' && letter <= '9' ? purpose : 31 * purpose + letter;
    }

    /** Equal for payments with the same texts beside their side. */
    int purpose(int line) {
        return purposes[line];
    }

    public boolean hasSides() {
        return !debits.isEmpty() || !credits.isEmpty();
    }

    /** -1 for a debit and 1 for a credit, where a column says so; otherwise 0. It is not kept for folded lines. */
    public int side(int line) {
        return debits.get(line) ? -1 : credits.get(line) ? 1 : 0;
    }

    /** The number of lines from which rows should be folded. */
    public int limit() {
        return Math.max(MIN_LINES, Math.min(MAX_LINES, MAX_CELLS / Math.max(1, fields.length)));
    }

    /** Adds the last line to the one before it. */
    public void foldLast() {
        int last = --size;
        for (int column = 0; column < fields.length; column++) {
            double before = values[column][last - 1];
            double value = values[column][last];
            values[column][last - 1] = Double.isNaN(before) ? value : Double.isNaN(value) ? before : before + value;
            if (unreadable[column].get(last)) {
                unreadable[column].clear(last);
                unreadable[column].set(last - 1);
            }
        }
        rows[last - 1] += rows[last];
        isFolded = true;
    }

    public boolean isFolded() {
        return isFolded;
    }

    public int size() {
        return size;
    }

    public int columns() {
        return fields.length;
    }

    public int field(int column) {
        return fields[column];
    }

    /** The column of a field; negative if it has no numbers. */
    int column(int field) {
        return Arrays.binarySearch(fields, field);
    }

    /** NaN if the line has no number there. */
    public double value(int line, int column) {
        return values[column][line];
    }

    /** Whether a line has a number other than 0. */
    public boolean hasAmount(int line) {
        for (double[] column : values) {
            if (Math.abs(column[line]) > 0) {
                return true;
            }
        }
        return false;
    }

    boolean hasNegative(int column) {
        return Arrays.stream(values[column], 0, size).anyMatch(value -> value < 0);
    }

    /** Equal for lines with the same numbers. */
    public int hash(int line) {
        int hash = 0;
        for (double[] column : values) {
            hash = 31 * hash + Double.hashCode(column[line]);
        }
        return hash;
    }

    /** In a table without texts, the first field names the lines. */
    boolean isCode(int column) {
        return hasCodes && column == 0;
    }

    /** Whether most lines take over the number of the line above, as they do a year. Call it after the last line. */
    public boolean isRepeated(int column) {
        int repeated = 0;
        int lines = Math.min(size, MIN_LINES);
        for (int line = 1; line < lines; line++) {
            repeated += values[column][line] != 0 && values[column][line] == values[column][line - 1] ? 1 : 0;
        }
        return 3 * repeated >= 2 * Math.max(lines, MIN_REPEATED);
    }

    boolean isUnreadable(int line, int column) {
        return unreadable[column].get(line);
    }

    /** Whether each line is later than the one before, as in a log. */
    boolean hasOwnTimes() {
        return hasOrderedTimes && !hasSharedTime;
    }

    /** Whether each line has a time, and none is earlier than the one before. */
    boolean hasOrderedTimes() {
        return hasOrderedTimes;
    }

    long time(int line) {
        return times[line];
    }

    /** The number of rows that a line stands for. */
    int rows(int line) {
        return rows[line];
    }

    /** The decimal places that the values of a column need, however they are written. Call it after the last line. */
    int scale(int column) {
        if (scales[column] < 0) {
            int scale = 0;
            double factor = 1;
            for (int line = 0; line < size; line++) {
                while (scale < MAX_SCALE && rows[line] == 1 && hasFraction(values[column][line] * factor)) {
                    scale++;
                    factor *= 10;
                }
            }
            scales[column] = scale;
        }
        return scales[column];
    }

    private static boolean hasFraction(double value) {
        return Math.abs(value - Math.rint(value)) > 1e-6 + 1e-14 * Math.abs(value);
    }
}
