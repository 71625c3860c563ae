package io.landfall.format.text;

/**
 * Checks that bytes are well-formed UTF-8 (RFC 3629), without a branch on their values. A state is a number of bits: the row of a
 * byte has six bits for each state, so that one shift finds the next state.
 */
public final class Utf8Bytes {
    private static final int BITS = 6;
    private static final long HIGHEST_BITS = 0x8080808080808080L;
    private static final long[] ROWS = new long[1 << Byte.SIZE];

    /** A byte without a step leads to the first state, which has none either. */
    private enum State {
        INVALID,
        WHOLE,
        ONE_MISSING,
        TWO_MISSING,
        THREE_MISSING,
        AFTER_E0,
        AFTER_ED,
        AFTER_F0,
        AFTER_F4;

        @SuppressWarnings("EnumOrdinal") // never stored
        long shift() {
            return (long) ordinal() * BITS;
        }
    }

    private static final long WHOLE = State.WHOLE.shift();

    static {
        step(State.WHOLE, 0x00, 0x7F, State.WHOLE);
        step(State.WHOLE, 0xC2, 0xDF, State.ONE_MISSING);
        step(State.WHOLE, 0xE0, 0xE0, State.AFTER_E0);
        step(State.WHOLE, 0xE1, 0xEC, State.TWO_MISSING);
        step(State.WHOLE, 0xED, 0xED, State.AFTER_ED);
        step(State.WHOLE, 0xEE, 0xEF, State.TWO_MISSING);
        step(State.WHOLE, 0xF0, 0xF0, State.AFTER_F0);
        step(State.WHOLE, 0xF1, 0xF3, State.THREE_MISSING);
        step(State.WHOLE, 0xF4, 0xF4, State.AFTER_F4);
        step(State.ONE_MISSING, 0x80, 0xBF, State.WHOLE);
        step(State.TWO_MISSING, 0x80, 0xBF, State.ONE_MISSING);
        step(State.THREE_MISSING, 0x80, 0xBF, State.TWO_MISSING);
        step(State.AFTER_E0, 0xA0, 0xBF, State.ONE_MISSING);
        step(State.AFTER_ED, 0x80, 0x9F, State.ONE_MISSING);
        step(State.AFTER_F0, 0x90, 0xBF, State.TWO_MISSING);
        step(State.AFTER_F4, 0x80, 0x8F, State.TWO_MISSING);
    }

    private Utf8Bytes() {}

    private static void step(State from, int firstByte, int lastByte, State to) {
        for (int code = firstByte; code <= lastByte; code++) {
            ROWS[code] |= to.shift() << from.shift();
        }
    }

    /** Whether a range consists of whole characters. */
    public static boolean areValid(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && (EightBytes.upToEight(bytes, at, to - at) & HIGHEST_BITS) == 0) {
            at += Long.BYTES;
        }
        long state = WHOLE;
        for (; at < to; at++) {
            state = ROWS[bytes[at] & 0xFF] >>> state; // a shift uses only the lowest six bits
        }
        return (state & ((1 << BITS) - 1)) == WHOLE;
    }
}
