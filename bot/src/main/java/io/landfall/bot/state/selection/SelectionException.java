package io.landfall.bot.state.selection;

import io.landfall.bot.text.Texts;
import io.landfall.contract.text.UntrustedText;
import java.util.stream.Stream;

/** A request selects rows in a way that can't be followed. */
public final class SelectionException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int MAX_SHOWN = 80;

    private final String key;
    private final String[] values;

    /** Takes the key of a text, and the external texts that stand in it. */
    public SelectionException(String key, String... values) {
        super(key);
        this.key = key;
        this.values = values.clone();
    }

    /** What is wrong, and what would be right. */
    public String in(Texts texts) {
        return texts.get(
                key,
                Stream.of(values)
                        .map(value -> UntrustedText.line(value, MAX_SHOWN))
                        .toArray());
    }
}
