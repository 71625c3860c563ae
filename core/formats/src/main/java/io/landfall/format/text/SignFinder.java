package io.landfall.format.text;

import java.util.Arrays;

/**
 * Finds up to three ASCII characters in a text, such as its delimiter and line ends, 64 bytes at a time.
 * The result is a bit mask, so that a caller's loop runs once for each sign, and not for each byte. Not
 * thread-safe.
 */
public final class SignFinder {
    /** Number of bytes that one mask covers. */
    public static final int WIDTH = Long.SIZE;

    /** Marked at once: enough to keep a vectorized loop busy, few enough to stay in the cache. */
    private static final int PIECE = 4 << 10;

    private static final byte[] NO_MARKS = new byte[PIECE];

    /** Multiplying by it moves the highest bit of each byte into the highest byte. */
    private static final long GATHER = 0x0002040810204081L;

    private final byte first;
    private final byte second;
    private final byte third;
    private byte[] text = new byte[0];
    private int end;

    /** For each byte of the current piece: 0x80 if it is a sign, or else 0. */
    private byte[] marks = new byte[0];

    private int pieceStart;
    private boolean isPieceEmpty;

    /** The last offset in the text whose mask is within the current piece. */
    private int lastInPiece;

    /** The characters may be equal. */
    public SignFinder(byte first, byte second, byte third) {
        this.first = first;
        this.second = second;
        this.third = third;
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
     * @param from an offset in the text; the search is fast if offsets ascend
     */
    public long signs(int from) {
        if (from > lastInPiece || from < pieceStart) {
            markPiece(from);
        }
        if (isPieceEmpty) {
            return 0;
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
        mark(marks, length, first, second, third);
        isPieceEmpty = Arrays.equals(marks, 0, length, NO_MARKS, 0, length);
        Arrays.fill(marks, length, length + WIDTH, (byte) 0);
        pieceStart = from;
        lastInPiece = from + length == end ? end : from + length - WIDTH;
    }

    /**
     * For ASCII bytes, {@code (a ^ b) - 1} has bit 7 set only if they are equal. The JIT compiler uses vector
     * instructions only while this loop is short, works in place and has no branch; without them it is over ten times
     * slower. Check changes with {@code ./landfall bench loops}.
     */
    private static void mark(byte[] bytes, int length, int first, int second, int third) {
        for (int i = 0; i < length; i++) {
            int b = bytes[i];
            int equal = ((b ^ first) - 1) | ((b ^ second) - 1) | ((b ^ third) - 1);
            bytes[i] = (byte) (equal & ~b & 0x80);
        }
    }
}
