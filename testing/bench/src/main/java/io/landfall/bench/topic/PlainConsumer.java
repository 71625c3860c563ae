package io.landfall.bench.topic;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.postgresql.PGConnection;

/** What one would write by hand: reads messages, takes their fields, and copies them into a table, many at a time. */
final class PlainConsumer {
    private static final int MOST_BYTES = 1 << 20;
    private static final Duration POLL = Duration.ofMillis(100);

    private final JsonFactory json = new JsonFactory();
    private final Connection postgres;
    private final String table;

    PlainConsumer(Connection postgres, String table) {
        this.postgres = postgres;
        this.table = table;
    }

    /** Copies the messages between two offsets of the only partition. */
    void copy(String bootstrapServers, String topic, long from, long to) throws IOException, SQLException {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seek(partition, from);
            StringBuilder rows = new StringBuilder();
            while (consumer.position(partition) < to) {
                for (ConsumerRecord<byte[], byte[]> message : consumer.poll(POLL)) {
                    add(rows, message.value());
                    if (rows.length() > MOST_BYTES) {
                        copy(rows);
                    }
                }
            }
            copy(rows);
        }
    }

    private void add(StringBuilder rows, byte[] message) throws IOException {
        String separator = "";
        try (JsonParser parser = json.createParser(message)) {
            while (parser.nextToken() != null) {
                JsonToken token = parser.currentToken();
                if (token.isScalarValue()) {
                    rows.append(separator).append(parser.getText());
                    separator = ",";
                }
            }
        }
        rows.append('\n');
    }

    private void copy(StringBuilder rows) throws IOException, SQLException {
        postgres.unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn(
                        "COPY " + table + " FROM STDIN (FORMAT csv)",
                        new ByteArrayInputStream(rows.toString().getBytes(StandardCharsets.UTF_8)));
        rows.setLength(0);
    }
}
