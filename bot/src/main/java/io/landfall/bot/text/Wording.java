package io.landfall.bot.text;

import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Shortens messages for the page and the chat. What is stored, and what programs get, stays as it is. */
public final class Wording {
    private static final String SMALLER = "unusual.smaller";
    private static final String LARGER = "unusual.larger";
    private static final long THOUSAND = 1_000;

    /** The values that say who did something. */
    private static final List<String> AUTHORS = List.of("person", "user");

    private Wording() {}

    /** Changes a message and each message among its values, the outer ones first. */
    public static Message changed(Message message, UnaryOperator<Message> change) {
        Message changed = change.apply(message);
        for (Map.Entry<String, Object> value : changed.values().entrySet()) {
            if (value.getValue() instanceof Message inner) {
                changed = changed.with(value.getKey(), changed(inner, change));
            } else if (value.getValue() instanceof List<?> items) {
                changed = changed.with(
                        value.getKey(),
                        items.stream()
                                .map(item -> item instanceof Message inner ? changed(inner, change) : item)
                                .toList());
            }
        }
        return changed;
    }

    /** The message with a name in the place of its author. */
    static Message named(Message message, UnaryOperator<String> names) {
        Message named = message;
        for (String key : AUTHORS) {
            if (message.values().get(key) instanceof String author) {
                named = named.with(key, names.apply(author));
            }
        }
        return named;
    }

    /** The same as {@link #folded(List)}, for the notes that a message joins or is. */
    static Message folded(Message message) {
        if (message.code().equals("common.all") && message.values().get("messages") instanceof List<?> parts) {
            return parts.stream().allMatch(Message.class::isInstance)
                    ? message.with(
                            "messages",
                            folded(parts.stream().map(Message.class::cast).toList()))
                    : message;
        }
        return isOfSize(message) ? ofSize(List.of(message)) : message;
    }

    /** The notes, with one for all columns that differ from other files by the same factor. */
    public static List<Message> folded(List<Message> notes) {
        Map<Object, List<Message>> alike = new LinkedHashMap<>();
        for (Message note : notes) {
            Object key = isOfSize(note) ? note.with("column", "") : alike.size();
            alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(note);
        }
        return alike.values().stream()
                .map(same -> isOfSize(same.getFirst()) ? ofSize(same) : same.getFirst())
                .toList();
    }

    private static boolean isOfSize(Message note) {
        return note.code().equals(SMALLER) || note.code().equals(LARGER);
    }

    private static Message ofSize(List<Message> same) {
        Map<String, Object> first = same.getFirst().values();
        boolean isSmaller = same.getFirst().code().equals(SMALLER);
        Message columns = Message.of("comparison.columns")
                .with("column", first.get("column"))
                .with("more", same.size() - 1);
        if (isSmaller && Long.valueOf(THOUSAND).equals(first.get("factor"))) {
            return Message.of("comparison.thousands")
                    .with(
                            "columns",
                            same.size() > 1
                                    ? columns
                                    : Message.of("comparison.column").with("column", first.get("column")))
                    .with("files", first.get("files"));
        }
        if (same.size() == 1) {
            return same.getFirst();
        }
        return isSmaller
                ? Message.of("comparison.smaller")
                        .with("columns", columns)
                        .with("factor", first.get("factor"))
                        .with("files", first.get("files"))
                : Message.of("comparison.larger")
                        .with("columns", columns)
                        .with("factor", first.get("factor"))
                        .with("files", first.get("files"));
    }
}
