package io.landfall.reading.line;

/** A record of a body that is not blank, with its signs and its role in the reading so far. */
@SuppressWarnings("EnumOrdinal") // never stored
final class Line {
    private static final Sign[] SIGNS = Sign.values();

    /** Its place among the lines of the body, from 0. */
    final int index;

    /** Its line in the file. */
    final long number;

    /** A bit for each sign. A table may have so many lines that a set for each would be slow. */
    private long firstSigns = 1L << Sign.ANY.ordinal();

    private long lastSigns;

    /** Equal for lines with the same filled cells, indent and type. */
    int look;

    /** Equal for lines whose last identifying cell is equal. */
    int name;

    /** Equal for lines with the same label of a total. */
    int label;

    /** Equal for lines with the same word in place of their values. */
    int word;

    /** Equal for such lines if all of their identifying cells are. */
    int allNames;

    /** Its level in the outline, and its indent. */
    int depth;

    /** Whether its only indent is one space in a text, which may be a typing error. */
    boolean hasOneSpace;

    /** Whether it begins with "of which". */
    boolean namesPart;

    boolean beginsInLowerCase;

    /** What the arithmetic adds to the odds of a sum. */
    double evidence;

    boolean isProven;

    /** Whether it is proven, and none of its figures contradicts that. */
    boolean isExact;

    Role role = Role.ROW;

    /** The odds that it is no row, in the best reading against the best with the opposite, as a power of ten. */
    double margin;

    /** Whether the contract, a mark, an answer or a fact has given it its role. */
    boolean isFixed;

    Line(int index, long number) {
        this.index = index;
        this.number = number;
    }

    boolean has(Sign sign) {
        return ((sign.ordinal() < Long.SIZE ? firstSigns : lastSigns) & (1L << sign.ordinal())) != 0;
    }

    boolean hasAny(Sign... some) {
        for (Sign sign : some) {
            if (has(sign)) {
                return true;
            }
        }
        return false;
    }

    void set(Sign sign, boolean holds) {
        long changed = has(sign) == holds ? 0 : 1L << sign.ordinal();
        firstSigns ^= sign.ordinal() < Long.SIZE ? changed : 0;
        lastSigns ^= sign.ordinal() < Long.SIZE ? 0 : changed;
    }

    /** The odds of a role against that of a row, by this line alone. */
    double odds(Role other) {
        double odds = other == Role.SUM ? evidence : 0;
        for (int offset = 0; offset <= Long.SIZE; offset += Long.SIZE) {
            for (long rest = offset == 0 ? firstSigns : lastSigns; rest != 0; rest &= rest - 1) {
                odds += SIGNS[offset + Long.numberOfTrailingZeros(rest)].weight(other);
            }
        }
        return odds;
    }

    void fix(Role given) {
        role = given;
        isFixed = true;
    }

    boolean isRow() {
        return role == Role.ROW;
    }

    /** Whether words or a formula say that it is a total. */
    boolean isLabelled() {
        return hasAny(Sign.TOTAL_WORD, Sign.TOTAL_AMONG_WORDS, Sign.SUM_FORMULA);
    }

    /** Whether its cells are those of an ordinary row. */
    boolean isUsual() {
        return has(Sign.VALUES)
                && hasAny(Sign.NAMED, Sign.CONTINUES)
                && !isLabelled()
                && !has(Sign.STATISTIC_WORD)
                && !has(Sign.BALANCE);
    }
}
