package io.landfall.collect.topic;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.landfall.collect.http.ApiClient;
import io.landfall.collect.http.ApiSecrets;
import io.landfall.collect.login.Logins;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.io.BinaryEncoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages that Avro's own library has written, and others. */
class SchemaRegistryTest {
    private static final Schema SCHEMA = new Schema.Parser().parse("""
            {"type": "record", "name": "Reading", "namespace": "io.example", "fields": [
              {"name": "station", "type": "string"},
              {"name": "at", "type": {"type": "long", "logicalType": "timestamp-millis"}},
              {"name": "price", "type": {"type": "bytes", "logicalType": "decimal", "precision": 9, "scale": 2}},
              {"name": "value", "type": ["null", "double"]},
              {"name": "place", "type": {"type": "record", "name": "Place", "fields": [{"name": "floor", "type": "int"}]}},
              {"name": "more", "type": {"type": "array", "items": "string"}}]}
            """);

    private final AtomicInteger asked = new AtomicInteger();
    private final AtomicInteger lateStatus = new AtomicInteger(404);
    private HttpServer server;
    private String host;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        host = "127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/v7/schemas/ids/", exchange -> {
            asked.incrementAndGet();
            String id = exchange.getRequestURI().getPath().replaceAll(".*/", "");
            int status = id.equals("404") ? lateStatus.get() : id.equals("401") ? 401 : id.equals("500") ? 500 : 200;
            String schema = id.equals("8") ? "{\"type\": \"wrong\"}" : SCHEMA.toString();
            byte[] body = status == 200 ? Json.bytes(Map.of("schema", schema)) : "{}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private SchemaRegistry registry(ApiClient client) {
        DatasetContract contract = ContractReader.read("readings.odcs.yaml", """
                apiVersion: v3.1.0
                kind: DataContract
                id: readings
                version: 1.0.0
                status: active
                servers:
                  - server: s
                    type: kafka
                    host: landfall
                    customProperties:
                      - {property: landfall.topic, value: readings}
                      - {property: landfall.registry, value: 'http://127.0.0.1/v7/'}
                schema:
                  - name: rows
                    properties:
                      - {name: station, logicalType: string}
                customProperties:
                  - {property: landfall.format, value: json-lines}
                """.getBytes(StandardCharsets.UTF_8));
        return new SchemaRegistry("http://" + host + "/v7/", client, contract);
    }

    private ApiClient client() {
        return new ApiClient(List.of(host), ApiSecrets.of(""), Logins.of(""), Optional.empty(), Duration.ofSeconds(20));
    }

    private static byte[] message(int id, GenericRecord reading) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(ByteBuffer.allocate(5).put((byte) 0).putInt(id).array());
        BinaryEncoder encoder = EncoderFactory.get().binaryEncoder(out, null);
        new GenericDatumWriter<GenericRecord>(SCHEMA).write(reading, encoder);
        encoder.flush();
        return out.toByteArray();
    }

    private static GenericRecord reading() {
        GenericRecord place = new GenericData.Record(SCHEMA.getField("place").schema());
        place.put("floor", 3);
        GenericRecord reading = new GenericData.Record(SCHEMA);
        reading.put("station", "Ost \"1\"");
        reading.put("at", 1_767_605_400_000L);
        reading.put(
                "price",
                ByteBuffer.wrap(new BigDecimal("-12.50").unscaledValue().toByteArray()));
        reading.put("value", 0.1);
        reading.put("place", place);
        reading.put("more", List.of("a", "b"));
        return reading;
    }

    private static byte @Nullable [] json(SchemaRegistry registry, byte @Nullable [] message) throws IOException {
        return registry.json(message, Optional.empty());
    }

    private static String text(byte @Nullable [] bytes) {
        return new String(Objects.requireNonNull(bytes), StandardCharsets.UTF_8);
    }

    @Test
    void turnsMessagesIntoJson() throws Exception {
        try (ApiClient client = client()) {
            SchemaRegistry registry = registry(client);
            String expected = "{\"station\":\"Ost \\\"1\\\"\",\"at\":\"2026-01-05T09:30:00.000000Z\",\"price\":-12.50,"
                    + "\"value\":0.1,\"place\":{\"floor\":3},\"more\":[\"a\",\"b\"]}";
            assertThat(text(json(registry, message(7, reading())))).isEqualTo(expected);
            assertThat(text(json(registry, message(7, reading())))).isEqualTo(expected);
            assertThat(asked).as("requests for one schema").hasValue(1);
            assertThat(json(registry, null)).isNull();
        }
    }

    @Test
    void saysWhatIsWrongWithASingleMessage() throws Exception {
        try (ApiClient client = client()) {
            SchemaRegistry registry = registry(client);
            byte[] good = message(7, reading());
            byte[] cut = Arrays.copyOf(good, good.length - 3);
            byte[] longer = Arrays.copyOf(good, good.length + 1);
            byte[] hostile = {0, 0, 0, 0, 7, -2, -1, -1, -1, 15};
            assertThat(text(json(registry, "{}".getBytes(StandardCharsets.UTF_8))))
                    .contains("number of a schema");
            assertThat(text(json(registry, cut))).startsWith("\"no message in Avro: it does not fit its schema");
            assertThat(text(json(registry, longer))).contains("something follows");
            assertThat(text(json(registry, hostile))).startsWith("\"no message in Avro");
            assertThat(text(json(registry, message(404, reading())))).contains("the registry has no schema 404");
            assertThat(text(json(registry, message(8, reading())))).contains("its schema is damaged");
            assertThat(text(json(registry, good))).startsWith("{");
        }
    }

    @Test
    void waitsForARegistryThatGivesNoAnswer() throws Exception {
        try (ApiClient client = client()) {
            SchemaRegistry registry = registry(client);
            assertThatThrownBy(() -> json(registry, message(500, reading()))).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> json(registry, message(401, reading())))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("401");
        }
    }

    @Test
    void keepsTheBytesOfAMessageUntilItsSchemaIsKnown() throws Exception {
        try (ApiClient client = client()) {
            SchemaRegistry registry = registry(client);
            String row = text(json(registry, message(7, reading())));
            String damaged = text(json(registry, new byte[] {1, '\n', -1}));
            assertThat(damaged).endsWith("base64:AQr/\"");
            String lines = row + "\n\n" + text(json(registry, message(404, reading()))) + "\n" + damaged + "\n";
            assertThat(text(registry.decodeKept(lines.getBytes(StandardCharsets.UTF_8))))
                    .isEqualTo(lines);

            lateStatus.set(200);

            assertThat(text(registry.decodeKept(lines.getBytes(StandardCharsets.UTF_8))))
                    .isEqualTo(row + "\n\n" + row + "\n" + damaged + "\n");
            byte[] kept =
                    Objects.requireNonNull(SchemaRegistry.withoutRegistry(message(10, reading()), Optional.empty()));
            assertThat(text(registry.decodeKept(kept))).isEqualTo(row + "\n");
        }
    }
}
