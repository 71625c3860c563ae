package io.landfall.contract.message;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import io.landfall.contract.text.KnownMessages;
import io.landfall.contract.text.UntrustedText;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A message for people: a code with named values. It is immutable, and becomes a sentence where it is shown.
 *
 * <pre>{@code Message.of("row.integer").with("column", name).with("value", text).in("ru")}</pre>
 *
 * <p>The sentences of the code {@code <area>.<name>} are in the resource {@code en-ru/<area>.properties} of this package. Only
 * values that are messages themselves are translated.
 */
@JsonSerialize(using = MessageJson.Writer.class)
@JsonDeserialize(using = MessageJson.Reader.class)
public final class Message implements Serializable {
    /** No message; its text is empty. */
    public static final Message NONE = text("");

    private static final long serialVersionUID = 1L;

    private final String code;
    private final SortedMap<String, Object> values;

    private Message(String code, SortedMap<String, Object> values) {
        this.code = code;
        this.values = values;
    }

    /** A message without values. Write the code and the names as literals, so that a test can check them. */
    public static Message of(String code) {
        return new Message(code, new TreeMap<>());
    }

    /** External text, such as the error of a library. It is the same in all languages. */
    public static Message text(String text) {
        return Message.of("common.text").with("text", text);
    }

    /** An English sentence that was written without a code, as by release 1.0. {@link KnownMessages} translates it. */
    public static Message uncoded(String english) {
        return english.isEmpty() ? NONE : Message.of("common.uncoded").with("text", english);
    }

    /** Like {@link #uncoded}, for the reason of a rejected row. A user's SQL may have written it. */
    public static Message uncodedFaults(String english) {
        return Message.of("row.uncoded").with("text", english);
    }

    /** Several messages as one, separated by semicolons unless they are whole sentences. */
    public static Message all(List<Message> messages) {
        return switch (messages.size()) {
            case 0 -> NONE;
            case 1 -> messages.get(0);
            default -> Message.of("common.all").with("messages", messages);
        };
    }

    /**
     * This message with one more value.
     *
     * @param value a text, an integer, a message, or a collection of those; any other object is kept as its text
     */
    public Message with(String name, @Nullable Object value) {
        TreeMap<String, Object> more = new TreeMap<>(values);
        more.put(name, normalized(value));
        return new Message(code, more);
    }

    private static Object normalized(@Nullable Object value) {
        if (value instanceof String || value instanceof Long || value instanceof Message) {
            return value;
        }
        if (value instanceof BigDecimal number) {
            return number.toPlainString();
        }
        if (value instanceof Integer number) {
            return number.longValue();
        }
        return value instanceof Collection<?> items
                ? items.stream().map(Message::normalized).toList()
                : String.valueOf(value);
    }

    /** What kind of message this is, such as {@code row.integer}. */
    public String code() {
        return code;
    }

    /** The values by name; each is a {@code String}, a {@code Long}, a message, or a list of those. */
    public SortedMap<String, Object> values() {
        return Collections.unmodifiableSortedMap(values);
    }

    /** Whether this is {@link #NONE}. */
    public boolean isEmpty() {
        return equals(NONE);
    }

    /** This message, unless it is {@link #NONE}. */
    public Optional<Message> ifAny() {
        return isEmpty() ? Optional.empty() : Optional.of(this);
    }

    /** This message with at most 4,000 characters in all its values. */
    public Message shortened() {
        return MessageLimits.shortened(this);
    }

    /** This message with each of its texts made fit for one line by {@link UntrustedText#line}. */
    public Message onOneLine(int maxLength) {
        return mapTexts(text -> UntrustedText.line(text, maxLength));
    }

    /** This message with each text among its values changed, at any depth. */
    public Message mapTexts(UnaryOperator<String> change) {
        return MessageLimits.changed(this, Integer.MAX_VALUE, change);
    }

    /** The sentence for logs, the command line, and programs that don't know codes. */
    public String english() {
        return in(Language.ENGLISH);
    }

    public static List<String> inEnglish(List<Message> messages) {
        return messages.stream().map(Message::english).toList();
    }

    /** The sentence in a language, by its tag; in English if there are no sentences in that language. */
    public String in(String language) {
        return in(Language.of(language));
    }

    String in(Language language) {
        String sentence = Catalog.template(code, language)
                .map(template -> template.fill(values))
                .orElseGet(() -> code + " " + values);
        return switch (code) {
            case "common.uncoded" -> KnownMessages.in(language.tag()).translate(sentence);
            case "row.uncoded" -> KnownMessages.in(language.tag()).translateFaults(sentence);
            default -> sentence;
        };
    }

    /**
     * What a record keeps beside an English text: this message with a limited size. It is the text itself if the message
     * is missing, as in records of 1.0, or if a later release wrote a code that is not known here.
     */
    public Message beside(String english) {
        if (isEmpty()) {
            return uncoded(english);
        }
        return isKnown(this) ? shortened() : text(english);
    }

    /** Like {@link #beside(String)}, with one message for each text. */
    public static List<Message> beside(List<Message> messages, List<String> english) {
        return IntStream.range(0, english.size())
                .mapToObj(i -> (i < messages.size() ? messages.get(i) : NONE).beside(english.get(i)))
                .toList();
    }

    /** Whether each message in a value has a sentence here, and the values for it. */
    static boolean isKnown(Object value) {
        if (value instanceof Message message) {
            Map<String, Object> given = message.values;
            return Catalog.template(message.code, Language.ENGLISH)
                            .filter(template -> given.keySet().containsAll(template.names()))
                            .isPresent()
                    && isKnown(given.values());
        }
        if (value instanceof Collection<?> items) {
            for (Object item : items) {
                if (!isKnown(item)) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Message that && code.equals(that.code) && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return 31 * code.hashCode() + values.hashCode();
    }

    /** The English sentence. */
    @Override
    public String toString() {
        return english();
    }
}
