package io.landfall.rows.stored;

import java.util.Arrays;

/** No text of a column is below the first or above the last, by their bytes in UTF-8. No row lacks a text. */
public final class TextBounds {
    private final byte[] first;
    private final byte[] last;

    TextBounds(byte[] first, byte[] last) {
        this.first = first;
        this.last = last;
    }

    public TextBounds plus(TextBounds other) {
        return new TextBounds(
                Arrays.compareUnsigned(first, other.first) <= 0 ? first : other.first,
                Arrays.compareUnsigned(last, other.last) >= 0 ? last : other.last);
    }

    public boolean overlaps(TextBounds other) {
        return Arrays.compareUnsigned(first, other.last) <= 0 && Arrays.compareUnsigned(other.first, last) <= 0;
    }

    public long weight() {
        return (long) first.length + last.length;
    }
}
