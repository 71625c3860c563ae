package io.landfall.collect.topic;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;

/** The number of a schema. Apicurio has two series of numbers, in which the same number means different schemas. */
record SchemaId(Series series, long number) {
    private static final Pattern TEXT = Pattern.compile("(globalId|contentId)=(\\d{1,18})");

    enum Series {
        CONFLUENT("id"),
        GLOBAL("globalId"),
        CONTENT("contentId");

        private final String word;

        Series(String word) {
            this.word = word;
        }

        /** In Apicurio's headers and addresses. */
        String word() {
            return word;
        }
    }

    /** The id in the headers of a message that Apicurio's serializer wrote in Avro's binary encoding. */
    static Optional<SchemaId> in(Headers headers) {
        Header encoding = headers.lastHeader("apicurio.value.encoding");
        if (encoding == null || !Arrays.equals(encoding.value(), "BINARY".getBytes(StandardCharsets.US_ASCII))) {
            return Optional.empty();
        }
        for (Series series : List.of(Series.GLOBAL, Series.CONTENT)) {
            Header id = headers.lastHeader("apicurio.value." + series.word());
            if (id != null && id.value() != null && id.value().length == Long.BYTES) {
                return Optional.of(
                        new SchemaId(series, ByteBuffer.wrap(id.value()).getLong()));
            }
        }
        return Optional.empty();
    }

    /** Reads what {@link #text} wrote of an id in a header. */
    static Optional<SchemaId> parse(String text) {
        Matcher id = TEXT.matcher(text);
        return id.matches()
                ? Optional.of(new SchemaId(
                        id.group(1).equals(Series.GLOBAL.word()) ? Series.GLOBAL : Series.CONTENT,
                        Long.parseLong(id.group(2))))
                : Optional.empty();
    }

    String text() {
        return series.word() + "=" + number;
    }
}
