package io.landfall.format.value;

import io.landfall.format.value.Vocabulary.Meaning;
import java.util.BitSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** How strongly a cell says that its row is a total. */
public enum TotalLabel {
    /** Not at all. */
    NONE,
    /** It starts or ends with such a word, as "North total" and "Total Energy Ltd" do; or names a mean. */
    POSSIBLE,
    /** It is such a word, or starts with one that no name starts with. */
    SURE;

    private static final int MAX_LENGTH = 120;

    /** A name such as "Итого-Сервис" or a code such as "SUM-77", but not "Sub-total". */
    private static final Pattern COMPOUND = Pattern.compile("\\p{L}{4,}-\\p{Lu}\\p{L}+ |\\p{L}+[-_/]\\d");

    /** The first words of all labels. */
    private static final Set<String> FIRST_WORDS = Stream.of(Meaning.TOTAL, Meaning.SURE_TOTAL, Meaning.MEAN)
            .flatMap(meaning -> Vocabulary.of(meaning).stream())
            .map(label -> label.split("[ -]", -1)[0])
            .collect(Collectors.toUnmodifiableSet());

    /** Latin, Greek and Cyrillic in lower case. Every text of a table is judged, and {@link Character} is slow beyond Latin-1. */
    private static final int[] LOWER_CASE =
            IntStream.range(0, 0x500).map(Character::toLowerCase).toArray();

    /** Hashes of their first and last three letters. */
    private static final BitSet EDGES = FIRST_WORDS.stream()
            .flatMapToInt(word -> IntStream.of(edge(word, 0), edge(word, word.length() - 3)))
            .collect(BitSet::new, BitSet::set, BitSet::or);

    /** The words of which a label starts or ends with one, in lower case. */
    public static Set<String> words() {
        return FIRST_WORDS;
    }

    /** Judges a cell. */
    public static TotalLabel of(String text) {
        String cell = withoutFootnote(text);
        if (cell.length() > MAX_LENGTH || !mayHaveLabel(cell)) {
            return NONE;
        }
        String first = word(cell, 0, 1);
        String last = word(cell, cell.length() - 1, -1);
        if (!FIRST_WORDS.contains(first) && !FIRST_WORDS.contains(last)) {
            return NONE;
        }
        if (Vocabulary.is(Meaning.TOTAL, Vocabulary.wordsOf(cell)) || Vocabulary.starts(Meaning.SURE_TOTAL, cell)) {
            return COMPOUND.matcher(cell).lookingAt() ? POSSIBLE : SURE;
        }
        return Vocabulary.is(Meaning.TOTAL, first)
                        || Vocabulary.is(Meaning.MEAN, first)
                        || Vocabulary.is(Meaning.TOTAL, last)
                        || Vocabulary.is(Meaning.SURE_TOTAL, last)
                ? POSSIBLE
                : NONE;
    }

    /** Without a sign such as {@code \3} or {@code 1)} behind its words. */
    private static String withoutFootnote(String cell) {
        int end = cell.length() - (cell.endsWith(")") ? 2 : 1);
        boolean hasSign = end > 3
                && Character.isDigit(cell.charAt(end))
                && (cell.charAt(end - 1) == '\\' || (cell.endsWith(")") && !Character.isDigit(cell.charAt(end - 1))));
        return hasSign ? cell.substring(0, end) : cell;
    }

    /** Rules out most cells without making a string. */
    private static boolean mayHaveLabel(String cell) {
        int last = cell.length() - 1;
        return last >= 2
                && (!Character.isLetterOrDigit(cell.charAt(0))
                        || !Character.isLetterOrDigit(cell.charAt(last))
                        || EDGES.get(edge(cell, 0))
                        || EDGES.get(edge(cell, last - 2)));
    }

    private static int edge(String text, int at) {
        int hash = 0;
        for (int i = at; i < at + 3; i++) {
            char letter = text.charAt(i);
            hash = 31 * hash + (letter < LOWER_CASE.length ? LOWER_CASE[letter] : Character.toLowerCase(letter));
        }
        return hash & 0xFFFF;
    }

    /** The outermost word at one end. */
    private static String word(String cell, int edge, int step) {
        int from = edge;
        while (from >= 0 && from < cell.length() && !Character.isLetterOrDigit(cell.charAt(from))) {
            from += step;
        }
        int to = from;
        while (to >= 0 && to < cell.length() && Character.isLetter(cell.charAt(to))) {
            to += step;
        }
        return (step > 0 ? cell.substring(from, to) : cell.substring(to + 1, from + 1)).toLowerCase(Locale.ROOT);
    }
}
