package io.landfall.engine.layout.header;

import io.landfall.engine.layout.header.HeaderHistory.Field;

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

    // The values in neighbouring files.
    /** Half of the distinctive values of one are among those of the other, and more than one. */
    SAME_VALUES(11),
    /** Several amounts recur with all their digits, as in exports that overlap. The size of a few amounts says less. */
    RECURRING_AMOUNTS(4),
    /** Times, numbers of the same size, or one and the same text. */
    LIKE_VALUES(3),
    /** Of one only the kind is known, and the other has distinctive values of that kind. */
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
        return new SimilarValues(one).likeness(new SimilarValues(other));
    }

    /** The sign of their words. */
    static Likeness ofWords(Field one, Field other) {
        return new SimilarHeader(one.header()).likeness(new SimilarHeader(other.header()));
    }
}
