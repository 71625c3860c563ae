package io.landfall.rows.stored;

import io.landfall.format.record.ShortestDecimal;
import io.landfall.rows.batch.ColumnVector;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * One column of a block. A cell is missing, a number, or a text. A column of any type can have texts: they are values of an earlier
 * contract that its type can't hold.
 */
public final class Cells {
    private static final int BYTES_PER_TEXT = 24;

    public final CellType type;
    public final boolean[] missing;
    /** As in {@link ColumnVector.Longs}; of doubles their bits. */
    public final long[] numbers;

    private byte[][] texts = new byte[0][];

    /** The texts that an earlier row of the part has too, in the same array. They add no weight. */
    private boolean[] shared = new boolean[0];

    Cells(CellType type, int size) {
        this.type = type;
        this.missing = new boolean[size];
        this.numbers = new long[type.kind() == CellType.Kind.TEXT ? 0 : size];
    }

    public static Cells absent(int size) {
        Cells cells = new Cells(CellType.TEXT, size);
        Arrays.fill(cells.missing, true);
        return cells;
    }

    static Cells of(CellType type, ColumnVector vector, int[] selection, int size) {
        Cells cells = new Cells(type, size);
        for (int i = 0; vector.hasMissing() && i < size; i++) {
            cells.missing[i] = vector.isMissing(selection[i]);
        }
        if (vector instanceof ColumnVector.Longs longs) {
            long[] values = longs.values();
            for (int i = 0; i < size; i++) {
                cells.numbers[i] = values[selection[i]];
            }
        } else if (vector instanceof ColumnVector.Doubles doubles) {
            for (int i = 0; i < size; i++) {
                cells.numbers[i] = Double.doubleToRawLongBits(doubles.value(selection[i]));
            }
        } else if (vector instanceof ColumnVector.Texts all) {
            for (int i = 0; i < size; i++) {
                if (!cells.missing[i]) {
                    int start = all.start(selection[i]);
                    cells.setText(i, Arrays.copyOfRange(all.bytes(), start, start + all.length(selection[i])));
                }
            }
        }
        return cells;
    }

    public int size() {
        return missing.length;
    }

    public boolean isText(int row) {
        return texts.length > 0 && texts[row] != null;
    }

    public byte[] bytes(int row) {
        return texts[row];
    }

    void setText(int row, byte[] utf8) {
        if (texts.length == 0) {
            texts = new byte[size()][];
        }
        texts[row] = utf8;
    }

    void shareText(int row, byte[] utf8) {
        if (shared.length == 0) {
            shared = new boolean[size()];
        }
        shared[row] = true;
        setText(row, utf8);
    }

    private boolean isShared(int row) {
        return shared.length > 0 && shared[row];
    }

    Cells select(int[] rows) {
        Cells some = new Cells(type, rows.length);
        for (int i = 0; i < rows.length; i++) {
            if (missing[rows[i]]) {
                some.missing[i] = true;
            } else if (isShared(rows[i])) {
                some.shareText(i, texts[rows[i]]);
            } else if (isText(rows[i])) {
                some.setText(i, texts[rows[i]]);
            } else {
                some.numbers[i] = numbers[rows[i]];
            }
        }
        return some;
    }

    /** The exact value, times in ISO 8601; empty if it is missing. */
    public String text(int row) {
        if (missing[row]) {
            return "";
        }
        return switch (isText(row) ? CellType.Kind.TEXT : type.kind()) {
            case TEXT -> new String(texts[row], StandardCharsets.UTF_8);
            case EXACT -> BigDecimal.valueOf(numbers[row], type.scale()).toPlainString();
            case DOUBLE ->
                ShortestDecimal.of(Double.longBitsToDouble(numbers[row])).replaceFirst("\\.0$", "");
            case BOOLEAN -> Boolean.toString(numbers[row] != 0);
            case DATE -> LocalDate.ofEpochDay(numbers[row]).toString();
            case TIME -> Micros.time(numbers[row]).format(DateTimeFormatter.ISO_LOCAL_TIME);
            case LOCAL_TIMESTAMP -> Micros.time(numbers[row]).format(DateTimeFormatter.ISO_LOCAL_DATE_TIME);
            case INSTANT -> Micros.time(numbers[row]).toInstant(ZoneOffset.UTC).toString();
        };
    }

    /** The value for a writer of rows. SQL may give the time 24:00. */
    @Nullable
    Object value(int row) {
        if (missing[row]) {
            return null;
        }
        return switch (isText(row) ? CellType.Kind.TEXT : type.kind()) {
            case TEXT -> text(row);
            case EXACT ->
                type.scale() == 0 ? Long.valueOf(numbers[row]) : BigDecimal.valueOf(numbers[row], type.scale());
            case DOUBLE -> Double.longBitsToDouble(numbers[row]);
            case BOOLEAN -> numbers[row] != 0;
            case DATE -> LocalDate.ofEpochDay(numbers[row]);
            case TIME ->
                numbers[row] == Micros.PER_DAY
                        ? LocalTime.MAX
                        : Micros.time(numbers[row]).toLocalTime();
            case LOCAL_TIMESTAMP -> Micros.time(numbers[row]);
            case INSTANT -> Micros.time(numbers[row]).atOffset(ZoneOffset.UTC);
        };
    }

    /** An estimate of its size in memory. */
    long weight() {
        long bytes = 4 * BYTES_PER_TEXT + size() + (long) Long.BYTES * numbers.length;
        for (int row = 0; row < texts.length; row++) {
            bytes += texts[row] == null || isShared(row) ? Integer.BYTES : BYTES_PER_TEXT + texts[row].length;
        }
        return bytes + shared.length;
    }
}
