package io.landfall.reading.row;

import java.util.Arrays;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The first lines of the records that are no rows, and their notation in {@link Lines#skipped()}. */
public final class SkippedLines {
    private final long[] firsts;
    private final long[] lasts;

    /** Reads the notation. */
    public SkippedLines(String spans) {
        String[] each = spans.isEmpty() ? new String[0] : spans.split(",", -1);
        firsts = new long[each.length];
        lasts = new long[each.length];
        for (int i = 0; i < each.length; i++) {
            int dash = each[i].indexOf('-');
            lasts[i] = Long.parseLong(each[i].substring(dash + 1));
            firsts[i] = dash < 0 ? lasts[i] : Long.parseLong(each[i].substring(0, dash));
        }
    }

    static String notation(SortedMap<Long, Long> spans) {
        return spans.entrySet().stream()
                .map(span -> span.getKey() + (span.getKey().equals(span.getValue()) ? "" : "-" + span.getValue()))
                .collect(Collectors.joining(","));
    }

    /** How many are from one line to before another. */
    public long count(long from, long to) {
        int found = Arrays.binarySearch(lasts, from);
        long count = 0;
        for (int i = found < 0 ? -found - 1 : found; i < firsts.length && firsts[i] < to; i++) {
            count += Math.min(lasts[i] + 1, to) - Math.max(firsts[i], from);
        }
        return count;
    }

    /** Whether a record that starts in this line is no row. */
    public boolean contains(long line) {
        return count(line, line + 1) > 0;
    }
}
