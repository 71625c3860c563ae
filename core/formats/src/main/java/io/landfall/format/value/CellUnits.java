package io.landfall.format.value;

import io.landfall.format.value.Vocabulary.Meaning;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Units that follow the number in each cell, as in {@code 5 h} and {@code 12 nights}. */
public final class CellUnits {
    private static final Pattern WITH_UNIT =
            Pattern.compile("([-−+]?\\d(?:[\\d.,'’\\h]*\\d)?)(\\h*)([\\p{L}°‰][\\p{L}°²³/. ]{0,14}[23]?)");
    private static final Pattern WORD = Pattern.compile("(?![AaPp][Mm]$)\\p{L}{2,}\\.?");

    /** Endings of plurals and cases are at most so long. */
    private static final int ENDING = 2;

    private CellUnits() {}

    /** Any word after a space may be a unit. Without a space it must be a known one, and no capital as in {@code 12A} or {@code 5G}. */
    static Optional<WrittenNumber> number(String text) {
        Matcher parts = WITH_UNIT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String unit = parts.group(3);
        boolean isUnit = parts.group(2).isEmpty()
                ? isKnown(unit) && !unit.matches("\\p{Lu}|[abcаб]|st")
                : isKnown(unit) || (WORD.matcher(unit).matches() && Vocabulary.month(bare(unit)) == 0);
        boolean mayBePeriod = !isKnown(unit) || parts.group(1).matches("(19|20)\\d\\d");
        boolean isSide = Vocabulary.is(Meaning.SIDE, unit) && !unit.matches("[hsd]");
        return isUnit && !isSide
                ? WrittenNumber.plain(parts.group(1))
                        .filter(any -> !mayBePeriod || !Periods.isPeriod(text))
                        .map(number ->
                                new WrittenNumber(number.withPoint(), number.withComma(), unit, NumberAffix.UNIT))
                : Optional.empty();
    }

    /** Whether the lists of words have it. */
    public static boolean isKnown(String unit) {
        return Vocabulary.isUnit(unit) || !Vocabulary.unitInCells(bare(unit)).isEmpty();
    }

    /** Whether two spellings mean one unit: {@code h} and {@code hours}, or {@code box} and {@code boxes}, but not {@code mW} and {@code MW}. */
    public static boolean areSame(String one, String other) {
        if (one.isEmpty() || other.isEmpty()) {
            return false;
        }
        String first = usual(one);
        String second = usual(other);
        int stem = Math.max(3, Math.max(first.length(), second.length()) - ENDING);
        return (one.matches("M\\p{L}{1,2}") == other.matches("M\\p{L}{1,2}") || first.equals("min"))
                && (first.equals(second)
                        || ((first + second).matches("\\p{L}+") && first.regionMatches(0, second, 0, stem)));
    }

    private static String usual(String unit) {
        String listed = Vocabulary.unitInCells(bare(unit));
        return listed.isEmpty() ? bare(unit) : listed;
    }

    private static String bare(String unit) {
        return unit.toLowerCase(Locale.ROOT).replace(".", "");
    }
}
