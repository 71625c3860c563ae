package io.landfall.drafting.sample;

import io.landfall.format.text.EightBytes;

/** Finds the cells of one field that a draft should examine, by hashes of their bytes. */
final class SeenCells {
    /** Enough for the days of a year, of which one may show the order of day and month. */
    private static final int MAX_VALUES = 400;

    private static final int MAX_SHAPES = 1_000;

    /** A word that recurs raises a question, so the first cell of a shape is not enough. */
    private static final int EXAMPLES = 3;

    /** A field with too many shapes still has so many examples for the search for the charset. */
    private static final int MAX_NOT_ASCII = 200;

    private static final long MIX = 0x9E3779B97F4A7C15L;
    private static final long HIGH_BITS = EightBytes.ONES << 7;

    private HashCounts values = new HashCounts();
    private HashCounts shapes = new HashCounts();
    private HashCounts all = new HashCounts();
    private boolean isRepeated;
    private int empty;
    private int notAscii;

    /** A copy that finds the same cells unusual, and has compared none. */
    SeenCells copy() {
        SeenCells copy = new SeenCells();
        copy.values = values.copy();
        copy.shapes = shapes.copy();
        copy.empty = empty;
        copy.notAscii = notAscii;
        return copy;
    }

    /** Adds a cell. Returns whether it has a new value of a field with few values, or is among the first of its shape. */
    boolean isUnusual(byte[] data, int start, int length) {
        if (length == 0) {
            return empty < EXAMPLES && ++empty > 0;
        }
        boolean isNew = values.size() < MAX_VALUES && values.add(value(data, start, length)) == 1;
        if (shapes.size() < MAX_SHAPES) {
            return shapes.add(shape(data, start, length)) <= EXAMPLES || isNew;
        }
        if (notAscii < MAX_NOT_ASCII && !EightBytes.areAscii(data, start, start + length)) {
            notAscii++;
            return true;
        }
        return isNew;
    }

    /** Compares a cell with all that were compared before. */
    void compare(byte[] data, int start, int length) {
        if (!isRepeated && length > 0 && all.add(hash(data, start, length)) > 1) {
            isRepeated = true;
            all = new HashCounts();
        }
    }

    /** Whether two compared cells are equal. */
    boolean isRepeated() {
        return isRepeated;
    }

    /** Of a timestamp only the day counts. */
    private static long value(byte[] data, int start, int length) {
        boolean beginsWithDigit = data[start] >= '0' && data[start] <= '9';
        return hash(data, start, beginsWithDigit ? Math.min(length, Long.BYTES) : length);
    }

    private static long hash(byte[] data, int start, int length) {
        long hash = length;
        for (int at = 0; at < length; at += Long.BYTES) {
            hash = mixed(hash, word(data, start + at, length - at));
        }
        return hash;
    }

    /** Equal for cells that differ only in digits, unless the first is a zero. */
    private static long shape(byte[] data, int start, int length) {
        long hash = mixed(length, data[start] == '0' ? MIX : 0);
        for (int at = 0; at < length; at += Long.BYTES) {
            long word = word(data, start + at, length - at);
            long fromZero = word ^ ('0' * EightBytes.ONES);
            long digits = ~(((fromZero & ~HIGH_BITS) + (0x80 - 10) * EightBytes.ONES) | fromZero) & HIGH_BITS;
            hash = mixed(hash, word & ~((digits >>> 7) * 0x0F));
        }
        return hash;
    }

    /** Eight bytes, of which those behind the cell are 0. The data goes on for so long. */
    private static long word(byte[] data, int offset, int left) {
        return EightBytes.at(data, offset) & (-1L >>> (Long.SIZE - Byte.SIZE * Math.min(left, Long.BYTES)));
    }

    private static long mixed(long hash, long word) {
        long product = (hash * MIX + word) * MIX;
        return product ^ (product >>> Integer.SIZE);
    }
}
