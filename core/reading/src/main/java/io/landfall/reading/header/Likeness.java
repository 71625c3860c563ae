package io.landfall.reading.header;

import io.landfall.audit.folder.ColumnValues;
import io.landfall.reading.header.HeaderHistory.Field;

/**
 * The table of weights for the claim that a field continues a column. A pair has one sign of its words, one of its values, and
 * perhaps further ones. From a sum of {@link #LIKELY} on, it is proposed.
 */
public enum Likeness {
    NONE(0),

    // The words of the headers.
    /** But for their order, endings and typing errors. */
    SAME_WORDS(8),
    ABBREVIATED(6),
    MORE_WORDS(5),

    // The values in neighbouring files; see ColumnValues.Sign.
    SAME_VALUES(11),
    RECURRING_AMOUNTS(4),
    LIKE_VALUES(3),
    PLAUSIBLE(3),
    SAME_KIND(1),
    OTHER_SIZE(-2),
    OTHER_KIND(-4),

    /** The same place or left neighbour. It is granted where places say nothing. */
    IN_PLACE(1),
    /** A column that is added up is more often renamed than dropped. */
    SUMMED(2);

    static final int LIKELY = 4;

    final int weight;

    Likeness(int weight) {
        this.weight = weight;
    }

    /** The sign of the values of two fields. */
    public static Likeness ofValues(Field one, Field other) {
        return of(one.compared().compare(other.compared()));
    }

    static Likeness of(ColumnValues.Sign sign) {
        return switch (sign) {
            case NONE -> NONE;
            case SAME_VALUES -> SAME_VALUES;
            case RECURRING_AMOUNTS -> RECURRING_AMOUNTS;
            case LIKE_VALUES -> LIKE_VALUES;
            case PLAUSIBLE -> PLAUSIBLE;
            case SAME_KIND -> SAME_KIND;
            case OTHER_SIZE -> OTHER_SIZE;
            case OTHER_KIND -> OTHER_KIND;
        };
    }

    static Likeness ofWords(Field one, Field other) {
        return new SimilarHeader(one.header()).likeness(new SimilarHeader(other.header()));
    }
}
