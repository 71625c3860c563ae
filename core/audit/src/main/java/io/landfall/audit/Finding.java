package io.landfall.audit;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import java.util.List;

/**
 * A fault of a reading.
 *
 * @param lines where it is, in order; none if it is about a whole column
 * @param text the fault, and what to do
 */
public record Finding(Kind kind, int entry, String sheet, List<Long> lines, Message text) {

    public Finding {
        lines = List.copyOf(lines);
    }

    /** What is wrong. */
    public enum Kind {
        /** Lines that look like the stored rows are in none. */
        LOST_ROWS,
        /** Other lines or a column have figures that are in no row, and are not derived from rows. */
        LOST,
        /** A total that the file states differs from the sum of its rows. */
        OWN_TOTAL,
        /** A stored row is the sum of others. */
        TWICE,
        /** A stored row is a header, or the rows are not the file's table. */
        FOREIGN,
        /** A stored value is not in its line. */
        INVENTED,
        /** From some row on, the amounts are in another column. */
        MOVED,
        /** Day and month seem to be swapped in some dates. */
        DATES;

        /** The released name under which it is reported. */
        public Check.Kind check() {
            return switch (this) {
                case LOST_ROWS, LOST, INVENTED, MOVED -> Check.Kind.NOTHING_LEFT_BEHIND;
                case OWN_TOTAL -> Check.Kind.OWN_TOTAL;
                case TWICE, FOREIGN -> Check.Kind.NO_SUMS_AMONG_ROWS;
                case DATES -> Check.Kind.DATE_AND_SENDER;
            };
        }
    }

    /** Of a table that is not named yet. */
    Finding(Kind kind, List<Long> lines, Message text) {
        this(kind, 0, "", lines, text);
    }

    public Check check() {
        return new Check(kind.check(), Check.State.FAILS, text);
    }
}
