package io.landfall.contract.event;

import io.landfall.contract.json.Json;
import io.landfall.contract.ledger.RejectedLine;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Limits the size of events to 900 KB, because Kafka rejects records above 1 MB. Data that is omitted from an event is
 * in the ledger entry.
 */
final class EventLimits {
    /** Maximum number of notes. */
    static final int NOTES = 50;
    /** Maximum size of all notes in JSON, as texts and with codes. */
    private static final int MAX_NOTE_BYTES = 300_000;

    /** Maximum number of paths. Each has at most 200 characters. */
    static final int PATHS = 1_000;

    /** Maximum number of rules. Each has at most 80 characters. */
    static final int RULES = 1_000;

    /** Maximum number of rejected rows. Each has at most 2,000 characters. */
    static final int REJECTS = 3;

    /** Key for the rejected rows of all omitted rules. */
    static final String OTHER_RULES = ":other-rules";

    private EventLimits() {}

    /** The notes that fit, with codes. If some don't, the last one is their number. */
    static List<Message> codedNotes(List<Message> coded, List<String> notes) {
        List<String> texts =
                notes.stream().limit(NOTES).map(UntrustedText::message).toList();
        List<Message> messages = Message.beside(coded, texts);
        List<Message> kept = new ArrayList<>();
        long bytes = 0;
        for (int i = 0; i < texts.size() && bytes <= MAX_NOTE_BYTES; i++) {
            kept.add(messages.get(i));
            bytes += Json.bytes(texts.get(i)).length + Json.bytes(messages.get(i)).length;
        }
        if (kept.size() < notes.size()) {
            kept.set(kept.size() - 1, omitted(notes.size() - kept.size() + 1));
        }
        return List.copyOf(kept);
    }

    /** The first notes. If there are more, the last one is their number. */
    static List<String> notes(List<String> notes, int max) {
        List<String> kept = new ArrayList<>();
        notes.stream().limit(max).map(UntrustedText::message).forEach(kept::add);
        if (notes.size() > max) {
            kept.set(max - 1, omitted(notes.size() - max + 1).english());
        }
        return List.copyOf(kept);
    }

    private static Message omitted(int count) {
        return Message.of("note.omitted").with("count", count);
    }

    static List<String> paths(List<String> paths) {
        return List.copyOf(paths.size() <= PATHS ? paths : paths.subList(0, PATHS));
    }

    static List<RejectedLine> first(List<RejectedLine> rows) {
        return List.copyOf(rows.subList(0, Math.min(REJECTS, rows.size())));
    }

    /** Keeps the rules with the most rejected rows. */
    static Map<String, Long> rules(Map<String, Long> rows) {
        if (rows.size() <= RULES) {
            return Map.copyOf(rows);
        }
        Map<String, Long> most = new TreeMap<>();
        rows.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .forEach(rule ->
                        most.merge(most.size() < RULES - 1 ? rule.getKey() : OTHER_RULES, rule.getValue(), Long::sum));
        return Collections.unmodifiableMap(most);
    }
}
