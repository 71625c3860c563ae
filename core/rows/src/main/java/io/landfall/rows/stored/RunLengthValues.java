package io.landfall.rows.stored;

import org.apache.parquet.column.values.ValuesReader;

/** Reads Parquet's RLE/bit-packing hybrid: definition levels and dictionary ids. Unlike Parquet's reader, it skips without decoding. */
final class RunLengthValues extends ValuesReader {
    private final PackedBytes bytes;
    private final int width;

    /** Values that are left of the current run. */
    private long left;

    /** The first bit of the next value. */
    private long place;

    /** Bits from one value to the next; 0 in a run of equal values. */
    private int step;

    RunLengthValues(PackedBytes bytes, int width) {
        this.bytes = bytes;
        this.width = width;
    }

    /** Plain booleans are one bit-packed run without a header. */
    static RunLengthValues ofBooleans(PackedBytes bytes) {
        RunLengthValues values = new RunLengthValues(bytes, 1);
        values.left = Long.MAX_VALUE;
        values.step = 1;
        return values;
    }

    @Override
    public int readInteger() {
        inRun(1);
        int value = (int) bytes.bits(place, width);
        advance(1);
        return value;
    }

    @Override
    public boolean readBoolean() {
        return readInteger() != 0;
    }

    @Override
    public void skip() {
        skip(1);
    }

    @Override
    public void skip(int count) {
        for (int rest = count; rest > 0; ) {
            int some = inRun(rest);
            advance(some);
            rest -= some;
        }
    }

    /** Skips values of one bit, and returns how many of them are 1. */
    int skipAndCount(int count) {
        int ones = 0;
        for (int rest = count; rest > 0; ) {
            int some = inRun(Math.min(rest, Long.SIZE));
            ones += step == 0 ? some * (int) bytes.bits(place, 1) : Long.bitCount(bytes.bits(place, some));
            advance(some);
            rest -= some;
        }
        return ones;
    }

    /** Skips values of one bit if one run of 1 has them all, and returns whether it did. */
    boolean skipIfAllOnes(int count) {
        boolean areOnes = inRun(count) == count && step == 0 && bytes.bits(place, 1) == 1;
        advance(areOnes ? count : 0);
        return areOnes;
    }

    /** How many of the wanted values the current run has. Begins the next run if it has none. */
    private int inRun(int wanted) {
        while (left == 0) {
            long header = Integer.toUnsignedLong((int) bytes.varInt());
            boolean isPacked = (header & 1) != 0;
            left = (header >>> 1) * (isPacked ? Byte.SIZE : 1);
            step = isPacked ? width : 0;
            place = bytes.pass(isPacked ? left * width : width);
        }
        return (int) Math.min(left, wanted);
    }

    private void advance(int count) {
        left -= count;
        place += (long) count * step;
    }
}
