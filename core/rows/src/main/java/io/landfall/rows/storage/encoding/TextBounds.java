package io.landfall.rows.storage.encoding;

import io.landfall.format.text.EightBytes;
import java.util.Arrays;
import org.apache.parquet.column.statistics.Statistics;
import org.apache.parquet.io.api.Binary;

/** The minimum and maximum of some texts in one array. Their first eight bytes decide most comparisons. */
final class TextBounds {
    private final byte[] bytes;
    private final Bound minimum = new Bound();
    private final Bound maximum = new Bound();
    private boolean isEmpty = true;

    private static final class Bound {
        private long prefix;
        private int start;
        private int end;

        void set(long newPrefix, int newStart, int newEnd) {
            prefix = newPrefix;
            start = newStart;
            end = newEnd;
        }
    }

    TextBounds(byte[] bytes) {
        this.bytes = bytes;
    }

    void add(int start, int length) {
        long word = length == 0 ? 0 : EightBytes.upToEight(bytes, start, length);
        long prefix = Long.reverseBytes(word) ^ Long.MIN_VALUE; // in the order of unsigned bytes
        int end = start + length;
        if (isEmpty || prefix < minimum.prefix || (prefix == minimum.prefix && compare(start, end, minimum) < 0)) {
            minimum.set(prefix, start, end);
        }
        if (isEmpty || prefix > maximum.prefix || (prefix == maximum.prefix && compare(start, end, maximum) > 0)) {
            maximum.set(prefix, start, end);
        }
        isEmpty = false;
    }

    private int compare(int start, int end, Bound other) {
        return Arrays.compareUnsigned(bytes, start, end, bytes, other.start, other.end);
    }

    void addTo(Statistics<?> statistics) {
        if (!isEmpty) {
            statistics.updateStats(Binary.fromConstantByteArray(Arrays.copyOfRange(bytes, minimum.start, minimum.end)));
            statistics.updateStats(Binary.fromConstantByteArray(Arrays.copyOfRange(bytes, maximum.start, maximum.end)));
        }
    }
}
