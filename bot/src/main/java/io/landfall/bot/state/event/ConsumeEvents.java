package io.landfall.bot.state.event;

import io.cloudevents.kafka.CloudEventDeserializer;
import io.landfall.bot.state.database.DatabaseException;
import io.landfall.bot.worker.Backoff;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.text.UntrustedText;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads events from Kafka, and commits the offsets up to the first one that is not processed. The events of files queue up, and all
 * others overtake them: a thousand files give thousands of transactions, and a login or a command's result must not wait for those.
 * A record that is not a valid event is logged and skipped; if the database fails, the same records are read again.
 */
public final class ConsumeEvents implements AutoCloseable {
    public static final String GROUP = "landfall-bot";

    private static final Logger LOG = LoggerFactory.getLogger(ConsumeEvents.class);
    private static final int LONGEST_REASON = 300;
    private static final Duration LONGEST_GOODBYE = Duration.ofSeconds(3);
    private static final Duration FIRST_POLLS = Duration.ofMillis(500);
    private static final Duration BUSY_POLL_WAIT = Duration.ofMillis(10);
    private static final Duration MAX_POLL_WAIT = Duration.ofSeconds(2);

    /** So many events of files are processed between two polls. */
    private static final int TURN = 20;

    /** With so many in the queue, no more events of files are read. */
    private static final int MAX_QUEUED = 200;

    private final Deque<Received> queued = new ArrayDeque<>();
    private final Consumer<byte[], byte[]> consumer;
    private final TakeEvents take;
    private final CloudEventDeserializer deserializer = new CloudEventDeserializer();
    private final BrokerWatch broker;
    private int failures;
    private volatile boolean assigned;

    private record Received(TopicPartition partition, long offset, StageEvent event) {}

    /** Takes a consumer that starts at the earliest offset and confirms nothing by itself; it is closed with this. */
    public ConsumeEvents(Consumer<byte[], byte[]> consumer, TakeEvents take, InstantSource clock) {
        this.consumer = consumer;
        this.take = take;
        this.broker = new BrokerWatch(take::take, clock);
        consumer.subscribe(topics());
    }

    /** What the bot listens to. */
    static List<String> topics() {
        return Arrays.stream(EventType.values())
                .filter(type -> type != EventType.REPORT_DELIVERED) // its own
                .map(EventType::topic)
                .toList();
    }

    /** Takes the next batch; returns how long to rest. */
    public Duration takeNext() {
        ConsumerRecords<byte[], byte[]> records = poll();
        if (records.isEmpty() && queued.isEmpty()) {
            broker.look(isConnected());
            return Duration.ZERO;
        }
        Deque<Received> urgent = new ArrayDeque<>();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            TopicPartition partition = new TopicPartition(record.topic(), record.partition());
            read(record)
                    .ifPresent(event ->
                            (canWait(event) ? queued : urgent).add(new Received(partition, record.offset(), event)));
        }
        Set<TopicPartition> partitions = new HashSet<>(records.partitions());
        queued.forEach(each -> partitions.add(each.partition()));
        try {
            process(queued, TURN); // first, so that without a backlog a result follows the events of its files
            process(urgent, urgent.size());
            failures = 0;
        } catch (DatabaseException e) {
            failures++;
            queued.addAll(urgent);
            LOG.error("{} events can't be taken; reading them again", queued.size(), e);
            firstUnprocessed(partitions).forEach(consumer::seek);
            queued.clear();
            return Backoff.after(failures);
        }
        consumer.commitSync(firstUnprocessed(partitions));
        return Duration.ZERO;
    }

    /** Kafka's client returns all that it has fetched before it fetches again, except for paused partitions. */
    private ConsumerRecords<byte[], byte[]> poll() {
        if (queued.size() < MAX_QUEUED) {
            consumer.resume(consumer.paused());
        } else {
            consumer.pause(consumer.assignment().stream()
                    .filter(partition -> isOfFiles(partition.topic()))
                    .toList());
        }
        Duration idle = assigned ? MAX_POLL_WAIT : FIRST_POLLS;
        ConsumerRecords<byte[], byte[]> records = consumer.poll(queued.isEmpty() ? idle : BUSY_POLL_WAIT);
        Set<TopicPartition> own = consumer.assignment();
        assigned = assigned || !own.isEmpty();
        queued.removeIf(each -> !own.contains(each.partition()));
        return records;
    }

    /** The automatic report of a file stays behind its events, which decide whether it is sent. */
    private static boolean canWait(StageEvent event) {
        return isOfFiles(event.type().topic())
                || (event.data() instanceof EventData.ReportReady ready
                        && ready.commandId().isEmpty());
    }

    private static boolean isOfFiles(String topic) {
        return topic.startsWith("landfall.file.");
    }

    private void process(Deque<Received> events, int max) {
        for (int done = 0; done < max && !events.isEmpty(); done++) {
            take.take(events.element().event());
            events.remove();
        }
    }

    private boolean isConnected() {
        return consumer.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("connection-count"))
                .noneMatch(metric -> metric.getValue().metricValue().equals(0.0));
    }

    /** Whether the broker has given it partitions to read. */
    public boolean isAssigned() {
        return assigned;
    }

    @Override
    public void close() {
        consumer.close(CloseOptions.timeout(LONGEST_GOODBYE));
        deserializer.close();
    }

    private Optional<StageEvent> read(ConsumerRecord<byte[], byte[]> record) {
        try {
            StageEvent event =
                    CloudEventCodec.decode(deserializer.deserialize(record.topic(), record.headers(), record.value()));
            // As in the other services, a command has the time of its record: its ce_time may be any time.
            Instant time = event.type() == EventType.COMMAND ? Instant.ofEpochMilli(record.timestamp()) : event.time();
            return Optional.of(
                    new StageEvent(event.id(), event.key(), event.source(), time, event.sequence(), event.data()));
        } catch (RuntimeException e) {
            // Records are external input; the codec and the deserializer refuse it in many ways.
            LOG.error(
                    "{}-{}@{} is no event and is passed over: {}",
                    record.topic(),
                    record.partition(),
                    record.offset(),
                    UntrustedText.line(String.valueOf(e.getMessage()), LONGEST_REASON));
            return Optional.empty();
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> firstUnprocessed(Set<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            long first = queued.stream()
                    .filter(each -> each.partition().equals(partition))
                    .mapToLong(Received::offset)
                    .reduce(consumer.position(partition), Math::min);
            offsets.put(partition, new OffsetAndMetadata(first));
        }
        return offsets;
    }
}
