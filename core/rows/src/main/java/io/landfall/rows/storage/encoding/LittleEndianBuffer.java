package io.landfall.rows.storage.encoding;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.apache.parquet.bytes.BytesInput;

/** A growing byte buffer in Parquet's byte order, little endian. */
final class LittleEndianBuffer {
    static final int MAX_GROUP_WIDTH = 15;

    private static final VarHandle INTS = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private byte[] bytes = new byte[256];
    private int used;

    int size() {
        return used;
    }

    void clear() {
        used = 0;
    }

    /** The bytes, valid until the buffer is changed. */
    BytesInput content() {
        return BytesInput.from(bytes, 0, used);
    }

    /** The array, valid until the buffer is changed. */
    byte[] array() {
        return bytes;
    }

    int getInt(int at) {
        return (int) INTS.get(bytes, at);
    }

    /** Ensures capacity for more bytes. */
    void reserve(int more) {
        if (bytes.length - used < more) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(used, more), Math.min(bytes.length, 1 << 29) * 2));
        }
    }

    void putByte(int value) {
        reserve(1);
        bytes[used++] = (byte) value;
    }

    void putInt(int value) {
        reserve(Integer.BYTES);
        INTS.set(bytes, used, value);
        used += Integer.BYTES;
    }

    void setInt(int at, int value) {
        INTS.set(bytes, at, value);
    }

    void putLong(long value) {
        reserve(Long.BYTES);
        LONGS.set(bytes, used, value);
        used += Long.BYTES;
    }

    void put(byte[] source, int start, int length) {
        reserve(length);
        System.arraycopy(source, start, bytes, used, length);
        used += length;
    }

    void put(LittleEndianBuffer source) {
        put(source.bytes, 0, source.used);
    }

    /** Bit-packs whole groups of eight values of at most {@link #MAX_GROUP_WIDTH} bits. */
    void putGroups(int[] values, int from, int groups, int width) {
        reserve(groups * width + 2 * Long.BYTES);
        byte[] target = bytes;
        int start = used;
        for (int group = 0; group < groups; group++) {
            long low = four(values, from + Byte.SIZE * group, width);
            long high = four(values, from + Byte.SIZE * group + 4, width);
            LONGS.set(target, start + group * width, low | (high << (4 * width)));
            LONGS.set(target, start + group * width + Long.BYTES, high >>> (Long.SIZE - 4 * width));
        }
        used += groups * width;
    }

    private static long four(int[] values, int at, int width) {
        return (values[at] | (values[at + 1] << width))
                | ((long) (values[at + 2] | (values[at + 3] << width)) << (2 * width));
    }

    /** Writes an unsigned integer as a varint. */
    void putVarInt(long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            putByte((int) (rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        putByte((int) rest);
    }
}
