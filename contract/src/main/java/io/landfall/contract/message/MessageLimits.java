package io.landfall.contract.message;

import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Limits the size of a message, whatever a file contains, by shortening its longest texts and lists. */
final class MessageLimits {
    /** Characters of all codes, names and values. */
    private static final int MAX_SIZE = 4_000;

    private static final int MAX_TEXT_LENGTH = 2_000;
    private static final int MIN_TEXT_LENGTH = 20;
    /** A list may have one item for so many characters that a text may have. */
    private static final int CHARACTERS_PER_ITEM = 10;
    /** Stands for the quotes, commas and braces of JSON, so that empty values count, too. */
    private static final int OVERHEAD = 4;

    private MessageLimits() {}

    static Message shortened(Message message) {
        Message shortened = message;
        for (int length = MAX_TEXT_LENGTH; size(shortened) > MAX_SIZE; length = length * 3 / 4) {
            if (length < MIN_TEXT_LENGTH) {
                return Message.text(UntrustedText.message(message.english()));
            }
            shortened = withShortValues(message, length);
        }
        return shortened;
    }

    private static Message withShortValues(Message message, int length) {
        Message shortened = Message.of(message.code());
        for (Map.Entry<String, Object> value : message.values().entrySet()) {
            shortened = shortened.with(value.getKey(), shortValue(value.getValue(), length));
        }
        return shortened;
    }

    private static Object shortValue(Object value, int length) {
        if (value instanceof Message message) {
            return withShortValues(message, length);
        }
        if (value instanceof List<?> items) {
            List<Object> first = new ArrayList<>();
            items.stream().limit(length / CHARACTERS_PER_ITEM).forEach(item -> first.add(shortValue(item, length)));
            if (first.size() < items.size()) {
                first.add("…");
            }
            return first;
        }
        return value instanceof String text && text.length() > length ? UntrustedText.line(text, length) : value;
    }

    private static long size(Object value) {
        if (value instanceof Message message) {
            return size(message.code())
                    + message.values().entrySet().stream()
                            .mapToLong(named -> named.getKey().length() + size(named.getValue()))
                            .sum();
        }
        if (value instanceof List<?> items) {
            return OVERHEAD + items.stream().mapToLong(MessageLimits::size).sum();
        }
        return OVERHEAD + (long) value.toString().length();
    }
}
