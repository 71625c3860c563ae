package io.landfall.contract.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.datatype.jsr310.deser.InstantDeserializer;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;

/**
 * Reads instants in the form that Landfall writes, such as {@code 2026-01-02T03:04:05.678Z}, and leaves all others to Jackson.
 * With Jackson alone, times are a third of the cost of reading the manifest of many small files.
 */
final class UtcInstantDeserializer extends JsonDeserializer<Instant> {
    /** Each 0 stands for a digit. A text may end early, with Z. */
    private static final String FORM = "0000-00-00T00:00:00.000000000";

    private static final int POINT = FORM.indexOf('.');

    @Override
    public Instant deserialize(JsonParser json, DeserializationContext context) throws IOException {
        if (!json.hasToken(JsonToken.VALUE_STRING) || !hasForm(json.getText())) {
            return InstantDeserializer.INSTANT.deserialize(json, context);
        }
        try {
            return read(json.getText());
        } catch (DateTimeException e) { // a leap second, or a mistake
            return InstantDeserializer.INSTANT.deserialize(json, context);
        }
    }

    private static boolean hasForm(String text) {
        int end = text.length() - 1;
        boolean fits = end >= POINT && end <= FORM.length() && text.charAt(end) == 'Z';
        for (int i = 0; fits && i < end; i++) {
            char c = text.charAt(i);
            fits = FORM.charAt(i) == '0' ? c >= '0' && c <= '9' : c == FORM.charAt(i);
        }
        return fits;
    }

    private static Instant read(String text) {
        return LocalDateTime.of(
                        digits(text, 0, 4),
                        digits(text, 5, 7),
                        digits(text, 8, 10),
                        digits(text, 11, 13),
                        digits(text, 14, 16),
                        digits(text, 17, POINT),
                        digits(text, POINT + 1, FORM.length()))
                .toInstant(ZoneOffset.UTC);
    }

    /** Digits after the end of the fraction count as 0. */
    private static int digits(String text, int from, int to) {
        int number = 0;
        for (int i = from; i < to; i++) {
            number = number * 10 + (i < text.length() - 1 ? text.charAt(i) - '0' : 0);
        }
        return number;
    }
}
