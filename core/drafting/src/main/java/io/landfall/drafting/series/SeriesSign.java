package io.landfall.drafting.series;

/**
 * The weights of all evidence about how files relate. Each is multiplied by a measure from 0 to 1, and the products add up. A result
 * is taken unasked if it leads by {@link #CLEAR}.
 */
enum SeriesSign {
    // Whether two files of one time are versions of the same records. The sum is their sameness.

    /** Files of one time usually have different records. */
    TWO_FILES(-9),
    /** By the square of the share of rows. All of them outweigh {@link #TWO_FILES}, but two shops also sell the same goods. */
    SAME_IDENTITIES(12),
    /** By the square of their share among the paired rows. Small quantities at fixed prices are often equal by chance. */
    EQUAL_FIGURES(10),
    /** Beyond chance. Most revisions are small, but shops of one size are alike, too. */
    NEAR_FIGURES(2),
    /** An identity that a file has several times, such as a day and a category, recurs in any long file. */
    RECURRING_IDENTITIES(-3),
    /** Without any date, the same items are expected in each period. */
    UNDATED(-5),
    /** Such as "corrected" or "v2". Enough for {@link #SAME_IDENTITIES} without a date. */
    REVISED_NAME(7),
    /** The names differ only in periods, in the number of a download, or in a serial number of files that go on. */
    SAME_NAME(2),
    /** Another number or a further word may mean a sender or a version, so equal identities alone decide nothing. */
    UNCLEAR_NAME(-3),
    /** Such as north and south. Only equal figures outweigh it. */
    OTHER_NAME(-7),

    // Whether files of different dates are snapshots.

    /** Most tables show what happened. */
    SNAPSHOTS(-5),
    /** Weak, since rents and takings list the same items, too. The next signs count only with it. */
    SAME_ITEMS(1.5),
    /** Enough to recommend, and not to decide: "Stock issues" has such a word. */
    LEVEL_WORD(4.5),
    /** The files are called nothing else, such as "stock 2026-03". */
    LEVEL_NAME(2.5),
    /** A total of a bare "Value", in files without a word such as sales, may as well be one of balances: it makes the two even. */
    NO_WORD(3.5),
    /** In place of that sign and the next. Figures that grow from each file to the next may be running totals, or rising sales. */
    ONLY_GROWTH(3.5),
    /** Beyond chance. Rents stay, too, so it counts only from day to day, or if nothing is added up. */
    STEADY_FIGURES(6),
    /** Each row has the time of its item's last change: some rows return with a new time, and the others as they were. */
    TIMES_OF_CHANGE(12),

    // How a candidate fits. It also loses the sameness of the pair of files that it treats worst.

    /** By the share of files that continue an earlier one as the kind expects. */
    EXPECTED_SPANS(6),
    /** By the share of files with a doubt whose answer ends rows. */
    DOUBTS(-3),
    /** The audit finds rows that have ended without a successor or an explanation. */
    LOST_ROWS(-8),
    /** The audit finds equal rows that count twice. That weighs less than a loss, since equal rows may be two records. */
    DOUBLED_ROWS(-2),
    /** Rows count on that a whole later version has dropped. */
    DROPPED_ROWS(-4),
    /** Only among equal results: a kind under which a later file ends no rows of another date unasked. It outweighs one doubt. */
    CAUTIOUS(2);

    /** The lead that needs no question. */
    static final double CLEAR = 3;

    /** The lead for which an answer is recommended. */
    static final double LIKELY = 0.75;

    private final double weight;

    SeriesSign(double weight) {
        this.weight = weight;
    }

    double times(double measure) {
        return weight * measure;
    }

    double when(boolean holds) {
        return holds ? weight : 0;
    }
}
