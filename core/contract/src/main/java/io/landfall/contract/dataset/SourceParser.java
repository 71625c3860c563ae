package io.landfall.contract.dataset;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.contract.source.Source;
import io.landfall.contract.source.StreamWindow;
import io.landfall.contract.source.TopicSource;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Parses {@code servers}: an API or a topic. Other servers only describe where the data is kept. */
final class SourceParser {
    private static final JsonPointer SERVERS = JsonPointer.compile("/servers");
    private static final String TOPIC = "landfall.topic";
    private static final String CLOSES = "landfall.closes";
    private static final String FROM_START = "landfall.fromStart";
    private static final String REGISTRY = "landfall.registry";
    private static final String WINDOW = "landfall.window";

    private SourceParser() {}

    /** Where the rows come from, if not only from files. */
    static Optional<Source> read(ContractDocument document, ContractProblems problems) {
        JsonPointer server = server(document);
        sources(document)
                .skip(1)
                .forEach(other -> problems.value(
                        other, "is a second API or topic; a dataset reads one, so leave the others out"));
        if (document.at(server).isMissingNode()) {
            return Optional.empty();
        }
        return Optional.of(
                document.text(server.appendProperty("type")).orElse("").equals("kafka")
                        ? topic(document, problems)
                        : ApiSourceParser.read(document, problems));
    }

    private static Stream<JsonPointer> sources(ContractDocument document) {
        return IntStream.range(0, document.at(SERVERS).size())
                .mapToObj(SERVERS::appendIndex)
                .filter(server -> document.at(server).path("type").asText().matches("api|kafka"));
    }

    /** The API or topic; it points to a missing node if there is none. */
    static JsonPointer server(ContractDocument document) {
        return sources(document).findFirst().orElse(SERVERS.appendProperty("-"));
    }

    private static JsonPointer sourceOrFirst(ContractDocument document) {
        return sources(document).findFirst().orElse(SERVERS.appendIndex(0));
    }

    /** Where the source, or else the first server, declares a charset other than the default. */
    static Optional<JsonPointer> encoding(ContractDocument document) {
        JsonPointer place = sourceOrFirst(document).appendProperty("encoding");
        return document.text(place)
                .filter(name -> document.isSinceV32() && !name.matches("(?i)utf-?8"))
                .map(name -> place);
    }

    /** The format that the source, or else the first server, declares. Messages in Avro are kept as JSON. */
    static FileFormat format(ContractDocument document) {
        JsonNode server = document.at(sourceOrFirst(document));
        return switch (server.path("format").asText()) {
            case "json" ->
                server.path("delimiter").asText().equals("array") ? FileFormat.JSON_ARRAY : FileFormat.JSON_LINES;
            case "avro" -> server.path("type").asText().equals("kafka") ? FileFormat.JSON_LINES : FileFormat.AVRO;
            case "parquet" -> FileFormat.PARQUET;
            default -> FileFormat.CSV;
        };
    }

    private static TopicSource topic(ContractDocument document, ContractProblems problems) {
        JsonPointer server = server(document);
        CustomProperties properties =
                CustomProperties.of(document, server, Set.of(TOPIC, CLOSES, FROM_START, REGISTRY, WINDOW), problems);
        String topic = document.text(properties.value(TOPIC))
                .or(() -> document.text(JsonPointer.compile("/schema/0/physicalName"))
                        .filter(name -> name.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,199}")))
                .orElse("");
        if (topic.isEmpty()) {
            problems.missing(
                    server, TOPIC, "is missing; it must name a topic, unless the physicalName of the table does");
        } else if (topic.startsWith("landfall.")) {
            problems.missing(server, TOPIC, "must name a topic, not one of Landfall's own");
        }
        Optional<StreamWindow> window = StreamWindowParser.read(document, problems, properties.value(WINDOW), topic);
        Optional<String> registry = document.text(properties.value(REGISTRY));
        if (window.isPresent() && registry.isPresent()) {
            problems.value(
                    properties.value(WINDOW),
                    "is supported for messages in JSON only, and not yet with landfall.registry; leave one out");
        }
        return new TopicSource(
                document.text(server.appendProperty("host")).orElse(""),
                topic,
                document.text(properties.value(CLOSES))
                        .map(SourceParser::duration)
                        .orElse(Duration.ofMinutes(1)),
                document.at(properties.value(FROM_START)).asBoolean(true),
                registry,
                window);
    }

    /** A time such as 30s, 10m, 1h or 1d; the schema has checked its form. */
    static Duration duration(String text) {
        String digits = text.replaceAll("\\D", "");
        long amount = digits.isEmpty() ? 1 : Long.parseLong(digits.substring(0, Math.min(6, digits.length())));
        return switch (text.isEmpty() ? 'h' : text.charAt(text.length() - 1)) {
            case 's' -> Duration.ofSeconds(amount);
            case 'm' -> Duration.ofMinutes(amount);
            case 'd' -> Duration.ofDays(amount);
            default -> Duration.ofHours(amount);
        };
    }
}
