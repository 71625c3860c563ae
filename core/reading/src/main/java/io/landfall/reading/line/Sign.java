package io.landfall.reading.line;

import io.landfall.reading.sum.Clues;

/**
 * The table of weights: {@code SIGN(sum, heading, note)}, each added to the odds of that role against a row, as a power of ten.
 * So a line with {@link #ANY} and {@link #TOTAL_WORD} has -3.7 + 5.5 as a sum, or 60 to 1. The arithmetic adds
 * {@link io.landfall.reading.sum.Sum#evidence()}. The "names" of a line are the cells that say what it is about, such as date and item.
 */
public enum Sign {
    /** Every line has it. What a note costs is in the {@link Grammar}. */
    ANY(Clues.PRIOR, -3, 0),

    // Its cells.
    /** Something like a number or a time, where the rows have one. */
    VALUES(0, -4, -1.5),
    NO_VALUES(-4, 1, 0),
    /** It has a date, and no number. */
    NO_NUMBERS(-4, 0, 0),
    /** Marks such as {@code (NA)} in place of values. */
    MARKS(0, -3, -3),
    /** Words in place of values. */
    WORDS(0, 1, 1.2),
    /** One such word, as "on request", beside the names of a row. */
    STAND_IN(0, -2, -2),
    /** As many cells as a row. */
    FULL(0, -3, -3),
    /** It has most of the names of a row. */
    NAMED(0, -1, -2.5),
    LACKS_NAMES(1.7, 0, 1),
    /** It lacks only its first names, as many lines do where a date is written once. */
    CONTINUES(0.6, 0, -2),
    NO_NAME(1.5, 1.5, 0),
    /** At most two cells of many. */
    SPARSE(0, 0, 0.4),
    LONE(0, 1, -0.05),
    LONE_OF_MANY(0, 1.2, 1),
    /** In a table of two columns or of texts, a lone text is a usual row. */
    LONE_OF_FEW(0, -2, -0.7),
    /** A lone text below the last row that is like those of its column, as a row is whose other cells are yet to be filled. */
    FITS_COLUMN(0, -2, -3),
    /** A line of a text with fewer fields than the table. */
    SHORT(0, 1, 0.5),
    /** Such a line directly between rows, which may be a damaged row. */
    STRAY(0, -3.5, -1.5),
    /** What a formula leaves in an empty row. */
    ZEROS(-4, 0, 5),

    /** Years, units or the numbers of the columns in place of values. */
    CAPTIONS(0, 6, 0),

    // Its words.
    TOTAL_WORD(5.5, 0, 0),
    /** As in "North total" and "Total Energy Ltd". */
    TOTAL_AMONG_WORDS(1.8, 0, 0),
    /** It has the word of a total as a name, which many rows have. */
    CALLED_TOTAL(0, 0, 0),
    /** It has a word of totals, and yet the other cells of a row. */
    OWN_NAMES(-3.1, 0, 0),
    /** Its word of totals is likely part of a name, as in "Total Energy Ltd" and "Lump sum". */
    USUAL_NAME(-1, 0, 0),
    STATISTIC_WORD(1.8, 0, 0),
    /** It has all cells of a payment, and is called a balance, or as proven turnovers are. Without proof, the file asks. */
    BALANCE_WORD(0, 0, 12),
    /** The next line says "of which", so this one is the item. */
    ABOVE_ITS_PART(-20, 0, 0),
    NOTE_MARK(0, 0, 2.2),
    COMMENT(0, 0, 9),
    PROSE(0, 0, 1),
    COLON(0, 1.5, 0),
    /** Its text goes on in the label of the next row. */
    OPENS_LABEL(0, -7, -3),
    /** It says only "of which". */
    INTRODUCTION(0, 3, 0),
    CAPITALS(0, 0.7, 0),

    // Its look.
    SUM_FORMULA(6, 0, 0),
    BOLD(1, 1.2, 0),
    BANNER(0, 3, 2.5),
    /** The next line is deeper in the outline, or indented further. */
    PARENT(1, 1.5, 0),
    /** Its figures are in other columns than those of the deeper line below it. */
    OWN_COLUMNS(1.3, 0, 0),
    /** It is as deep as the rows around it. */
    CHILD(0, -4.5, -2),

    // Its place.
    AT_START(0, 1.5, 0),
    AFTER_GAP(0.7, 2.2, 2),
    AFTER_SUM(0, 1.5, 1),
    ABOVE_HEADER(0, 6, 0),
    /** The first or the last line with figures, if it has a sign of a sum. */
    AT_END(0.5, 0, 0),
    /** One of a few last lines after a gap, which are unlike the rows. */
    APART_AT_END(1.2, 0, 0),
    /** It stands after a gap, and from there on no line is filled as any row above is. */
    BELOW_TABLE(0, 0, 3),
    /** No usual row follows, and a sum is above it. */
    BELOW_SUM(0.5, 0, 2.5),
    /** One of a few last lines, below a total that has all rows above it. */
    BELOW_TOTAL(1, 0, 3.5),
    /** The first line above rows in alphabetical order, with figures amid or above theirs, as a country above its regions. */
    ABOVE_ORDER(3, 0, 0),
    BESIDE_STATISTIC(2, 0, 0),
    /** A statistic or the line above it, if both have only a label where the rows have several names. */
    ONLY_A_LABEL(3.2, 0, 0),
    /** One of a few last lines, below a figure that is derived from the rows. */
    BELOW_STATISTIC(4, 0, 0),

    // Its numbers, beside the evidence for a sum.
    /** Bold type or indents show just the lines whose sum it has. */
    OUTLINED(4.2, 0, 0),
    /** It has the difference of the two sums above it, as a profit has. */
    DIFFERENCE(1.5, 0, 0),
    /** No sum is found, but it outweighs the rows next to it. */
    LARGE(1.6, 0, 0),
    SMALL(-2.4, 0, 0),
    /** It is no sum, and a part of one. */
    PART(-2.5, 0, -2),
    /** It is called a total, but has no rows of its own, and the sum above it needs its figures. */
    UNDIVIDED(-8, 0, -2),
    /** It has a mean, a median, a deviation, a count or a change of the rows. */
    DERIVED(2.5, 0, 0),
    /** It stands below a sum, and has the share that some parts have in it, or that the sum has in the total. */
    SHARE(6, 0, 0),
    /** It stands below the last total, and has a tax on that at a usual rate, or the amount with that tax. */
    TAX(0, 0, 10),
    /** It has a balance or a turnover of the payments around it, or a total that includes these. */
    BALANCE(0, 0, 14),
    /** It has the sums of the lines that stand at its place in other blocks, as a country's 2024 has those of its regions' 2024. */
    INTERLEAVED(5, 0, 0),
    /** It stands beside a sum, and is large enough to include that and more. Alone, this makes a row doubtful. */
    WIDER(3.2, 0, 0),
    /** It is {@link #WIDER} than the sum of a ranking, as "Company" is beside "Top five". */
    BESIDE_RANKING(0.4, 0, 0),
    /** It is called a statistic, and has the least or greatest values of the rows, as any row may. */
    EXTREME(0.6, 0, 0),
    NOT_DERIVED(-1, 0, 0),

    // The other lines that look like it.
    LIKE_SUMS(2.5, 0, 0),
    /** Nearly all other lines with its name are sums. */
    NAMED_LIKE_SUMS(5, 0, 0),
    LIKE_HEADINGS(0, 2, 2),
    /** Nearly half of all lines are like it. */
    COMMON(0, -3, -1),

    // A header: the line that ends it, and what follows from that for the other lines. No header at all has the score
    // 0.
    ALL_NAMES(4),
    /** Years, or rates of tax, that distinguish columns. */
    CAPTIONS_OF_COLUMNS(3.8),
    /** Numbers in even steps, unlike those of the rows. */
    EVEN_SCALE(3.7),
    /** The names of the columns are spread over several lines. */
    SCATTERED_NAMES(3.3),
    /** Numbers in order, unlike those of the rows. */
    SCALE(3.2),
    SOME_NAMES(3.1),
    /** Names for the first fields of longer rows. */
    FIRST_NAMES(2),
    /** The numbers of a form's columns, below its names. */
    COLUMN_NUMBERS(1),
    /** Words among numbers, or numbers that may be in order by chance. */
    MAYBE_NAMES(0.5),
    UNITS(-2),
    EQUAL_NAMES(-2),
    DISTANT_COMMENT(-9),
    LINE_BETWEEN(-0.002),
    SETTINGS_ABOVE(-0.3),
    ROWS_ABOVE(-7),
    NAMES_BELOW(-1.5),
    SCALE_BELOW(-0.4);

    private final double sum;
    private final double heading;
    private final double note;
    private final double header;

    Sign(double sum, double heading, double note) {
        this.sum = sum;
        this.heading = heading;
        this.note = note;
        this.header = 0;
    }

    Sign(double header) {
        this.sum = 0;
        this.heading = 0;
        this.note = 0;
        this.header = header;
    }

    public double asHeader() {
        return header;
    }

    double weight(Role role) {
        return switch (role) {
            case ROW -> 0;
            case SUM -> sum;
            case HEADING -> heading;
            case NOTE -> note;
        };
    }
}
