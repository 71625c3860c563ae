package io.landfall.history.comparison;

import io.landfall.rows.stored.Bounds;
import java.util.Arrays;
import java.util.BitSet;

/** The times of a block's rows. Rows that follow each other and have one time are a run, as the sales of a day are. */
final class TimeRuns {
    /** A time, the number of the first row, and that behind the last. */
    private static final int WORDS_PER_RUN = 3;

    static final int MAX_BYTES_PER_ROW = WORDS_PER_RUN * Long.BYTES;

    private final long[] words;

    TimeRuns(long[] times, long[] rowNumbers) {
        long[] runs = new long[WORDS_PER_RUN];
        int length = 0;
        for (int from = 0; from < times.length; ) {
            int to = from + 1;
            while (to < times.length && times[to] == times[from] && rowNumbers[to] == rowNumbers[to - 1] + 1) {
                to++;
            }
            runs = length < runs.length ? runs : Arrays.copyOf(runs, 4 * length);
            runs[length++] = times[from];
            runs[length++] = rowNumbers[from];
            runs[length++] = rowNumbers[to - 1] + 1;
            from = to;
        }
        words = Arrays.copyOf(runs, length);
    }

    /** Sets the numbers of the rows within a span. */
    void mark(Bounds span, BitSet rows) {
        for (int at = 0; at < words.length; at += WORDS_PER_RUN) {
            if (words[at] >= span.first() && words[at] <= span.last()) {
                rows.set(Math.toIntExact(words[at + 1]), Math.toIntExact(words[at + 2]));
            }
        }
    }

    long weight() {
        return (long) Long.BYTES * words.length;
    }
}
