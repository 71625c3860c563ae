package io.landfall.collect.topic;

import io.landfall.collect.http.ApiClient;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.avro.AvroMessages;
import io.landfall.format.avro.UnreadableMessageException;
import io.landfall.format.json.UndecodedMessage;
import io.landfall.format.text.EightBytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Turns messages in Avro into JSON. Each names its schema, which a registry has: in a header, or at its start with a zero
 * and four or eight bytes, as the serializers of Confluent and Apicurio write it.
 */
public final class SchemaRegistry {
    private static final int HEADER = 5;
    private static final int LONG_HEADER = 9;

    /** A registry that makes up schemas must not fill the memory. */
    private static final int MOST_SCHEMAS = 1_000;

    private final RegistryApi api;
    private final AvroMessages messages;
    private final Map<SchemaId, Schema> schemas = new HashMap<>();

    /**
     * Asks a registry.
     *
     * @param address below which it has {@code /schemas/ids/}
     */
    public SchemaRegistry(String address, ApiClient client, DatasetContract contract) {
        this.api = new RegistryApi(address, client);
        this.messages = new AvroMessages(contract);
    }

    /**
     * A message as JSON. One that can't be read becomes an {@link UndecodedMessage}.
     *
     * @param named the schema that its headers name
     * @throws IOException if the registry does not answer
     */
    byte @Nullable [] json(byte @Nullable [] message, Optional<SchemaId> named) throws IOException {
        if (message == null || message.length == 0) {
            return message;
        }
        try {
            return named.isPresent() ? messages.json(schema(named.get()), message, 0) : withId(message);
        } catch (UnreadableMessageException e) {
            return kept(String.valueOf(e.getMessage()), message, named);
        }
    }

    private byte[] withId(byte[] message) throws IOException, UnreadableMessageException {
        if (message.length < HEADER || message[0] != 0) {
            throw new UnreadableMessageException("it does not begin with the number of a schema");
        }
        ByteBuffer bytes = ByteBuffer.wrap(message);
        // Registries count from 1, so four zeros begin a number of eight bytes.
        boolean isLong = bytes.getInt(1) == 0 && message.length >= LONG_HEADER;
        SchemaId id = new SchemaId(
                api.declared().orElse(isLong ? SchemaId.Series.GLOBAL : SchemaId.Series.CONFLUENT),
                isLong ? bytes.getLong(1) : bytes.getInt(1));
        return messages.json(schema(id), message, isLong ? LONG_HEADER : HEADER);
    }

    private static byte[] kept(String cause, byte[] message, Optional<SchemaId> named) {
        return UndecodedMessage.line(cause, named.map(SchemaId::text).orElse(""), message);
    }

    private Schema schema(SchemaId id) throws IOException, UnreadableMessageException {
        Schema known = schemas.get(id);
        if (known != null) {
            return known;
        }
        Schema schema = AvroMessages.schema(api.texts(id));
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
            range.add(
                    number,
                    kept.isPresent()
                            ? json(kept.get().bytes(), SchemaId.parse(kept.get().schema()))
                            : Arrays.copyOfRange(lines, start, end));
            start = end + 1;
        }
        return range.content();
    }

    /** A message of a topic without a registry. One in Avro is kept, for the time when the contract names one. */
    static byte @Nullable [] withoutRegistry(byte @Nullable [] message, Optional<SchemaId> named) {
        return message != null && (named.isPresent() || (message.length >= HEADER && message[0] == 0))
                ? kept("the contract has no landfall.registry", message, named)
                : message;
    }
}
