package io.landfall.format.text;

import java.util.Arrays;

/**
 * Finds the signs of a delimited text, 64 bytes at a time: line ends and two other ASCII characters, such as delimiter
 * and quote. The result is a bit mask, so that a caller's loop runs once for each sign, and not for each byte. Not
 * thread-safe.
 */
public final class SignFinder {
    /** Number of bytes that one mask covers. */
    public static final int WIDTH = Long.SIZE;

    /** Marked at once: enough to keep a vectorized loop busy, few enough to stay in the cache. */
    private static final int PIECE = 16 << 10;

    /** Multiplying by it moves the highest bit of each byte into the highest byte. */
    private static final long GATHER = 0x0002040810204081L;

    private final byte one;
    private final byte other;
    private byte[] text = new byte[0];
    private int end;

    /** For each byte of the current piece: 0x80 if it is a sign, or else 0. */
    private byte[] marks = new byte[0];

    private int pieceStart;

    /** The last offset in the text whose mask is within the current piece. */
    private int lastInPiece;

    /** Creates a finder for LF, CR and two other ASCII characters, which may be equal to each other or to a line end. */
    public SignFinder(byte one, byte other) {
        this.one = one;
        this.other = other;
    }

    /** Starts searching a text, which must not change during the search. */
    public void begin(byte[] bytes, int to) {
        text = bytes;
        end = to;
        lastInPiece = -1;
    }

    /**
     * A bit for each of the next {@link #WIDTH} bytes, set if it is a sign. Bits after the end of the text are 0.
     *
     * @param from an offset in the text, not before that of the previous call
     */
    public long signs(int from) {
        if (from > lastInPiece) {
            markPiece(from);
        }
        int at = from - pieceStart;
        long signs = 0;
        for (int i = 0; i < WIDTH; i += Long.BYTES) {
            signs |= (EightBytes.at(marks, at + i) * GATHER) >>> (Long.SIZE - Long.BYTES) << i;
        }
        return signs;
    }

    private void markPiece(int from) {
        int length = Math.min(PIECE, end - from);
        if (marks.length < length + WIDTH) {
            marks = new byte[length + WIDTH];
        }
        System.arraycopy(text, from, marks, 0, length);
        mark(marks, length, one, other);
        Arrays.fill(marks, length, length + WIDTH, (byte) 0);
        pieceStart = from;
        lastInPiece = from + length == end ? end : from + length - WIDTH;
    }

    /**
     * For ASCII bytes, {@code (a ^ b) - 1} has bit 7 set only if they are equal. The JIT compiler uses vector
     * instructions only while this loop is short, works in place and has no branch; without them it is over ten times
     * slower. Check changes with {@code ./landfall bench loops}.
     */
    private static void mark(byte[] bytes, int length, int one, int other) {
        for (int i = 0; i < length; i++) {
            int b = bytes[i];
            int equal = ((b ^ '\n') - 1) | ((b ^ '\r') - 1) | ((b ^ one) - 1) | ((b ^ other) - 1);
            bytes[i] = (byte) (equal & ~b & 0x80);
        }
    }
}
