package io.landfall.format.value;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary.Meaning;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What the first text of a line says about it, beside a {@link TotalLabel}. The tests for every row are cheap for ordinary texts. */
public final class RowLabels {
    private static final String BULLETS = " -–—(";

    private static final List<String> PARTS = beginnings(Meaning.PART);
    private static final BitSet INITIALS_OF_PARTS = initials(PARTS);
    private static final List<String> STATISTICS = beginnings(Meaning.STATISTIC);
    private static final BitSet INITIALS_OF_STATISTICS = initials(STATISTICS);
    private static final Pattern COUNT = Pattern.compile("(?<!\\d[.,]?)\\d{1,3}(?![.,]?\\d)");
    private static final int MIN_CAPITALS = 4;
    private static final int MAX_WORDS = 6;

    /** Fewer labels are in alphabetical order by chance. */
    private static final int MIN_IN_ORDER = 10;

    /** So many labels show an order. */
    public static final int MAX_IN_ORDER = 100;

    private static final int MIN_BALANCE_LENGTH = 3;
    private static final String[] BALANCE_STARTS = Vocabulary.of(Meaning.BALANCE).stream()
            .map(name -> name.substring(0, MIN_BALANCE_LENGTH))
            .distinct()
            .toArray(String[]::new);

    private RowLabels() {}

    private static List<String> beginnings(Meaning meaning) {
        return Vocabulary.of(meaning).stream()
                .filter(words -> !words.isEmpty())
                .map(words -> words.substring(0, Math.min(2, words.length())))
                .distinct()
                .toList();
    }

    private static BitSet initials(List<String> beginnings) {
        return beginnings.stream()
                .mapToInt(words -> folded(words.charAt(0)))
                .collect(BitSet::new, BitSet::set, BitSet::or);
    }

    /** As {@link String#regionMatches} ignores the case. */
    private static char folded(char letter) {
        return Character.toLowerCase(Character.toUpperCase(letter));
    }

    private static boolean mayBegin(String label, BitSet initials, List<String> beginnings) {
        int from = 0;
        while (from < label.length() && BULLETS.indexOf(label.charAt(from)) >= 0) {
            from++;
        }
        if (from < label.length() && initials.get(folded(label.charAt(from)))) {
            for (String beginning : beginnings) {
                if (label.regionMatches(true, from, beginning, 0, beginning.length())) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a label begins with "of which". */
    public static boolean namesPart(String label) {
        return mayBegin(label, INITIALS_OF_PARTS, PARTS) && Vocabulary.starts(Meaning.PART, label);
    }

    /** Whether a label is the name of a derived figure, such as "Median". */
    public static boolean isStatistic(String label) {
        boolean hasEnd = label.endsWith(":") || label.endsWith(".");
        return mayBegin(label, INITIALS_OF_STATISTICS, STATISTICS)
                && Vocabulary.is(Meaning.STATISTIC, hasEnd ? label.substring(0, label.length() - 1) : label);
    }

    /** Whether a short label has such a name among its words, as "Median price" and "Change on May, %" do. */
    public static boolean mentionsStatistic(String label) {
        return Vocabulary.occursIn(Meaning.STATISTIC, label)
                && (label.contains("%") || Vocabulary.wordsOf(label).split(" ", -1).length <= MAX_WORDS);
    }

    /** Whether a text says that only the largest rows are listed, as "Top 5" does. */
    public static boolean namesARanking(String text) {
        boolean hasCount = COUNT.matcher(text).find() || Vocabulary.occursIn(Meaning.NUMERAL, text);
        return Vocabulary.occursIn(Meaning.RANKED, text)
                || (hasCount && Vocabulary.occursIn(Meaning.RANKED_WITH_COUNT, text));
    }

    /** Whether a label stands for the rows that are not listed, as "Others" does. */
    public static boolean namesTheRest(String label) {
        return Vocabulary.starts(Meaning.REST, label);
    }

    /** Whether the word of a total stands apart, as in "Total: all goods" and "North, total", and not as in a name. */
    public static boolean isTotalOfSomething(String label) {
        String[] parts = label.split("[,:]", -1);
        return parts.length > 1
                && (isTotal(Vocabulary.wordsOf(parts[0])) || isTotal(Vocabulary.wordsOf(parts[parts.length - 1])));
    }

    /** Whether some words, as {@link Vocabulary#wordsOf} gives them, say only that their line is a total. */
    public static boolean isTotal(String word) {
        return !word.isEmpty() && (Vocabulary.is(Meaning.TOTAL, word) || Vocabulary.is(Meaning.SURE_TOTAL, word));
    }

    /** The spaces, dashes and dots before a label in a text. A sheet has its spaces among its marks. */
    public static int indent(Row row, int field) {
        String cell = field > 1 || field >= row.size() || !row.type(field).isWritten()
                ? ""
                : row.cells().get(field);
        return indent(cell, !row.isOfSheet());
    }

    public static boolean isIndented(String label) {
        return indent(label, true) > 0;
    }

    private static int indent(String cell, boolean countsSpaces) {
        int spaces = 0;
        while (spaces < cell.length() && Row.isSpace(cell.charAt(spaces))) {
            spaces++;
        }
        int signs = spaces;
        while (signs < cell.length() && "-–—.…• ".indexOf(cell.charAt(signs)) >= 0) {
            signs++;
        }
        boolean isLabel = signs < cell.length() && Character.isLetter(cell.charAt(signs));
        return !isLabel ? 0 : (countsSpaces ? spaces : 0) + (signs > spaces ? 1 : 0);
    }

    /** Whether the first of many labels stands outside the alphabetical order of the others. */
    public static boolean isAboveOrder(List<String> labels) {
        if (labels.size() <= MIN_IN_ORDER || labels.get(0).compareToIgnoreCase(labels.get(2)) <= 0) {
            return false;
        }
        long against = IntStream.range(2, labels.size())
                .filter(at -> labels.get(at - 1).compareToIgnoreCase(labels.get(at)) >= 0)
                .count();
        return 10 * against < labels.size() && Character.isLetter(labels.get(0).charAt(0));
    }

    /** Whether a text has several letters, and all are capitals. */
    public static boolean isInCapitals(String text) {
        return text.chars().filter(Character::isUpperCase).count() >= MIN_CAPITALS
                && text.chars().noneMatch(Character::isLowerCase);
    }

    /** Whether a text begins as an opening or a closing balance is called. Most texts are refused by their first letters. */
    public static boolean namesBalance(String text) {
        if (text.length() < MIN_BALANCE_LENGTH) {
            return false;
        }
        for (String start : BALANCE_STARTS) {
            if (text.regionMatches(true, 0, start, 0, MIN_BALANCE_LENGTH)) {
                return Vocabulary.starts(Meaning.BALANCE, text);
            }
        }
        return false;
    }
}
