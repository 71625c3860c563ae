package io.landfall.rows.stored;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** A hash of 128 bits for each row of a block. It is a sum over the values, so their order and missing ones don't change it. */
public final class RowHashes {
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    public final long[] high;
    public final long[] low;
    /** Rows that lack a part of their key. */
    public final boolean[] unpaired;

    public RowHashes(int size) {
        high = new long[size];
        low = new long[size];
        unpaired = new boolean[size];
    }

    /** Adds a column. Doubles of a key count with all their digits. */
    RowHashes add(String name, Cells cells, boolean isKey) {
        long seed = isKey ? 1 : 2;
        for (int i = 0; i < name.length(); i++) {
            seed = mix(seed + name.charAt(i));
        }
        boolean isDouble = cells.type.kind() == CellType.Kind.DOUBLE;
        for (int row = 0; row < high.length; row++) {
            if (cells.missing[row]) {
                unpaired[row] |= isKey;
            } else if (cells.isText(row)) {
                addText(row, seed, cells.bytes(row));
            } else if (isDouble) {
                double value = Double.longBitsToDouble(cells.numbers[row]);
                add(row, seed, Double.doubleToLongBits(isKey ? value + 0.0 : Digits.rounded(value)));
            } else {
                add(row, seed, cells.numbers[row]);
            }
        }
        return this;
    }

    public void add(int row, long seed, long value) {
        high[row] += mix(value + seed);
        low[row] += mixAgain(value ^ Long.reverseBytes(seed));
    }

    private void addText(int row, long seed, byte[] text) {
        long one = mix(seed + text.length);
        long other = mixAgain(seed - text.length);
        int at = 0;
        for (; at + Long.BYTES <= text.length; at += Long.BYTES) {
            long word = (long) WORDS.get(text, at);
            one = mix(one ^ word);
            other = mixAgain(other + word) + one;
        }
        long tail = 0;
        for (; at < text.length; at++) {
            tail = (tail << Byte.SIZE) | Byte.toUnsignedLong(text[at]);
        }
        high[row] += mix(one ^ tail);
        low[row] += mixAgain(other + tail);
    }

    /** The finalizer of SplitMix64. */
    public static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }

    /** The finalizer of MurmurHash3. */
    private static long mixAgain(long value) {
        long bits = (value ^ (value >>> 33)) * 0xff51afd7ed558ccdL;
        bits = (bits ^ (bits >>> 33)) * 0xc4ceb9fe1a85ec53L;
        return bits ^ (bits >>> 33);
    }
}
