package io.landfall.contract.event;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.cloudevents.CloudEvent;
import io.landfall.contract.command.Argument;
import io.landfall.contract.command.Request;
import io.landfall.contract.command.Verb;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.event.EventData.Outcome;
import io.landfall.contract.json.Json;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reads and validates records of the command topic, which is untrusted input. Every part of Landfall reads commands
 * through this class, so that they are always checked against their {@link Verb} first.
 */
public final class CommandReader {
    private static final int LONGEST_ID = 200;
    private static final int LONGEST_VALUE = 1_000;
    private static final int MAX_JSON_LENGTH = 100_000;
    private static final int LONGEST_SHOWN = 100;

    /** The part that replies to commands with an unknown verb. */
    private static final String OF_UNKNOWN_VERBS = StageEvent.FLINK_JOB;

    private final String part;

    /**
     * Creates a reader.
     *
     * @param part the part that reads, as the source of its events
     */
    public CommandReader(String part) {
        this.part = part;
    }

    /**
     * Reads one record.
     *
     * @param received timestamp of the record
     * @return the command if it is for this part and valid; a {@link CommandResult} to publish if it is invalid; empty
     *     if it is for another part
     * @throws IllegalArgumentException if it is not a command, or has no usable id
     */
    public Optional<StageEvent> read(CloudEvent event, Instant received) {
        String id = event.getId();
        if (!EventType.COMMAND.topic().equals(event.getType()) || id.isBlank() || id.length() > LONGEST_ID) {
            throw new IllegalArgumentException("no " + EventType.COMMAND.topic() + " with an id of at most "
                    + LONGEST_ID + " characters, but " + shown(event.getType()) + " with the id " + shown(id));
        }
        JsonNode data = data(event);
        String verb = data.path("verb").asText();
        Optional<Verb> schema = Verb.of(verb);
        if (!schema.map(CommandReader::recipient).orElse(OF_UNKNOWN_VERBS).equals(part)) {
            return Optional.empty();
        }
        Map<String, String> arguments = new TreeMap<>();
        Optional<Message> problem = readArguments(data.path("arguments"), schema, arguments)
                .or(() -> schema.map(known -> new Request(known, arguments).problem())
                        .orElseGet(() -> Optional.of(unknown(data.path("verb")))));
        String requestedBy = data.path("requestedBy").asText().strip();
        if (problem.isEmpty() && (requestedBy.isEmpty() || requestedBy.length() > LONGEST_ID)) {
            problem = Optional.of(Message.of("argument.requester").with("max", LONGEST_ID));
        }
        String key = Objects.requireNonNullElse(event.getSubject(), id);
        return Optional.of(
                problem.isPresent()
                        ? refusal(id, verb, Optional.ofNullable(arguments.get("dataset")), problem.get(), received)
                        : StageEvent.of(
                                id,
                                key.length() > LONGEST_ID ? id : key,
                                event.getSource().toString(),
                                received,
                                new Command(verb, arguments, requestedBy)));
    }

    private static String recipient(Verb verb) {
        return switch (verb.recipient()) {
            case JOB -> StageEvent.FLINK_JOB;
            case BOT -> StageEvent.BOT;
            case REPORTS -> StageEvent.REPORT_JOB;
            case DEPLOYER -> StageEvent.DEPLOYER;
        };
    }

    private static JsonNode data(CloudEvent event) {
        try {
            return event.getData() == null
                    ? MissingNode.getInstance()
                    : Json.mapper().readTree(event.getData().toBytes());
        } catch (IOException e) {
            return MissingNode.getInstance();
        }
    }

    private static Optional<Message> readArguments(
            JsonNode written, Optional<Verb> verb, Map<String, String> arguments) {
        if (!written.isObject()) {
            return Optional.of(Message.of("argument.no-object"));
        }
        for (Map.Entry<String, JsonNode> each : written.properties()) {
            boolean isVerbatim = verb.stream()
                    .flatMap(known -> known.arguments().stream())
                    .anyMatch(argument -> argument.key().equals(each.getKey()) && argument.isVerbatim());
            String value = isVerbatim
                    ? each.getValue().asText()
                    : each.getValue().asText().strip();
            int max = List.of(Argument.CHANGES.key(), Argument.CELLS.key()).contains(each.getKey())
                    ? MAX_JSON_LENGTH
                    : LONGEST_VALUE;
            if (!each.getValue().isTextual() || value.length() > max) {
                return Optional.of(Message.of("argument.no-text")
                        .with("name", shown(each.getKey()))
                        .with("max", max)
                        .with("value", shown(each.getValue().toString())));
            }
            if (isVerbatim || !value.isEmpty()) {
                arguments.put(each.getKey(), value);
            }
        }
        return Optional.empty();
    }

    private static Message unknown(JsonNode verb) {
        return Message.of("common.choices")
                .with(
                        "problem",
                        verb.isTextual()
                                ? Message.of("command.unknown").with("verb", shown(verb.asText()))
                                : Message.of("command.no-verb"))
                .with(
                        "choices",
                        Stream.of(Verb.values()).map(Verb::word).sorted().toList());
    }

    private StageEvent refusal(String id, String verb, Optional<String> dataset, Message problem, Instant received) {
        return StageEvent.of(
                id + "-result",
                id,
                part,
                received,
                new CommandResult(id, Outcome.REFUSED, problem, Optional.of(verb), dataset));
    }

    private static String shown(String text) {
        return UntrustedText.line(text, LONGEST_SHOWN);
    }
}
