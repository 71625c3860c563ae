package io.landfall.contract.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;

/**
 * Writes the same text as {@link Instant#toString()}, without its formatter. Every event and entry has instants; with many small
 * files, the formatter took 2 % of the TaskManager's time.
 */
final class UtcInstantSerializer extends JsonSerializer<Instant> {
    private static final Instant LAST = Instant.parse("9999-12-31T23:59:59Z");

    @Override
    public void serialize(Instant instant, JsonGenerator json, SerializerProvider provider) throws IOException {
        if (instant.isBefore(Instant.EPOCH) || instant.isAfter(LAST)) {
            json.writeString(instant.toString());
            return;
        }
        LocalDateTime time = LocalDateTime.ofEpochSecond(instant.getEpochSecond(), 0, ZoneOffset.UTC);
        // LocalDateTime writes 10:15 where Instant writes 10:15:00.
        StringBuilder text = new StringBuilder(30).append(time).append(time.getSecond() == 0 ? ":00" : "");
        int nanos = instant.get(ChronoField.NANO_OF_SECOND);
        if (nanos > 0) {
            int fraction = 1_000_000_000 + nanos; // the 1 keeps the place of the point
            while (fraction % 1_000 == 0) {
                fraction /= 1_000;
            }
            int point = text.length();
            text.append(fraction).setCharAt(point, '.');
        }
        json.writeString(text.append('Z').toString());
    }
}
