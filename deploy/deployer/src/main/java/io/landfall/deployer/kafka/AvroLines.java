package io.landfall.deployer.kafka;

import io.landfall.contract.hdfs.JsonHttpClient;
import io.landfall.contract.hdfs.JsonHttpClient.Answer;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import tech.allegro.schema.json2avro.converter.JsonAvroConverter;

/**
 * Writes lines of JSON in Avro, as the serializers of Confluent and Apicurio do: a zero, four bytes with the number that the
 * registry gave to the schema, and the record.
 */
public final class AvroLines {
    private static final int HEADER = 5;

    private final JsonAvroConverter converter = new JsonAvroConverter();
    private final Schema schema;
    private final int id;

    private AvroLines(Schema schema, int id) {
        this.schema = schema;
        this.id = id;
    }

    /**
     * Gives the schema of a topic's messages to a registry, which knows it from then on.
     *
     * @param registry address below which it has {@code /subjects/}
     * @throws IllegalArgumentException if the schema is none, or the registry does not want it
     * @throws IOException if the registry does not answer
     */
    public static AvroLines register(URI registry, String topic, String schema)
            throws IOException, InterruptedException {
        Schema parsed;
        try {
            parsed = new Schema.Parser().parse(schema);
        } catch (AvroRuntimeException e) {
            throw new IllegalArgumentException("it is no Avro schema: " + e.getMessage(), e);
        }
        URI versions =
                URI.create(registry.toString().replaceFirst("/+$", "") + "/subjects/" + topic + "-value/versions");
        Answer answer = JsonHttpClient.forCommands()
                .send(HttpRequest.newBuilder(versions)
                        .header("Content-Type", "application/vnd.schemaregistry.v1+json")
                        .POST(BodyPublishers.ofByteArray(Json.bytes(Map.of("schema", parsed.toString())))));
        if (!answer.isOk()) {
            throw new IllegalArgumentException("the registry does not take it: " + answer.body());
        }
        return new AvroLines(parsed, answer.json().required("id").asInt());
    }

    /**
     * The message for a line. Fields that the schema does not name are left out.
     *
     * @throws IllegalArgumentException if the line does not fit the schema
     */
    public byte[] message(String line) {
        byte[] record;
        try {
            record = converter.convertToAvro(line.getBytes(StandardCharsets.UTF_8), schema);
        } catch (AvroRuntimeException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
        return ByteBuffer.allocate(HEADER + record.length)
                .put((byte) 0)
                .putInt(id)
                .put(record)
                .array();
    }
}
