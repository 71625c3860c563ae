package io.landfall.contract.message;

import io.landfall.contract.text.UntrustedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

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
            int max = length;
            shortened = changed(
                    message,
                    max / CHARACTERS_PER_ITEM,
                    text -> text.length() > max ? UntrustedText.line(text, max) : text);
        }
        return shortened;
    }

    /** The message with other texts, and with lists that end after so many items. */
    static Message changed(Message message, int maxItems, UnaryOperator<String> change) {
        Message shortened = Message.of(message.code());
        for (Map.Entry<String, Object> value : message.values().entrySet()) {
            shortened = shortened.with(value.getKey(), changedValue(value.getValue(), maxItems, change));
        }
        return shortened;
    }

    private static Object changedValue(Object value, int maxItems, UnaryOperator<String> change) {
        if (value instanceof Message message) {
            return changed(message, maxItems, change);
        }
        if (value instanceof List<?> items) {
            List<Object> first = new ArrayList<>();
            items.stream().limit(maxItems).forEach(item -> first.add(changedValue(item, maxItems, change)));
            if (first.size() < items.size()) {
                first.add("…");
            }
            return first;
        }
        return value instanceof String text ? change.apply(text) : value;
    }

    private static long size(Object value) {
        if (value instanceof Message message) {
            long size = size(message.code());
            for (Map.Entry<String, Object> named : message.values().entrySet()) {
                size += named.getKey().length() + size(named.getValue());
            }
            return size;
        }
        if (value instanceof List<?> items) {
            return OVERHEAD + items.stream().mapToLong(MessageLimits::size).sum();
        }
        return OVERHEAD + (long) value.toString().length();
    }
}
