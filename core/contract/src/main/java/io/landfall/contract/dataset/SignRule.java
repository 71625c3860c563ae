package io.landfall.contract.dataset;

import io.landfall.contract.internal.words.WordLists;
import io.landfall.contract.message.Message;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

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

    static SignRule parse(KeyEntry entry) {
        SignRule rule = new SignRule(
                entry.member("column").value().asText().toLowerCase(Locale.ROOT),
                entry.member("negative").texts(),
                entry.member("positive").texts(),
                entry.member("reversals").value().asBoolean());
        if (!entry.value().isObject()) {
            return rule;
        }
        entry.require(
                entry.column().type().isNumber() && !entry.column().isComputed(),
                "is for a column of numbers that is read from the files");
        boolean hasSide = entry.columns().stream()
                .anyMatch(side -> side.name().equals(rule.column)
                        && side.type() instanceof ColumnType.Text
                        && !side.isComputed());
        entry.member("column").require(hasSide, "must name a column of the type string that is read from the files");
        for (String word : rule.positive) {
            entry.member("positive")
                    .require(rule.signOf(word) >= 0, MessageExcerpt.quoted(word) + " is negative too; keep one");
        }
        return rule;
    }

    static Message inWords(DatasetContract contract, String amount) {
        SignRule rule = Objects.requireNonNull(contract.get(ContractKeys.SIGN).get(amount));
        return Message.of("edit.sign")
                .with("column", contract.titleOf(rule.column))
                .with("negative", rule.negative)
                .with("positive", rule.positive);
    }

    /** -1 or 1 for a word of the lists, and 0 for any other text. */
    public int signOf(String text) {
        String word = normalised(text);
        return has(negative, word) ? -1 : has(positive, word) ? 1 : 0;
    }

    private static boolean has(List<String> words, String word) {
        return words.stream().map(SignRule::normalised).anyMatch(word::equals);
    }

    /** A text as it is compared: in plain lower-case letters, without spaces around it and without a dot at its end. */
    public static String normalised(String text) {
        String word =
                WordLists.lower(Normalizer.normalize(text, Normalizer.Form.NFKC).strip());
        return word.endsWith(".") ? word.substring(0, word.length() - 1) : word;
    }
}
