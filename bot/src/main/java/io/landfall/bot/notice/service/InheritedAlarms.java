package io.landfall.bot.notice.service;

import io.landfall.bot.state.database.Database;
import io.landfall.contract.event.EventType;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Forgets alarms that the running system does not have. The monitor ends only those that it finds on Kafka, so one from a restored
 * database, or from before Kafka was emptied, would stay forever.
 */
public final class InheritedAlarms {
    private static final Duration INTERVAL = Duration.ofMinutes(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Database database;
    private final Supplier<Consumer<byte[], byte[]>> kafka;

    /** Takes a source of consumers without a group. */
    public InheritedAlarms(Database database, Supplier<Consumer<byte[], byte[]>> kafka) {
        this.database = database;
        this.kafka = kafka;
    }

    /** Returns when to do it again. */
    public Duration check() {
        // The bot raises and ends those about missing files and about Kafka itself.
        List<Services.Service> alarms = database.inTransaction(new Services()::troubled).stream()
                .filter(alarm -> !alarm.name().startsWith(ServiceText.FILES)
                        && !alarm.name().equals("kafka"))
                .toList();
        if (alarms.isEmpty()) {
            return INTERVAL;
        }
        try (Consumer<byte[], byte[]> consumer = kafka.get()) {
            Optional<Set<String>> published = services(consumer);
            published.ifPresent(names -> database.change(transaction -> alarms.stream()
                    .filter(alarm -> !names.contains(alarm.name()))
                    .forEach(alarm -> transaction.update(
                            "delete from service where name = ? and changed_at = ?",
                            alarm.name(),
                            alarm.changedAt()))));
            return published.isPresent() ? INTERVAL : TIMEOUT;
        }
    }

    /** The keys of all events about services; empty if the topic can't be read to its end now. */
    private static Optional<Set<String>> services(Consumer<byte[], byte[]> consumer) {
        List<TopicPartition> partitions = consumer.partitionsFor(EventType.SERVICE.topic(), TIMEOUT).stream()
                .map(info -> new TopicPartition(info.topic(), info.partition()))
                .toList();
        if (partitions.isEmpty()) {
            return Optional.empty();
        }
        consumer.assign(partitions);
        consumer.seekToBeginning(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions, TIMEOUT);
        Set<String> names = new HashSet<>();
        while (ends.entrySet().stream().anyMatch(end -> consumer.position(end.getKey(), TIMEOUT) < end.getValue())) {
            var records = consumer.poll(TIMEOUT);
            if (records.isEmpty()) {
                return Optional.empty();
            }
            for (ConsumerRecord<byte[], byte[]> record : records) {
                if (record.key() != null) {
                    names.add(new String(record.key(), StandardCharsets.UTF_8));
                }
            }
        }
        return Optional.of(names);
    }
}
