package io.landfall.contract.message;

import io.landfall.contract.text.SimilarName;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Parts that many messages have. */
public final class Phrases {
    private Phrases() {}

    /** The first few texts or messages of a list, separated by commas, and how many more there are. */
    public static Message first(List<?> items, int max) {
        return some(items.subList(0, Math.min(max, items.size())), items.size());
    }

    /** Examples, separated by commas, and how many more there are. */
    public static Message some(List<?> examples, long total) {
        return total > examples.size()
                ? Message.of("common.list-and-more").with("items", examples).with("more", total - examples.size())
                : Message.of("common.list").with("items", examples);
    }

    /** Ends a sentence with a colon and its cause; empty if the cause is unknown. */
    public static Message cause(Optional<Message> cause) {
        return cause.map(known -> Message.of("common.cause").with("cause", known))
                .orElse(Message.NONE);
    }

    /** Ends a sentence about an unknown name with the nearest known one; empty if none is near. */
    public static Message didYouMean(String name, Collection<String> known) {
        return SimilarName.of(name, known)
                .map(nearest -> Message.of("common.did-you-mean").with("name", nearest))
                .orElse(Message.NONE);
    }
}
