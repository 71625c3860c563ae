package io.landfall.contract.source;

import java.time.Duration;
import java.util.Optional;

/**
 * A Kafka topic whose messages have rows of a dataset.
 *
 * @param broker {@code host:port}, or {@link #OWN} for Landfall's own broker
 * @param topic its name
 * @param closesAfter how long messages are collected before they go on together
 * @param fromStart whether messages count that were there before the contract
 * @param registry address of the registry with the schemas of messages in Avro; without it they are JSON
 * @param window figures of its rows as they come
 */
public record TopicSource(
        String broker,
        String topic,
        Duration closesAfter,
        boolean fromStart,
        Optional<String> registry,
        Optional<StreamWindow> window)
        implements Source {
    /** Names Landfall's own broker. */
    public static final String OWN = "landfall";
}
