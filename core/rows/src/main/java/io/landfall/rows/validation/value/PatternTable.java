package io.landfall.rows.validation.value;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Matches ASCII texts with one look-up for each byte. A state is a set of {@link PatternPositions}, and each step from it is worked out
 * when a text first needs it. Not thread-safe.
 */
final class PatternTable {
    /** Some patterns have exponentially many. */
    private static final int MAX_STATES = 256;

    private static final int BYTES = 1 << Byte.SIZE;
    private static final int UNKNOWN = -1;

    private final PatternPositions positions;
    private final Map<String, Pattern> characters = new HashMap<>();
    private final List<BitSet> states = new ArrayList<>();
    private final BitSet matching = new BitSet();

    /** At a state's offset plus a byte: the offset of the next state, or 0 if that is not known yet. No step leads to the start. */
    private char[] steps = new char[0];

    enum Result {
        MATCHES,
        DIFFERS,
        /** The text is not ASCII, or needs too many states. */
        UNDECIDED
    }

    PatternTable(PatternPositions positions) {
        this.positions = positions;
        add(BitSet.valueOf(new long[] {1}));
    }

    Result match(byte[] bytes, int start, int length) {
        int state = 0;
        int end = start + length;
        int at = start;
        while (at < end) {
            int next = steps[state + (bytes[at] & 0xFF)];
            state = next == 0 ? learn(state, bytes[at]) : next;
            if (state == UNKNOWN) {
                return Result.UNDECIDED;
            }
            at = endOfRun(state, bytes, at + 1, end);
        }
        return matching.get(state / BYTES) ? Result.MATCHES : Result.DIFFERS;
    }

    /** Skips the bytes that keep a state, as those of {@code [a-z]+} do. These look-ups need not wait for each other. */
    private int endOfRun(int state, byte[] bytes, int from, int to) {
        int at = from;
        while (at < to && steps[state + (bytes[at] & 0xFF)] == state) {
            at++;
        }
        return at;
    }

    private int learn(int offset, byte sign) {
        if (sign < 0 || states.size() == MAX_STATES) {
            return UNKNOWN;
        }
        String text = String.valueOf((char) sign);
        BitSet next = new BitSet();
        positions.after(states.get(offset / BYTES)).stream()
                .filter(position -> characters
                        .computeIfAbsent(positions.character(position), Pattern::compile)
                        .matches(text))
                .forEach(next::set);
        if (!states.contains(next)) {
            add(next);
        }
        steps[offset + sign] = (char) (states.indexOf(next) * BYTES);
        return steps[offset + sign];
    }

    private void add(BitSet state) {
        matching.set(states.size(), positions.mayEndAt(state));
        states.add(state);
        steps = Arrays.copyOf(steps, states.size() * BYTES);
    }
}
