package io.landfall.collect.http;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.io.JsonEOFException;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** What is wrong with an answer, in the API's own words if there are any. */
final class ErrorText {
    private static final int LONGEST = 300;
    private static final int LOOKED_AT = 8 << 10;
    private static final List<String> FIELDS =
            List.of("reason", "message", "detail", "error_description", "error", "title", "errors");

    private ErrorText() {}

    static String of(byte[] answer) {
        byte[] body = Arrays.copyOf(answer, Math.min(answer.length, LOOKED_AT));
        String text = new String(body, StandardCharsets.UTF_8);
        try {
            JsonNode node = Json.mapper().readTree(body);
            while (node != null && node.isContainerNode() && !node.isEmpty()) {
                node = inner(node);
            }
            if (node != null && node.isValueNode() && !node.isNull()) {
                text = node.asText();
            }
        } catch (IOException e) {
            text = text.replaceAll("(?s)<(script|style).*?</\\1>|<[^>]*>", " ");
        }
        return UntrustedText.line(text.strip().replaceAll("\\s+", " ").replaceFirst("[. ]+$", ""), LONGEST);
    }

    private static JsonNode inner(JsonNode node) {
        return FIELDS.stream()
                .filter(field ->
                        node.path(field).isTextual() || node.path(field).isContainerNode())
                .findFirst()
                .map(node::path)
                .orElseGet(() -> node.elements().next());
    }

    /** Why a document is no JSON; empty if it is. */
    static Optional<ApiAnswer> ofJson(byte[] document) {
        try (JsonParser parser = new JsonFactory().createParser(document)) {
            if (parser.nextToken() == null) {
                return Optional.of(new ApiAnswer.Later(Duration.ZERO, Message.of("collect.empty-answer")));
            }
            do {
                parser.skipChildren();
            } while (parser.nextToken() != null);
            return Optional.empty();
        } catch (JacksonException e) {
            if (e instanceof JsonEOFException
                    || (e.getLocation() != null && e.getLocation().getByteOffset() >= document.length)) {
                return Optional.of(new ApiAnswer.Later(Duration.ZERO, Message.of("collect.cut-answer")));
            }
            return Optional.of(
                    new ApiAnswer.Refused(Message.of("collect.no-json").with("text", of(document))));
        } catch (IOException e) {
            throw new IllegalStateException("bytes in memory can be read", e);
        }
    }
}
