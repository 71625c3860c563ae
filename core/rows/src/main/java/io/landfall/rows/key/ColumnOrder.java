package io.landfall.rows.key;

/** Follows the numbers of one column of a key through a split: their bounds, and whether they are sorted. */
public final class ColumnOrder {
    private long least = Long.MAX_VALUE;
    private long greatest = Long.MIN_VALUE;
    private long previous;
    private boolean ascends = true;
    private boolean descends = true;
    private boolean isStrict = true;
    private long headEnd;
    private long tailStart;

    public void add(long number, long position) {
        isStrict &= number > greatest || number < least;
        least = Math.min(least, number);
        greatest = Math.max(greatest, number);
        if (ascends || descends) {
            ascends &= number == greatest;
            descends &= number == least;
            headEnd = least == greatest ? position : headEnd;
            tailStart = number == previous ? tailStart : position;
            previous = number;
        }
    }

    /** Whether each number was outside the bounds of the earlier ones, so that no key has repeated. */
    public boolean isStrict() {
        return isStrict;
    }

    KeyFile.Span bounds() {
        return new KeyFile.Span(least, greatest);
    }

    /** The last position with the first number. */
    long headEnd() {
        return headEnd;
    }

    /** The first position with the last number. */
    long tailStart() {
        return tailStart;
    }

    /** How many positions are between these two; 0 if the numbers are not sorted. */
    long inner() {
        return ascends || descends ? Math.max(0, tailStart - headEnd - 1) : 0;
    }
}
