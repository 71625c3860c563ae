package io.landfall.format.value;

import io.landfall.format.value.Vocabulary.Meaning;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words and signs that stand in place of a value. The less a text shows that it is one, the more its column must show. */
public final class MissingMarks {
    /** Of the marks that only their column shows to be ones. */
    public static final int MAX_MARK_LENGTH = 4;

    private static final int MAX_LENGTH = 20;

    /** As in {@code ...1)} and {@code (NA) \2}. */
    private static final Pattern FOOTNOTE =
            Pattern.compile("(?<=..|…)\\h?(?:(?<![\\d\\\\])\\d\\d?\\)|\\\\\\d\\d?|[⁰¹²³⁴-⁹]{1,2}[⁾)]?)$");

    private static final Pattern BRACKETED = Pattern.compile("[(\\[]\\h?(.+?)\\h?[)\\]]");

    /** Within brackets: {@code (D)}, {@code (NS)}, and a footnote alone. */
    private static final Pattern SYMBOL = Pattern.compile("N?[A-Z]|\\\\\\d\\d?");

    private static final Pattern NOT = Pattern.compile("n\\. ?[a-z]\\.?|n/[dkprsv]");
    private static final Pattern AMONG_FIGURES = Pattern.compile("[xXхХ×F#†‡/·•_]|[(\\[]\\p{L}{1,2}[)\\]]");
    private static final Pattern SHORT = Pattern.compile("\\p{L}|[\\p{P}\\p{S}&&[^#]]{1,3}");

    private MissingMarks() {}

    /** Whether a text means nothing else in any column: {@code n/a}, {@code ..}, {@code (D)}, {@code …1)}. */
    static boolean isMissing(String text) {
        if (text.length() > MAX_LENGTH) {
            return false;
        }
        if (isBare(text)) {
            return true;
        }
        char first = text.charAt(0);
        if (Character.isLetterOrDigit(first)) {
            return first == 'n' && NOT.matcher(text).matches();
        }
        String mark = FOOTNOTE.matcher(text).replaceFirst("").strip();
        Matcher brackets = BRACKETED.matcher(mark);
        return brackets.matches() ? isBare(brackets.group(1)) || isSymbol(brackets.group(1)) : isBare(mark);
    }

    private static boolean isBare(String text) {
        return Vocabulary.is(Meaning.MISSING, text)
                || text.chars()
                        .allMatch(c -> Character.getType(c) == Character.DASH_PUNCTUATION || "−*.…:?".indexOf(c) >= 0);
    }

    /** {@code (V)} may be a unit, but seconds are written {@code (s)}. */
    private static boolean isSymbol(String text) {
        return SYMBOL.matcher(text).matches() && (text.equals("S") || !Vocabulary.is(Meaning.UNIT, text));
    }

    /** Whether a text stands for a missing value in a column of figures. Elsewhere {@code x} or {@code F} is a text. */
    public static boolean isAmongFigures(String text) {
        return isMissing(text)
                || (text.length() <= MAX_MARK_LENGTH
                        && AMONG_FIGURES.matcher(text).matches());
    }

    /**
     * The same for a text that a column has so many times. Any letter or sign is a mark if it recurs.
     *
     * @param hasLongFigures false for ranks, grades and floors, among which a letter is a value
     */
    public static boolean isMark(String text, long count, boolean hasLongFigures) {
        return isAmongFigures(text)
                || (count > 1 && hasLongFigures && SHORT.matcher(text).matches());
    }

    /** Whether a text is a mark of statistics, which a file's notes name, and not one of the usual words and dashes. */
    public static boolean isNotable(String text) {
        return !isBare(text) && isMark(text, Long.MAX_VALUE, true);
    }

    /** Whether a text is the error of a formula, such as {@code #DIV/0!}, or was cut by a narrow column. */
    public static boolean isError(String text) {
        return (text.startsWith("#") && text.matches("#[\\p{Lu}/_0]{2,}[!?]?|#{2,}")) || text.matches("Err:\\d{3}");
    }
}
