package io.landfall.format.json;

import io.landfall.contract.json.Json;
import java.io.IOException;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A message in Avro that could not be turned into JSON. It stands in its line as a JSON string with the cause and all its
 * bytes, so that it is rejected now and can be decoded later.
 *
 * @param cause why it could not be decoded
 * @param schema what its headers say of its schema; empty if nothing
 * @param base64 the message as it came
 */
public record UndecodedMessage(String cause, String schema, String base64) {
    private static final String PREFIX = "no message in Avro: ";
    private static final Pattern TEXT =
            Pattern.compile(PREFIX + "(.*?)(?:; schema:([\\w=-]+))?; base64:([A-Za-z0-9+/]*+={0,2})", Pattern.DOTALL);

    /** The line for a message, without a line end. */
    public static byte[] line(String cause, String schema, byte[] message) {
        return Json.bytes(PREFIX + cause + (schema.isEmpty() ? "" : "; schema:" + schema) + "; base64:"
                + Base64.getEncoder().encodeToString(message));
    }

    /** The message in a line; empty for any other line. */
    public static Optional<UndecodedMessage> in(byte[] line, int offset, int length) {
        if (length == 0 || line[offset] != '"') {
            return Optional.empty();
        }
        try {
            Matcher text = TEXT.matcher(Json.mapper().readValue(line, offset, length, String.class));
            return text.matches() && text.group(3).length() % 4 == 0
                    ? Optional.of(new UndecodedMessage(
                            text.group(1), Objects.requireNonNullElse(text.group(2), ""), text.group(3)))
                    : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // not JSON, and rejected as that
        }
    }

    /** The message as it came. */
    public byte[] bytes() {
        return Base64.getDecoder().decode(base64);
    }
}
