package io.landfall.rows.stored;

import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;

/** Bytes of a Parquet page, with varints and bit-packed numbers. Reading past their end throws an {@link IndexOutOfBoundsException}. */
final class PackedBytes {
    /** Padded, so that a whole word can be read at each byte. */
    private final byte[] bytes;

    private final int length;
    private int at;

    PackedBytes(InputStream page, int length) throws IOException {
        this.length = Objects.checkIndex(length, page.available() + 1);
        this.bytes = new byte[length + Long.BYTES];
        page.readNBytes(bytes, 0, length);
    }

    long varInt() {
        long value = 0;
        for (int shift = 0; ; shift += 7) {
            byte next = bytes[Objects.checkIndex(at++, length)];
            value |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return value;
            }
        }
    }

    long zigZag() {
        long value = varInt();
        return (value >>> 1) ^ -(value & 1);
    }

    /** Moves on by the whole bytes that hold so many bits, and returns the place of the first bit. */
    long pass(long bits) {
        long first = (long) at * Byte.SIZE;
        at = Math.toIntExact(at + (bits + Byte.SIZE - 1) / Byte.SIZE);
        return first;
    }

    /** The number of 0 to 64 bits at a place. */
    long bits(long place, int width) {
        if (place + width > (long) length * Byte.SIZE) {
            throw new IndexOutOfBoundsException("the page ends within its values");
        }
        int first = (int) (place >>> 3);
        int shift = (int) (place & 7);
        long word = EightBytes.at(bytes, first) >>> shift;
        if (shift + width > Long.SIZE) {
            word |= (long) bytes[first + Long.BYTES] << (Long.SIZE - shift);
        }
        return width == Long.SIZE ? word : word & ((1L << width) - 1);
    }
}
