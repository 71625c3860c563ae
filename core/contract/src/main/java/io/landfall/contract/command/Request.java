package io.landfall.contract.command;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A verb with arguments, which may be external input: see {@link #problem()}. */
public record Request(Verb verb, Map<String, String> arguments) {
    private static final int MAX_SHOWN_LENGTH = 100;

    /** Copies and sorts the arguments. */
    public Request {
        arguments = Collections.unmodifiableMap(new TreeMap<>(arguments));
    }

    public <T> Request with(Argument<T> argument, T value) {
        Map<String, String> all = new TreeMap<>(arguments);
        all.put(argument.key(), value instanceof Duration time ? time.toSeconds() + "s" : value.toString());
        return new Request(verb, all);
    }

    public <T> Optional<T> find(Argument<T> argument) {
        return argument.in(arguments);
    }

    /** An argument that the verb requires. */
    public <T> T get(Argument<T> argument) {
        return find(argument).orElseThrow();
    }

    /** Describes the first problem with the arguments; empty if they are valid. No argument may be blank. */
    public Optional<Message> problem() {
        List<String> names = verb.arguments().stream().map(Argument::key).toList();
        for (String name : arguments.keySet()) {
            if (!names.contains(name)) {
                return Optional.of(Message.of("argument.unknown")
                        .with("verb", verb.word())
                        .with("name", UntrustedText.line(name, MAX_SHOWN_LENGTH))
                        .with(
                                "hint",
                                names.isEmpty() ? Message.of("argument.takes-none") : Phrases.didYouMean(name, names)));
            }
        }
        for (Argument<?> argument : verb.arguments()) {
            String value = arguments.get(argument.key());
            if (value == null && verb.required().contains(argument)) {
                return Optional.of(Message.of("argument.missing")
                        .with("verb", verb.word())
                        .with("name", argument.key())
                        .with("meaning", argument.meaning()));
            }
            if (value != null && !argument.accepts(value)) {
                return Optional.of(Message.of("argument.invalid")
                        .with("name", argument.key())
                        .with("value", UntrustedText.line(value, MAX_SHOWN_LENGTH))
                        .with("meaning", argument.meaning()));
            }
        }
        String from = arguments.get(Argument.FROM.key());
        String to = arguments.get(Argument.TO.key());
        return from != null && to != null && to.compareTo(from) < 0
                ? Optional.of(
                        Message.of("argument.days-reversed").with("to", to).with("from", from))
                : Optional.empty();
    }
}
