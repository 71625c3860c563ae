package io.landfall.engine.value;

import io.landfall.engine.value.Vocabulary.Meaning;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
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

    /** The first words of all labels. */
    private static final Set<String> FIRST_WORDS = Stream.of(Meaning.TOTAL, Meaning.SURE_TOTAL, Meaning.MEAN)
            .flatMap(meaning -> Vocabulary.of(meaning).stream())
            .map(label -> label.split("[ -]", -1)[0])
            .collect(Collectors.toUnmodifiableSet());

    /** The words of which a label starts or ends with one, in lower case. */
    public static Set<String> words() {
        return FIRST_WORDS;
    }

    /** Judges a cell. */
    public static TotalLabel of(String cell) {
        if (cell.length() > MAX_LENGTH) {
            return NONE;
        }
        String first = word(cell, 0, 1);
        String last = word(cell, cell.length() - 1, -1);
        if (!FIRST_WORDS.contains(first) && !FIRST_WORDS.contains(last)) {
            return NONE;
        }
        if (Vocabulary.is(Meaning.TOTAL, Vocabulary.wordsOf(cell)) || Vocabulary.starts(Meaning.SURE_TOTAL, cell)) {
            return SURE;
        }
        return Vocabulary.is(Meaning.TOTAL, first)
                        || Vocabulary.is(Meaning.MEAN, first)
                        || Vocabulary.is(Meaning.TOTAL, last)
                        || Vocabulary.is(Meaning.SURE_TOTAL, last)
                ? POSSIBLE
                : NONE;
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
