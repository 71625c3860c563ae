package io.landfall.reading.sum;

/** What the {@link SumFinder} knows of the lines beside their numbers. The defaults are those of a plain list. */
public interface Clues {
    /** Of a plain list. */
    Clues NONE = new Clues() {};

    /** The odds that a plain line is a sum, as a power of ten. */
    double PRIOR = -3.7;

    /** The hint from which a line is no plain one. */
    double HINTED = 0.9;

    /** What its words and its look add to these odds; minus infinity if it is known to be a row. */
    default double hint(int line) {
        return 0;
    }

    /** Whether it is neither a sum nor a part. */
    default boolean isIgnored(int line) {
        return false;
    }

    /** Whether it is called or formatted so that it would be the sum even of a single line. */
    default boolean mayRepeat(int line) {
        return false;
    }

    /** Whether it is known not to be the sum of a single row, however equal they are. */
    default boolean isNoCopy(int line) {
        return false;
    }

    /** Whether its sums may stand in other columns than their parts. */
    default boolean mayMove(int line) {
        return false;
    }

    /** Whether a gap or a heading is above it. */
    default boolean isAfterBreak(int line) {
        return false;
    }
}
