package io.landfall.format.text;

/** Checks UTF-8 eight bytes at a time, without a branch on their values. */
public final class Utf8Words {
    private static final long HIGHEST_BITS = 0x8080808080808080L;

    private Utf8Words() {}

    /**
     * Whether a range is valid UTF-8 whose characters are below U+0800, or from U+1000 to U+FFFF without U+D000 to U+DFFF. Valid
     * text with other characters, such as emoji, needs a decoder.
     */
    public static boolean areCommon(byte[] bytes, int from, int to) {
        long wrong = 0;
        long expected = 0;
        for (int at = from; at < to; at += Long.BYTES) {
            long word = EightBytes.upToEight(bytes, at, to - at);
            // Only the highest bit of each byte counts. A shift moves the lower bits there.
            long leads = word & word << 1 & HIGHEST_BITS;
            long longLeads = leads & word << 2;
            long continuations = word & ~(word << 1);
            long overlong = leads & ~longLeads & ~anyBit(word & (0x1E * EightBytes.ONES));
            long low = word & (0x0F * EightBytes.ONES);
            long rare = longLeads & (word << 3 | ~anyBit(low) | ~anyBit(low ^ (0x0D * EightBytes.ONES)));
            wrong |= (continuations ^ (expected | leads << 8 | longLeads << 16)) | overlong | rare;
            expected = leads >>> 56 | longLeads >>> 48;
        }
        return ((wrong | expected) & HIGHEST_BITS) == 0;
    }

    /** Sets the highest bit of each byte from 1 to 127. */
    private static long anyBit(long word) {
        return word + 0x7F * EightBytes.ONES;
    }
}
