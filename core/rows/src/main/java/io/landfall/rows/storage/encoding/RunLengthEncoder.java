package io.landfall.rows.storage.encoding;

/**
 * Parquet's RLE/bit-packing hybrid encoding for dictionary ids and definition levels. It encodes a whole page at once,
 * so that the length of each run is known in advance.
 *
 * @see <a href="https://parquet.apache.org/docs/file-format/data-pages/encodings/">Run length encoding, bit packing
 *     hybrid</a>
 */
final class RunLengthEncoder {
    private static final int GROUP = 8;

    /** Minimum length of a run; shorter ones are smaller when bit-packed. */
    private static final int SHORTEST_RUN = 16;

    private RunLengthEncoder() {}

    /**
     * Encodes integers.
     *
     * @param width bits per value; 0 if all values are 0
     */
    static void encode(int[] values, int count, int width, LittleEndianBuffer out) {
        int i = 0;
        int packedFrom = 0;
        while (i < count) {
            // One comparison rules out most runs; counting short ones would be mispredicted.
            int last = Math.min(count, i + SHORTEST_RUN) - 1;
            int run = ((values[i] ^ values[last]) | (values[i] ^ values[(i + last) >>> 1])) == 0
                    ? run(values, i, count)
                    : 0;
            if (run >= SHORTEST_RUN || (run == count - i && packedFrom == i)) {
                pack(values, packedFrom, i, width, out);
                encodeRun(values[i], run, width, out);
                i += run;
                packedFrom = i;
            } else {
                i = Math.min(count, i + GROUP);
            }
        }
        pack(values, packedFrom, count, width, out);
    }

    private static int run(int[] values, int from, int count) {
        int value = values[from];
        int i = from + 1;
        while (i < count && values[i] == value) {
            i++;
        }
        return i - from;
    }

    static void encodeRun(int value, int times, int width, LittleEndianBuffer out) {
        out.putVarInt((long) times << 1);
        for (int bits = 0; bits < width; bits += Byte.SIZE) {
            out.putByte(value >>> bits);
        }
    }

    /** Bit-packs values in groups of eight. The last group is padded with zeros. */
    private static void pack(int[] values, int from, int to, int width, LittleEndianBuffer out) {
        if (from == to) {
            return;
        }
        int groups = (to - from + GROUP - 1) / GROUP;
        out.putVarInt(((long) groups << 1) | 1);
        int whole = width <= LittleEndianBuffer.MAX_GROUP_WIDTH ? (to - from) / GROUP : 0;
        out.putGroups(values, from, whole, width);
        long pending = 0;
        int bits = 0;
        for (int i = from + whole * GROUP; i < to; i++) {
            pending |= (long) values[i] << bits;
            bits += width;
            if (bits >= Integer.SIZE) {
                out.putInt((int) pending);
                pending >>>= Integer.SIZE;
                bits -= Integer.SIZE;
            }
        }
        bits += (groups * GROUP - (to - from)) * width;
        for (; bits > 0; bits -= Byte.SIZE) {
            out.putByte((int) pending);
            pending >>>= Byte.SIZE;
        }
    }
}
