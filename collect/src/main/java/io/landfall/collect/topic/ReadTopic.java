package io.landfall.collect.topic;

import io.landfall.collect.handover.HandOver;
import io.landfall.collect.handover.JobCommands;
import io.landfall.collect.handover.Obstacle;
import io.landfall.collect.topic.MessageRange.Read;
import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.contract.settings.Setting;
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
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the messages of a topic. Which offsets were read is known from the inputs that were handed over, and from nothing else:
 * after a failure reading goes on behind them.
 */
public final class ReadTopic {
    private static final Logger LOG = LoggerFactory.getLogger(ReadTopic.class);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(30);
    /** Those who make a topic may come after its contract. */
    private static final Duration UNTIL_MISSED = Duration.ofMinutes(2);

    private static final int MOST_POLLED = 5_000;

    /** Of all topics together. */
    private static final long MOST_BYTES = 48L << 20;

    private final TopicSource source;
    private final Optional<SchemaRegistry> registry;
    private final String broker;
    private final IntSupplier topics;
    private final Clock clock;
    private final Obstacle obstacle;
    private final HandOver handOver;
    private final Optional<DecodeOrders> decodeOrders;
    private final TopicIdentity identity;
    /** By partition; also of topics that an earlier contract named. */
    private final Map<String, CollectedInput> newest = new HashMap<>();

    private final Map<Integer, MessageRange> open = new HashMap<>();
    private final Instant begun;
    private Instant openSince = Instant.MAX;
    private long openBytes;

    /**
     * Reads for a dataset.
     *
     * @param registry for messages in Avro
     * @param broker the address of the topic's broker
     * @param topics how many topics are read at the same time
     */
    public ReadTopic(
            TopicSource source,
            Optional<SchemaRegistry> registry,
            String broker,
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
        this.handOver = new HandOver(hdfs, dataset, job, clock, this::remembered);
        this.decodeOrders = registry.map(schemas -> new DecodeOrders(hdfs, dataset, schemas, handOver));
        this.identity = new TopicIdentity(hdfs, dataset, broker, source.topic());
    }

    /**
     * The address of a broker that a contract names.
     *
     * @param own Landfall's own
     * @param allowed those that the admin has listed
     * @throws IOException if it is none of them
     */
    public static String broker(TopicSource source, String own, Set<String> allowed) throws IOException {
        if (source.broker().equals(TopicSource.OWN)) {
            return own;
        }
        if (!allowed.contains(source.broker())) {
            throw new IOException("the broker " + source.broker() + " is not allowed; the admin adds it to "
                    + Setting.API_HOSTS.variable());
        }
        return source.broker();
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
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                broker,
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
                Math.max(1 << 20, (16 << 20) / topics.getAsInt()));
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            Instant nextLook = Instant.MIN;
            while (true) {
                if (!SteadyTime.now().isBefore(nextLook)) {
                    nextLook = SteadyTime.now().plus(assign(consumer) ? BETWEEN_LOOKS : Duration.ofSeconds(2));
                }
                if (consumer.assignment().isEmpty()) {
                    Thread.sleep(POLL.toMillis());
                } else {
                    for (ConsumerRecord<byte[], byte[]> message : consumer.poll(POLL)) {
                        take(message);
                    }
                }
                if (isDue()) {
                    closeRanges();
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
            obstacle.met(Message.of("collect.kafka-down").with("broker", broker));
            throw new IOException("Kafka at " + broker + " does not answer: " + e.getMessage(), e);
        }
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
        if (isFirst) {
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
                    LOG.warn(
                            "the messages {} to {} of {} were deleted before they were read",
                            next(partition),
                            first,
                            partition);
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
        byte[] text = registry.isPresent()
                ? registry.get().json(message.value())
                : SchemaRegistry.withoutRegistry(message.value());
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
