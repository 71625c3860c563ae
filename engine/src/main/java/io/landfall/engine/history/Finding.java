package io.landfall.engine.history;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;

/**
 * One reason to doubt a version.
 *
 * @param other the version that it is about; the doubted one itself if its rows have another sender's mark
 * @param rows how many rows it concerns
 */
record Finding(Doubt.Topic topic, Version other, long rows, Weight weight, Doubt.Answer recommended, Message text) {
    /** What follows for a version that arrives. One that counts already is amber at most. */
    enum Weight {
        NONE,
        AMBER,
        WAITS
    }

    static Finding of(Doubt.Topic topic, Version other, long rows, Weight weight, Doubt.Answer recommended) {
        Message text = switch (topic) {
            case FOREIGN ->
                Message.of("doubt.foreign").with("file", other.name()).with("rows", rows);
            case NAME_REUSED -> Message.of("doubt.name-reused").with("file", named(other));
            case MOVED_ON ->
                Message.of("doubt.moved-on").with("file", named(other)).with("rows", rows);
            case FEWER_ROWS ->
                Message.of("doubt.fewer-rows").with("file", named(other)).with("rows", rows);
            case OVERLAP -> Message.of("doubt.overlap").with("file", named(other));
            case REPEATS ->
                Message.of("doubt.repeats").with("file", named(other)).with("rows", rows);
            case LATE -> Message.of("doubt.late").with("file", named(other)).with("rows", rows);
        };
        return new Finding(topic, other, rows, weight, recommended, text);
    }

    private static Message named(Version version) {
        return version.facts()
                .span()
                .map(span -> Message.of("doubt.file-with-span")
                        .with("file", version.name())
                        .with("from", span.first().toLocalDate())
                        .with("to", span.last().toLocalDate()))
                .orElse(Message.of("doubt.file").with("file", version.name()));
    }
}
