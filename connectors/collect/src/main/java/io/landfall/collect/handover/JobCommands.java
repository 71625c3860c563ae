package io.landfall.collect.handover;

import io.cloudevents.CloudEvent;
import io.cloudevents.kafka.CloudEventSerializer;
import io.landfall.contract.event.CloudEventCodec;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends commands to the streaming job. */
public final class JobCommands implements AutoCloseable {
    private static final int PATIENCE_MILLIS = 10_000;
    private static final String COLLECTOR = "/landfall/collect";

    private final Producer<String, CloudEvent> kafka;

    JobCommands(Producer<String, CloudEvent> kafka) {
        this.kafka = kafka;
    }

    public static JobCommands on(String bootstrapServers) {
        return new JobCommands(new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ProducerConfig.MAX_BLOCK_MS_CONFIG,
                        PATIENCE_MILLIS,
                        ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
                        PATIENCE_MILLIS / 2,
                        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                        PATIENCE_MILLIS),
                new StringSerializer(),
                new CloudEventSerializer()));
    }

    /**
     * Has a list of inputs landed.
     *
     * @param id of the command; given again, it changes nothing
     */
    void land(String dataset, String list, String id) throws IOException, InterruptedException {
        StageEvent command = StageEvent.of(
                id,
                dataset,
                COLLECTOR,
                Instant.now(),
                new Command("land", Map.of("dataset", dataset, "list", list), "collector"));
        try {
            kafka.send(new ProducerRecord<>(EventType.COMMAND.topic(), dataset, CloudEventCodec.encode(command)))
                    .get(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException | KafkaException e) {
            throw new IOException("Kafka does not take a command: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        kafka.close(Duration.ZERO);
    }
}
