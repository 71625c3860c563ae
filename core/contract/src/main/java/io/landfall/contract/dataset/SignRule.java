package io.landfall.contract.dataset;

import io.landfall.contract.internal.words.WordLists;
import java.util.List;

/**
 * Takes the sign of an amount from a word in another column of its row ({@code landfall.sign}).
 *
 * @param column the name of the column with the words
 * @param negative the words beside which the amount is negated, such as {@code Debit}
 * @param positive the words beside which it stays
 * @param reversals whether an amount may be negative in the file. Otherwise its row is rejected, since it may have its sign already
 */
public record SignRule(String column, List<String> negative, List<String> positive, boolean reversals) {
    /** The property of a column that declares it. */
    public static final String PROPERTY = "landfall.sign";

    public SignRule {
        negative = List.copyOf(negative);
        positive = List.copyOf(positive);
    }

    /** -1 or 1 for a word of the lists, and 0 for any other text. */
    public int signOf(String text) {
        String word = normalised(text);
        return has(negative, word) ? -1 : has(positive, word) ? 1 : 0;
    }

    private static boolean has(List<String> words, String word) {
        return words.stream().map(SignRule::normalised).anyMatch(word::equals);
    }

    /** A text as it is compared: in lower case, without spaces around it and without a dot at its end. */
    public static String normalised(String text) {
        String word = WordLists.lower(text.replace('\u00A0', ' ').strip());
        return word.endsWith(".") ? word.substring(0, word.length() - 1) : word;
    }
}
