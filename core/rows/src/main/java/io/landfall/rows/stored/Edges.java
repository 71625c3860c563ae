package io.landfall.rows.stored;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rows of a file at its first and its last time. The files of a log often meet within one second; their edges then show that they
 * share no row, and neither is read.
 */
public record Edges(Edge first, Edge last) {
    static final int MAX_ROWS = 32;

    /**
     * The rows with one time.
     *
     * @param hashes of {@link RowShape#probed} columns; none if the rows are too many
     */
    public record Edge(long time, List<Integer> hashes) {
        public Edge {
            hashes = hashes.size() > MAX_ROWS ? List.of() : List.copyOf(hashes);
        }

        private Edge or(Edge other, boolean isOuter) {
            if (time != other.time) {
                return isOuter ? this : other;
            }
            return new Edge(
                    time,
                    hashes.isEmpty() || other.hashes.isEmpty()
                            ? List.of()
                            : Stream.concat(hashes.stream(), other.hashes.stream())
                                    .toList());
        }

        private boolean onlyMeets(Edge other) {
            return time == other.time
                    && !hashes.isEmpty()
                    && !other.hashes.isEmpty()
                    && Collections.disjoint(hashes, other.hashes);
        }
    }

    /** Those of the rows of both. */
    Edges plus(Edges other) {
        return new Edges(
                first.or(other.first, first.time < other.first.time), last.or(other.last, last.time > other.last.time));
    }

    /** Whether one file ends when the other begins, with other rows. */
    public boolean onlyMeet(Edges other) {
        return last.onlyMeets(other.first) || first.onlyMeets(other.last);
    }
}
