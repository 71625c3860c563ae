package io.landfall.collect.topic;

import io.landfall.collect.handover.HandOver;
import io.landfall.collect.handover.JobCommands;
import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.handover.ObstacleException;
import io.landfall.collect.handover.SourceWarnings;
import io.landfall.collect.topic.MessageRange.Read;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.source.CollectedInput;
import io.landfall.contract.source.TopicSource;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads the messages of a topic. Which offsets were read is known from the inputs that were handed over, and from nothing else:
 * after a failure reading goes on behind them.
 */
public final class ReadTopic {

    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(30);
    /** Those who make a topic may come after its contract. */
    private static final Duration UNTIL_MISSED = Duration.ofMinutes(2);

    private static final int MOST_POLLED = 5_000;

    /** Of all topics together. */
    private static final long MOST_BYTES = 48L << 20;

    private final TopicSource source;
    private final Optional<SchemaRegistry> registry;
    private final Broker broker;
    private final IntSupplier topics;
    private final Clock clock;
    private final Obstacle obstacle;
    private final SourceWarnings warnings;
    private final HandOver handOver;
    private final Optional<DecodeOrders> decodeOrders;
    private final TopicIdentity identity;
    /** By partition; also of topics that an earlier contract named. */
    private final Map<String, CollectedInput> newest = new HashMap<>();

    private final Map<Integer, MessageRange> open = new HashMap<>();
    private final Instant begun;
    private Instant openSince = Instant.MAX;
    private long openBytes;
    private boolean sawDeletion;

    /**
     * Reads for a dataset.
     *
     * @param registry for messages in Avro
     * @param topics how many topics are read at the same time
     */
    public ReadTopic(
            TopicSource source,
            Optional<SchemaRegistry> registry,
            Broker broker,
            IntSupplier topics,
            WebHdfs hdfs,
            String dataset,
            JobCommands job,
            Obstacle obstacle,
            Clock clock) {
        this.source = source;
        this.registry = registry;
        this.broker = broker;
        this.topics = topics;
        this.clock = clock;
        this.begun = SteadyTime.now();
        this.obstacle = obstacle;
        this.warnings = new SourceWarnings(hdfs, dataset);
        this.handOver = new HandOver(hdfs, dataset, job, clock, this::remembered);
        this.decodeOrders = registry.map(schemas -> new DecodeOrders(hdfs, dataset, schemas, handOver));
        this.identity = new TopicIdentity(hdfs, dataset, broker, source.topic());
    }

    private Collection<CollectedInput> remembered() {
        return newest.values();
    }

    private void remember(CollectedInput input) {
        newest.merge(
                Read.of(input.name()).partition(),
                input,
                (one, other) ->
                        Read.of(one.name()).last() > Read.of(other.name()).last() ? one : other);
    }

    /** Reads until it is interrupted. */
    public void run() throws IOException, InterruptedException {
        HandOver.Found found = handOver.find();
        found.listed().forEach(this::remember);
        for (String unfinished : found.others()) {
            handOver.remove(unfinished); // its messages are read again
        }
        Map<String, Object> settings = broker.properties();
        settings.putAll(Map.of(
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "none",
                ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                "read_committed",
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ConsumerConfig.MAX_POLL_RECORDS_CONFIG,
                MOST_POLLED,
                ConsumerConfig.RECEIVE_BUFFER_CONFIG,
                -1, // the operating system adapts it
                ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
                Math.max(1 << 20, (16 << 20) / topics.getAsInt())));
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            Instant nextLook = Instant.MIN;
            while (true) {
                if (!SteadyTime.now().isBefore(nextLook)) {
                    nextLook = SteadyTime.now().plus(assign(consumer) ? BETWEEN_LOOKS : Duration.ofSeconds(2));
                    keepPositions(consumer);
                }
                if (consumer.assignment().isEmpty()) {
                    Thread.sleep(POLL.toMillis());
                } else if (!poll(consumer)) {
                    nextLook = Instant.MIN;
                }
                if (isDue()) {
                    closeRanges();
                    keepPositions(consumer);
                }
                if (decodeOrders.isPresent()) {
                    decodeOrders.get().carryOutIfDue();
                }
                handOver.closeIfDue();
                obstacle.note();
            }
        } catch (InterruptException e) {
            Thread.interrupted();
            throw new InterruptedException("stopped while Kafka was asked");
        } catch (KafkaException e) {
            throw new ObstacleException(KafkaProblem.of(e, source, broker.address()), e);
        }
    }

    /** Takes the next messages; false if the broker no longer has them, so that the partitions must be assigned anew. */
    private boolean poll(Consumer<byte[], byte[]> consumer) throws IOException, InterruptedException {
        try {
            for (ConsumerRecord<byte[], byte[]> message : consumer.poll(POLL)) {
                take(message);
            }
            return true;
        } catch (OffsetOutOfRangeException e) {
            closeRanges();
            consumer.unsubscribe();
            return false;
        }
    }

    /**
     * Notes how far partitions were read beyond their last message. Offsets without messages, such as the markers of
     * transactions, are then no gap when they expire, and a partition that was empty can have one.
     */
    private void keepPositions(Consumer<byte[], byte[]> consumer) throws IOException, InterruptedException {
        for (TopicPartition partition : consumer.assignment()) {
            long position = consumer.position(partition);
            if (!open.containsKey(partition.partition())
                    && (position > next(partition) || !newest.containsKey(key(partition.partition())))) {
                begin(partition.partition(), position);
            }
        }
        handOver.close();
    }

    /** Takes new partitions; false if there is no such topic. */
    private boolean assign(Consumer<byte[], byte[]> consumer) throws IOException, InterruptedException {
        List<PartitionInfo> partitions = consumer.partitionsFor(source.topic());
        if (partitions == null || partitions.isEmpty()) {
            if (!source.fromStart()
                    && newest.keySet().stream().noneMatch(key -> key.startsWith(source.topic() + "/"))) {
                identity.forget();
                begin(0, 0); // all messages of a topic that is made later are newer than the contract
                handOver.close();
            }
            if (SteadyTime.now().isAfter(begun.plus(UNTIL_MISSED))) {
                obstacle.met(Message.of("collect.no-topic").with("topic", source.topic()));
            }
            return false;
        }
        List<TopicPartition> all = partitions.stream()
                .map(each -> new TopicPartition(each.topic(), each.partition()))
                .toList();
        Set<TopicPartition> before = Set.copyOf(consumer.assignment());
        if (before.size() == all.size()) {
            obstacle.passed();
            return true;
        }
        boolean isFirst = all.stream().noneMatch(partition -> newest.containsKey(key(partition.partition())));
        if (all.stream().allMatch(partition -> next(partition) == 0)) {
            identity.forget();
        }
        if (identity.hasChanged()) {
            obstacle.met(Message.of("collect.topic-replaced").with("topic", source.topic()));
            return false;
        }
        Map<TopicPartition, Long> begins = consumer.beginningOffsets(all);
        Map<TopicPartition, Long> ends = consumer.endOffsets(all);
        for (TopicPartition partition : all) {
            if (isFirst && !source.fromStart()) {
                begin(partition.partition(), ends.getOrDefault(partition, 0L));
            }
            if (next(partition) > ends.getOrDefault(partition, 0L)) {
                obstacle.met(Message.of("collect.topic-shorter")
                        .with("topic", source.topic())
                        .with("offset", next(partition)));
                return false;
            }
        }
        obstacle.passed();
        consumer.assign(all);
        for (TopicPartition partition : all) {
            long first = begins.getOrDefault(partition, 0L);
            if (!before.contains(partition)) {
                if (newest.containsKey(key(partition.partition())) && next(partition) < first) {
                    warnings.once(
                            "gap " + partition + " " + next(partition) + " " + first,
                            Message.of("collect.gap")
                                    .with("topic", source.topic())
                                    .with("partition", partition.partition())
                                    .with("first", next(partition))
                                    .with("last", first - 1));
                }
                consumer.seek(partition, Math.max(first, next(partition)));
            }
        }
        handOver.close();
        return true;
    }

    /** Notes that earlier messages don't count, so that those that come while this process does not run do. */
    private void begin(int partition, long offset) throws IOException, InterruptedException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        CollectedInput nothing = new CollectedInput(
                FileRef.TOPIC + source.topic() + "/" + partition + "/" + offset + "-" + (offset - 1),
                0,
                now,
                "",
                "",
                LocalDate.ofInstant(now, ZoneOffset.UTC),
                true,
                false);
        remember(nothing);
        handOver.add(nothing);
    }

    private String key(int partition) {
        return source.topic() + "/" + partition;
    }

    private long next(TopicPartition partition) {
        CollectedInput last = newest.get(key(partition.partition()));
        return last == null ? 0 : Read.of(last.name()).last() + 1;
    }

    private void take(ConsumerRecord<byte[], byte[]> message) throws IOException, InterruptedException {
        if (!sawDeletion && message.value() == null && message.key() != null) {
            warnings.once(
                    "deletions " + source.topic(),
                    Message.of("collect.deletions").with("topic", source.topic()));
            sawDeletion = true;
        }
        Optional<SchemaId> named = SchemaId.in(message.headers());
        byte[] text = registry.isPresent()
                ? registry.get().json(message.value(), named)
                : SchemaRegistry.withoutRegistry(message.value(), named);
        MessageRange range = open.get(message.partition());
        if (range != null && !range.takes(message.offset())) {
            closeRanges();
            range = null;
        }
        if (range == null) {
            openSince = open.isEmpty() ? SteadyTime.now() : openSince;
            range = new MessageRange(message.offset());
            open.put(message.partition(), range);
        }
        openBytes += range.add(message.offset(), text);
        if (openBytes * topics.getAsInt() > MOST_BYTES) {
            closeRanges();
        }
    }

    private boolean isDue() {
        return !open.isEmpty() && !SteadyTime.now().isBefore(openSince.plus(source.closesAfter()));
    }

    private void closeRanges() throws IOException, InterruptedException {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        for (Map.Entry<Integer, MessageRange> range : open.entrySet()) {
            byte[] content = range.getValue().content();
            CollectedInput input =
                    MessageRange.input(range.getValue().name(source.topic(), range.getKey()), content, now);
            handOver.store(input, content);
            remember(input);
            handOver.add(input);
        }
        open.clear();
        openBytes = 0;
        handOver.close();
    }
}
