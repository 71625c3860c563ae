package io.landfall.contract.dataset;

import io.landfall.contract.message.Message;
import java.util.Optional;

/**
 * Another text for cells of a column ({@code landfall.replace}). It is only used if the result is a valid value.
 *
 * @param column the name of the column
 * @param text what is replaced; empty for empty cells
 * @param part whether the text is replaced wherever it occurs in an invalid value; otherwise it is the whole value
 * @param by what takes its place
 */
public record Replacement(String column, String text, boolean part, String by) {
    /** Maximum length of both texts. */
    public static final int MAX_LENGTH = 200;

    /** The changed value; empty if this replacement is not about it. */
    public Optional<String> applyTo(String value) {
        if (part) {
            return value.contains(text) ? Optional.of(value.replace(text, by)) : Optional.empty();
        }
        return value.equals(text) ? Optional.of(by) : Optional.empty();
    }

    /** What it does, for people. */
    public Message inWords(String title) {
        return Message.of("correction.replacement")
                .with("column", title)
                .with("text", shown(text))
                .with("by", shown(by));
    }

    private static Message shown(String text) {
        return text.isEmpty()
                ? Message.of("correction.nothing")
                : Message.of("correction.text").with("text", text);
    }
}
