package io.landfall.chaos.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import io.landfall.deployer.kafka.KafkaClients;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Figures that come out of a topic, beside those that must. Each is a line with time, group, rows and sum. */
public final class WindowResults implements AutoCloseable {
    private static final Duration POLL = Duration.ofMillis(200);

    private final Consumer<String, byte[]> consumer;
    private final String late;
    private final Map<String, String> lines = new TreeMap<>();
    private int twice;
    private int tooLate;

    /** Reads a topic and that of its late rows from their beginning. */
    public WindowResults(String bootstrapServers, String topic) {
        late = topic + ".late";
        consumer = KafkaClients.consumer(
                bootstrapServers,
                Map.of(
                        ConsumerConfig.ISOLATION_LEVEL_CONFIG,
                        "read_committed",
                        ConsumerConfig.AUTO_OFFSET_RESET_CONFIG,
                        "earliest"));
        consumer.assign(List.of(new TopicPartition(topic, 0), new TopicPartition(late, 0)));
    }

    public static String line(long start, long group, long rows, long sum) {
        return Instant.ofEpochMilli(start) + " " + group + " " + rows + " " + sum;
    }

    /** Reads on, and says what there is until now. */
    public String look() throws IOException {
        for (ConsumerRecord<String, byte[]> message : consumer.poll(POLL)) {
            if (message.topic().equals(late)) {
                tooLate++;
                continue;
            }
            JsonNode result = Json.mapper().readTree(message.value());
            String line = line(
                    Instant.parse(result.path("window_start").asText()).toEpochMilli(),
                    result.path("kind").asLong(),
                    result.path("rows").asLong(),
                    result.path("id_sum").asLong());
            twice += lines.put(result.path("window_id").asText(), line) == null ? 0 : 1;
        }
        return summary(lines.values().stream(), twice, tooLate);
    }

    /** What lines amount to. */
    public static String summary(Stream<String> lines, int twice, int late) {
        List<String> sorted = lines.sorted().toList();
        return "%d results with the sum %08x, %d of them twice, %d rows too late"
                .formatted(sorted.size(), sorted.hashCode(), twice, late);
    }

    @Override
    public void close() {
        consumer.close();
    }
}
