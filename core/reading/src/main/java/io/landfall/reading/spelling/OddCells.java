package io.landfall.reading.spelling;

import io.landfall.format.value.MissingMarks;
import io.landfall.format.value.Vocabulary;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The texts of one column that are no values of its type, in the order of the file. */
final class OddCells {
    /** The layout lists each text that is read as an empty cell. */
    private static final int MAX_TEXTS = 100;

    private static final int MAX_LENGTH = 400;

    /** A typing error does not come so often. */
    private static final int MIN_RECURRING = 3;

    private static final int MIN_DIFFERENT = 5;

    private final Map<String, Integer> counts = new LinkedHashMap<>();
    private boolean isIncomplete;

    void add(String text) {
        if (counts.containsKey(text) || (counts.size() < MAX_TEXTS && text.length() <= MAX_LENGTH)) {
            counts.merge(text, 1, Integer::sum);
        } else {
            isIncomplete = true;
        }
    }

    /** Removes the marks that stand for missing figures, and returns them. */
    List<String> takeMarks(boolean hasLongFigures) {
        List<String> marks = counts.entrySet().stream()
                .filter(text -> MissingMarks.isMark(text.getKey(), text.getValue(), hasLongFigures))
                .map(Map.Entry::getKey)
                .toList();
        remove(marks::contains);
        return marks;
    }

    void remove(Predicate<String> texts) {
        counts.keySet().removeIf(texts);
    }

    /** A word that stands in place of a number again and again. */
    Optional<String> recurringWord() {
        return counts.entrySet().stream()
                .filter(text -> text.getValue() >= MIN_RECURRING)
                .map(Map.Entry::getKey)
                .filter(text -> Character.isLetter(text.charAt(0)) && !Vocabulary.isMissing(text))
                .filter(word -> !Vocabulary.starts(Vocabulary.Meaning.NUMERAL, word))
                .sorted()
                .findFirst();
    }

    /** Whether they are the content of a column with so many values, and no exceptions. */
    boolean areMany(long values) {
        boolean areAll = counts.size() >= MIN_RECURRING && counts.size() >= values;
        return isIncomplete || areAll || (counts.size() >= MIN_DIFFERENT && 2L * counts.size() > values);
    }

    List<String> texts() {
        return List.copyOf(counts.keySet());
    }
}
