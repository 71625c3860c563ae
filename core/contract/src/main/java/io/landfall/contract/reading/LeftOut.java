package io.landfall.contract.reading;

import java.util.List;

/**
 * Lines of one kind that are no rows.
 *
 * @param first the numbers of the first few, from 1
 */
public record LeftOut(Kind kind, long count, List<Long> first) {
    /** How many line numbers are kept. */
    public static final int MAX_NAMED = 5;

    public LeftOut {
        first = List.copyOf(first);
    }

    /** Why a line is no row. */
    public enum Kind {
        TITLE,
        BLANK,
        SEPARATOR,
        REPEATED_HEADER,
        UNITS,
        GROUP_HEADING,
        SUBTOTAL,
        TOTAL,
        FOOTER
    }
}
