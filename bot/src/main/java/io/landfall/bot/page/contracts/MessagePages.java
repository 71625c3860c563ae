package io.landfall.bot.page.contracts;

import io.javalin.http.Context;
import io.javalin.http.NotFoundResponse;
import io.javalin.router.JavalinDefaultRoutingApi;
import io.landfall.bot.page.server.Pages;
import io.landfall.bot.page.server.WebCommands;
import io.landfall.bot.page.server.WebFeature;
import io.landfall.contract.command.Role;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.source.TopicSource;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest messages of the topics that datasets get their rows from. They are shown as they came. */
public final class MessagePages implements WebFeature {
    private static final Logger LOG = LoggerFactory.getLogger(MessagePages.class);
    private static final int MOST = 20;
    private static final int MOST_CHARACTERS = 2_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** What a message in Avro has beside its texts. */
    private static final Pattern BETWEEN_TEXTS = Pattern.compile("[\\p{Cntrl}\\uFFFD]+");

    private final ContractStore store;
    private final String broker;
    private final WebCommands commands;

    /**
     * A message of a topic.
     *
     * @param text its beginning
     */
    public record Message(int partition, long offset, Instant at, String text) {}

    /** Takes its parts, and the address of Landfall's own broker. */
    public MessagePages(LedgerFiles hdfs, String broker, WebCommands commands) {
        this.store = new ContractStore(hdfs);
        this.broker = broker;
        this.commands = commands;
    }

    @Override
    public void addTo(JavalinDefaultRoutingApi routes) {
        routes.get("/datasets/{dataset}/messages", this::show);
    }

    /** The topic of a dataset, if its messages can be shown: what other brokers have is theirs to show. */
    public static Optional<TopicSource> topic(DatasetContract contract) {
        return contract.arrival()
                .source()
                .filter(TopicSource.class::isInstance)
                .map(TopicSource.class::cast)
                .filter(topic -> topic.broker().equals(TopicSource.OWN));
    }

    private void show(Context context) throws IOException {
        String dataset = context.pathParam("dataset");
        commands.permit(context, Role.SENDER, "messages " + dataset);
        String sha256 = store.inForce(dataset).orElseThrow(() -> new NotFoundResponse(dataset));
        DatasetContract contract = store.contract(dataset, sha256);
        TopicSource topic = topic(contract).orElseThrow(() -> new NotFoundResponse(dataset));
        Optional<List<Message>> messages = newest(topic);
        Pages.show(context, "messages", Map.of("contract", contract, "topic", topic, "messages", messages));
    }

    /** The newest messages, the newest first; nothing if Kafka does not answer. One page at a time asks for them. */
    private synchronized Optional<List<Message>> newest(TopicSource topic) {
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                broker,
                ConsumerConfig.CLIENT_ID_CONFIG,
                "landfall-messages",
                ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                "earliest",
                ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG,
                false,
                ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                (int) TIMEOUT.toMillis(),
                ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
                4 << 20);
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            return Optional.of(newest(consumer, topic));
        } catch (KafkaException e) {
            LOG.warn("the messages of {} can't be shown: {}", topic.topic(), e.getMessage());
            return Optional.empty();
        }
    }

    private static List<Message> newest(Consumer<byte[], byte[]> consumer, TopicSource topic) {
        List<TopicPartition> partitions = consumer.partitionsFor(topic.topic()).stream()
                .map(each -> new TopicPartition(topic.topic(), each.partition()))
                .toList();
        Map<TopicPartition, Long> begins = consumer.beginningOffsets(partitions);
        Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
        consumer.assign(partitions);
        for (TopicPartition partition : partitions) {
            consumer.seek(
                    partition, Math.max(begins.getOrDefault(partition, 0L), ends.getOrDefault(partition, 0L) - MOST));
        }
        List<Message> messages = new ArrayList<>();
        Instant deadline = Instant.now().plus(TIMEOUT);
        while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.getOrDefault(each, 0L))) {
            if (Instant.now().isAfter(deadline)) { // those that were read so far are not the newest
                throw new TimeoutException("not all messages came within " + TIMEOUT.toSeconds() + " s");
            }
            consumer.poll(Duration.ofMillis(200)).forEach(record -> messages.add(message(record, topic)));
        }
        return messages.stream()
                .sorted(Comparator.comparing(Message::at)
                        .thenComparingInt(Message::partition)
                        .thenComparingLong(Message::offset)
                        .reversed())
                .limit(MOST)
                .toList();
    }

    private static Message message(ConsumerRecord<byte[], byte[]> record, TopicSource topic) {
        byte[] value = record.value() == null ? new byte[0] : record.value();
        String text = new String(value, 0, Math.min(value.length, 4 * MOST_CHARACTERS), StandardCharsets.UTF_8);
        if (topic.registry().isPresent()) {
            text = BETWEEN_TEXTS.matcher(text).replaceAll(" ");
        }
        return new Message(
                record.partition(),
                record.offset(),
                Instant.ofEpochMilli(record.timestamp()),
                text.length() > MOST_CHARACTERS ? text.substring(0, MOST_CHARACTERS) + "…" : text);
    }
}
