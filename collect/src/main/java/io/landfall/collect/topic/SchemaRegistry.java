package io.landfall.collect.topic;

import io.landfall.collect.http.ApiAnswer;
import io.landfall.collect.http.ApiAnswer.Content;
import io.landfall.collect.http.ApiAnswer.Later;
import io.landfall.collect.http.ApiAnswer.Refused;
import io.landfall.collect.http.ApiClient;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.source.ApiRequest;
import io.landfall.format.avro.AvroMessages;
import io.landfall.format.avro.UnreadableMessageException;
import io.landfall.format.json.UndecodedMessage;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Turns messages in Avro into JSON. Each names its schema, which a registry has: a zero, four bytes with the number of the
 * schema, and the record, as the serializers of Confluent and Apicurio write it.
 */
public final class SchemaRegistry {
    private static final int HEADER = 5;
    private static final int NOT_FOUND = 404;

    /** A registry that makes up schemas must not fill the memory. */
    private static final int MOST_SCHEMAS = 1_000;

    private final String address;
    private final ApiClient client;
    private final AvroMessages messages;
    private final Map<Integer, Schema> schemas = new HashMap<>();

    /**
     * Asks a registry.
     *
     * @param address below which it has {@code /schemas/ids/}
     */
    public SchemaRegistry(String address, ApiClient client, DatasetContract contract) {
        this.address = address.replaceFirst("/+$", "");
        this.client = client;
        this.messages = new AvroMessages(contract);
    }

    /**
     * A message as JSON. One that can't be read becomes an {@link UndecodedMessage}.
     *
     * @throws IOException if the registry does not answer
     */
    byte @Nullable [] json(byte @Nullable [] message) throws IOException {
        if (message == null || message.length == 0) {
            return message;
        }
        if (message.length < HEADER || message[0] != 0) {
            return UndecodedMessage.line("it does not begin with the number of a schema", message);
        }
        int id = ByteBuffer.wrap(message, 1, Integer.BYTES).getInt();
        try {
            return messages.json(schema(id), message, HEADER);
        } catch (UnreadableMessageException e) {
            return UndecodedMessage.line(String.valueOf(e.getMessage()), message);
        }
    }

    private Schema schema(int id) throws IOException, UnreadableMessageException {
        Schema known = schemas.get(id);
        if (known != null) {
            return known;
        }
        String request = address + "/schemas/ids/" + id;
        ApiAnswer answer = client.get(new ApiRequest("schema", LocalDate.EPOCH, true, request, Map.of()), false);
        if (answer instanceof Refused refused && refused.status() == NOT_FOUND) {
            throw new UnreadableMessageException("the registry has no schema " + id);
        }
        if (!(answer instanceof Content content)) {
            String why = answer instanceof Refused refused
                    ? refused.why().english()
                    : ((Later) answer).why().english();
            throw new IOException("the schema registry gives no schema " + id + ": " + why);
        }
        Schema schema = AvroMessages.schema(
                Json.mapper().readTree(content.bytes()).path("schema").asText());
        if (schemas.size() == MOST_SCHEMAS) {
            schemas.clear();
        }
        schemas.put(id, schema);
        return schema;
    }

    /** Lines of messages in which those that were kept undecoded are decoded now, as far as possible. All keep their lines. */
    byte[] decodeKept(byte[] lines) throws IOException {
        MessageRange range = new MessageRange(0);
        long number = 0;
        for (int start = 0; start < lines.length; number++) {
            int end = EightBytes.indexOf((byte) '\n', lines, start, lines.length);
            Optional<UndecodedMessage> kept = UndecodedMessage.in(lines, start, end - start);
            range.add(number, kept.isPresent() ? json(kept.get().bytes()) : Arrays.copyOfRange(lines, start, end));
            start = end + 1;
        }
        return range.content();
    }

    /** A message of a topic without a registry. One in Avro is kept, for the time when the contract names one. */
    static byte @Nullable [] withoutRegistry(byte @Nullable [] message) {
        return message != null && message.length >= HEADER && message[0] == 0
                ? UndecodedMessage.line("the contract has no landfall.registry", message)
                : message;
    }
}
