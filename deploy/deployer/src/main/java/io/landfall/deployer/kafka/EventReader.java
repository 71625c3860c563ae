package io.landfall.deployer.kafka;

import io.cloudevents.kafka.CloudEventDeserializer;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/**
 * Reads all events from the beginning, and then new ones, without a consumer group. Records that are not events are
 * skipped.
 */
public final class EventReader implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(100);

    /** Shorter than for commands: a status must report a broker that hangs. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final KafkaConsumer<String, byte[]> consumer;
    private final BrokerRetry broker;

    public EventReader(String bootstrapServers, Collection<EventType> types) {
        broker = new BrokerRetry(bootstrapServers, SILENCE);
        consumer = KafkaClients.consumer(
                bootstrapServers,
                Map.of(
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest",
                        ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                        5000));
        List<TopicPartition> partitions =
                types.stream().map(type -> new TopicPartition(type.topic(), 0)).toList();
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
    }

    /** The next events, ordered by time within what was read; none if there are none for a while. */
    public List<StageEvent> next(Duration patience) {
        List<StageEvent> events = new ArrayList<>();
        for (ConsumerRecord<String, byte[]> record : consumer.poll(patience)) {
            decode(record).ifPresent(events::add);
        }
        events.sort(Comparator.comparing(StageEvent::time).thenComparingInt(StageEvent::sequence));
        return events;
    }

    /**
     * Hands on all events that are there now and were not read yet, those of a topic in their order.
     *
     * @throws IOException if the broker does not answer
     */
    public void rest(Consumer<StageEvent> reader) throws IOException {
        try {
            Map<TopicPartition, Long> ends = broker.call(() -> consumer.endOffsets(consumer.assignment()));
            long deadline = System.nanoTime() + SILENCE.toNanos();
            while (ends.entrySet().stream()
                    .anyMatch(end -> broker.call(() -> consumer.position(end.getKey())) < end.getValue())) {
                for (ConsumerRecord<String, byte[]> record : consumer.poll(POLL)) {
                    decode(record).ifPresent(reader);
                    deadline = System.nanoTime() + SILENCE.toNanos();
                }
                if (System.nanoTime() > deadline) {
                    throw new IOException("the broker has sent no event for " + SILENCE.toSeconds() + " s");
                }
            }
        } catch (KafkaException e) {
            throw new IOException("the broker does not answer: " + e.getMessage(), e);
        }
    }

    /** Empty if the record is no event. */
    public static Optional<StageEvent> decode(ConsumerRecord<String, byte[]> record) {
        try (CloudEventDeserializer decoder = new CloudEventDeserializer()) {
            return Optional.of(
                    CloudEventCodec.decode(decoder.deserialize(record.topic(), record.headers(), record.value())));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(Duration.ZERO)); // It would wait for the answer to its last question.
    }
}
