package io.landfall.deployer;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventDeserializer;
import io.landfall.contract.event.CommandReader;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.deployer.kafka.KafkaClients;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** The deployer's Kafka client: reads commands, publishes steps and results, and counts the files that were processed. */
final class DeployerKafkaClient implements AutoCloseable {
    private static final String GROUP = "landfall-deployer";

    private final Consumer<String, byte[]> commands;
    private final Producer<String, CloudEvent> events;
    private final Admin admin;
    private final CloudEventDeserializer decoder = new CloudEventDeserializer();
    private boolean uncommitted;

    /** Takes its clients, which are closed with it. */
    DeployerKafkaClient(Consumer<String, byte[]> commands, Producer<String, CloudEvent> events, Admin admin) {
        this.commands = commands;
        this.events = events;
        this.admin = admin;
        commands.assign(List.of(new TopicPartition(EventType.COMMAND.topic(), 0)));
    }

    /** Connects; reads from the last committed command on, at first those of the last hour. */
    static DeployerKafkaClient onKafka(String bootstrapServers) {
        return new DeployerKafkaClient(
                KafkaClients.consumer(
                        bootstrapServers,
                        Map.of(
                                ConsumerConfig.GROUP_ID_CONFIG,
                                GROUP,
                                // The broker answers at once when a command arrives.
                                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                                5_000,
                                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                                false,
                                // A new group does not repeat old commands.
                                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                                "by_duration:PT1H")),
                KafkaClients.producer(bootstrapServers),
                KafkaClients.admin(bootstrapServers));
    }

    /** Takes a command or refuses it; either is durable when it returns. */
    @FunctionalInterface
    interface TakeCommand {
        void take(StageEvent event) throws IOException, InterruptedException;
    }

    /**
     * Has each command taken that came since the last one, and commits its offset after that. One that can't be taken now
     * is read again by the next call.
     */
    void read(Duration patience, TakeCommand command) throws IOException, InterruptedException {
        try {
            for (ConsumerRecord<String, byte[]> record : commands.poll(patience)) {
                take(record, command);
                uncommitted = true;
            }
            if (uncommitted) {
                commands.commitSync();
                uncommitted = false;
            }
        } catch (KafkaException e) {
            throw silent(e);
        }
    }

    private void take(ConsumerRecord<String, byte[]> record, TakeCommand command)
            throws IOException, InterruptedException {
        boolean taken = false;
        try {
            Optional<StageEvent> event = decode(record);
            if (event.isPresent()) {
                command.take(event.get());
            }
            taken = true;
        } finally {
            if (!taken) {
                commands.seek(new TopicPartition(record.topic(), record.partition()), record.offset());
            }
        }
    }

    /** Empty if it can't be read; the streaming job reads the same topic and logs that. */
    private Optional<StageEvent> decode(ConsumerRecord<String, byte[]> record) {
        try {
            CloudEvent event = decoder.deserialize(record.topic(), record.headers(), record.value());
            return new CommandReader(StageEvent.DEPLOYER).read(event, Instant.ofEpochMilli(record.timestamp()));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Returns when the broker has the event. */
    void publish(StageEvent event) throws IOException, InterruptedException {
        try {
            KafkaClients.publish(events, event);
        } catch (ExecutionException | KafkaException e) {
            throw silent(e);
        }
    }

    /** How many files were sealed, failed or made progress since a time. */
    long workSince(Instant time) throws IOException, InterruptedException {
        List<TopicPartition> topics = Stream.of(EventType.FILE_PROGRESS, EventType.FILE_SEALED, EventType.FILE_FAILED)
                .map(type -> new TopicPartition(type.topic(), 0))
                .toList();
        Map<TopicPartition, Long> firsts = offsets(topics, OffsetSpec.forTimestamp(time.toEpochMilli()));
        Map<TopicPartition, Long> ends = offsets(topics, OffsetSpec.latest());
        long done = 0;
        for (TopicPartition topic : topics) {
            long first = firsts.getOrDefault(topic, -1L); // below 0 if nothing came since then
            done += first < 0 ? 0 : ends.getOrDefault(topic, first) - first;
        }
        return done;
    }

    private Map<TopicPartition, Long> offsets(List<TopicPartition> topics, OffsetSpec which)
            throws IOException, InterruptedException {
        try {
            Map<TopicPartition, Long> offsets = new HashMap<>();
            admin.listOffsets(topics.stream().collect(Collectors.toMap(topic -> topic, topic -> which)))
                    .all()
                    .get()
                    .forEach((topic, found) -> offsets.put(topic, found.offset()));
            return offsets;
        } catch (ExecutionException | KafkaException e) {
            throw silent(e);
        }
    }

    private static IOException silent(Exception cause) {
        return new IOException("the broker does not answer: " + cause.getMessage(), cause);
    }

    @Override
    public void close() {
        commands.close();
        events.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        decoder.close();
    }
}
