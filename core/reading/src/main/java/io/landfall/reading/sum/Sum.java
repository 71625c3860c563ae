package io.landfall.reading.sum;

import java.util.BitSet;

/**
 * A line whose numbers are those of the lines next to it, added up. A line that is broken down twice has two of these.
 *
 * @param first the first line that it covers, at any level
 * @param last the last such line
 * @param parts the lines that were added, counted from {@code first}; some may be sums themselves
 * @param isExact whether all of its numbers agree, but for rounding
 * @param isDifference whether it has one of two sums less the other
 * @param evidence what the numbers add to the odds that it is a sum, as a power of ten
 */
public record Sum(int line, int first, int last, BitSet parts, boolean isExact, boolean isDifference, double evidence) {

    /** Whether it stands above its parts. */
    public boolean isHead() {
        return line < first;
    }

    public boolean covers(int other) {
        return other >= first && other <= last && other != line;
    }
}
