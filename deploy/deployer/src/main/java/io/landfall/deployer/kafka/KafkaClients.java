package io.landfall.deployer.kafka;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventSerializer;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.StageEvent;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Kafka's clients, with timeouts that are long enough on a busy machine. {@link BrokerRetry} notices an ended broker sooner. */
public final class KafkaClients {
    /** How long an operation may take, with all its attempts. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final int TIMEOUT_MILLIS = (int) TIMEOUT.toMillis();

    /** A consumer's calls block, so they are short and the caller repeats them. */
    private static final int CONSUMER_CALL_MILLIS = 10_000;

    private KafkaClients() {}

    /** Asks for and changes topics, groups and offsets. Close it with a timeout, or it waits for abandoned requests. */
    public static Admin admin(String bootstrapServers) {
        return Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                TIMEOUT_MILLIS));
    }

    /** Writes events. */
    public static KafkaProducer<String, CloudEvent> producer(String bootstrapServers) {
        return new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG,
                        TIMEOUT_MILLIS,
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                        TIMEOUT_MILLIS),
                new StringSerializer(),
                new CloudEventSerializer());
    }

    /** Returns when the broker has an event. */
    public static void publish(Producer<String, CloudEvent> producer, StageEvent event)
            throws ExecutionException, InterruptedException {
        producer.send(new ProducerRecord<>(event.type().topic(), event.key(), CloudEventCodec.encode(event)))
                .get();
    }

    /** Writes any messages, many together. */
    public static KafkaProducer<byte[], byte[]> messages(String bootstrapServers) {
        return new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ProducerConfig.LINGER_MS_CONFIG,
                        20,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG,
                        TIMEOUT_MILLIS),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /**
     * Reads events as bytes.
     *
     * @param settings further ones
     */
    public static KafkaConsumer<String, byte[]> consumer(String bootstrapServers, Map<String, Object> settings) {
        Map<String, Object> all = new HashMap<>(settings);
        all.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
        all.put(ConsumerConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, CONSUMER_CALL_MILLIS);
        return new KafkaConsumer<>(all, new StringDeserializer(), new ByteArrayDeserializer());
    }
}
