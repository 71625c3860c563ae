package io.landfall.bot.notice.receipt;

import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the messages that are about nothing but a file's own content. Any other code, a new one too, stays with the owner: it may
 * name other files, their figures, people or paths.
 */
public final class OwnMessages {
    private static final Pattern OWN = Pattern.compile(
            "(arithmetic|reading|sheet|left-out|text|format|incomplete|xlsx|xml|json|dbf|avro|parquet|zip|companion)\\..*"
                    + "|note\\.(missing-columns|unknown-columns|zip-left-out|oversized)"
                    + "|file\\.((missing|unexpected)-columns|(no|few|many)-rows|many-rejected|many-keys|checksum|no-checksum)"
                    + "|correction\\.(note\\.(replaced|edited)|bad-lines?|too-long|none|done|not-taken|unknown-file)|wait\\.(rest|companions|data-file)|draft\\.no-table");

    /** Messages that quote others, such as an answered question, may have one of these inside. Absent columns may be those of other senders. */
    private static final Pattern FOREIGN = Pattern.compile(
            "(unusual|comparison|doubt|effect|replace|sql|sender)\\..*|.*(same-rows|same-content|foreign|uncoded).*|reading\\.absent");

    /** How a file differs from what the contract declares means nothing to someone who never saw the contract. */
    private static final Set<String> TECHNICAL =
            Set.of("reading.differs", "reading.headers", "reading.quotes", "reading.spelling", "reading.defect");

    /** A file was declined in an answer. These have no values. */
    private static final Set<String> DECLINED = Set.of("foreign.refused", "replace.refused", "answer.same-rows");

    private OwnMessages() {}

    /** Whether a note is about charsets, quotes and the like. */
    public static boolean isTechnical(Message note) {
        return TECHNICAL.contains(note.code());
    }

    /** The parts of a message that a sender may read. */
    static Stream<Message> in(Message message) {
        if (message.code().equals("common.all")) {
            return inside(message).flatMap(OwnMessages::in);
        }
        if (DECLINED.contains(message.code())) {
            return Stream.of(message);
        }
        return Stream.of(message)
                .filter(one -> OWN.matcher(one.code()).matches() && !TECHNICAL.contains(one.code()) && !isForeign(one))
                .map(OwnMessages::plain);
    }

    /** The most frequent messages without contract, inbox and quarantine, which a sender does not know. */
    private static Message plain(Message message) {
        Map<String, Object> values = message.values();
        return switch (message.code()) {
            case "file.no-rows" -> Message.of("receipt.no-rows");
            case "file.many-rejected" ->
                Message.of("receipt.many-rejected")
                        .with("rejected", values.get("rejected"))
                        .with("rows", values.get("rows"))
                        .with("first", values.get("first"));
            case "file.missing-columns" -> Message.of("receipt.missing-columns").with("columns", values.get("columns"));
            case "reading.other-table" ->
                Message.of("receipt.other-table")
                        .with("found", values.get("found"))
                        .with("columns", values.get("columns"));
            case "note.unknown-columns" -> Message.of("receipt.unknown-columns").with("columns", values.get("columns"));
            default -> message;
        };
    }

    private static boolean isForeign(Message message) {
        return FOREIGN.matcher(message.code()).matches() || inside(message).anyMatch(OwnMessages::isForeign);
    }

    private static Stream<Message> inside(Message message) {
        return message.values().values().stream()
                .<Object>flatMap(value -> value instanceof List<?> items ? items.stream() : Stream.of(value))
                .filter(Message.class::isInstance)
                .map(Message.class::cast);
    }
}
