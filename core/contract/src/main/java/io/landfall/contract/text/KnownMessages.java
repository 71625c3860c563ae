package io.landfall.contract.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the English sentences that release 1.0 stored without codes. A sentence is recognized by the words around
 * its values; one that isn't known stays English. New messages are {@link io.landfall.contract.message.Message}s.
 */
public final class KnownMessages {
    private static final String SEPARATOR = "; ";
    private static final Locale WRITTEN = Locale.ENGLISH;
    private static final Pattern PLACE = Pattern.compile("\\{(\\d)}");
    /** Where the next fault of a row may begin. */
    private static final Pattern FAULT_END = Pattern.compile("; (?='|line \\d+: )|\\z");

    private static final Pattern LINE = Pattern.compile("line \\d+: ");
    /** Sentences whose last value is a sentence, too. All other values may be a user's text. */
    private static final Set<String> WITH_SENTENCE = Set.of("wait.rest", "wait.table", "cleared.kept");
    /** The sentence whose last value lists rejected rows. */
    private static final String WITH_FAULTS = "many-rejected";

    private static final Map<String, KnownMessages> ALL = new ConcurrentHashMap<>();

    private final List<Known> known;

    private KnownMessages(List<Known> known) {
        this.known = known;
    }

    /**
     * A message.
     *
     * @param words what stands before, between and behind the places, which are numbered from 0 on
     */
    private record Known(String key, List<String> words, String translation) {
        private static Known of(String key, String written, String translation) {
            return new Known(key, List.of(PLACE.split(written, -1)), translation);
        }

        private boolean isFault() {
            return key.startsWith("row.");
        }

        /** Whether its second value is the text of a cell, which may hold any words. */
        private boolean quotesCell() {
            return isFault() && words.size() > 2 && words.get(1).equals("': '");
        }

        private int length() {
            return words.stream().mapToInt(String::length).sum();
        }

        /** What was filled in; empty if this is another message. */
        private Optional<List<String>> values(String message) {
            String first = words.get(0);
            String last = words.get(words.size() - 1);
            if (!message.startsWith(first) || !message.endsWith(last) || message.length() < length()) {
                return Optional.empty();
            }
            if (words.size() == 1) {
                return message.equals(first) ? Optional.of(List.of()) : Optional.empty();
            }
            int end = message.length() - last.length();
            int from = first.length();
            List<String> values = new ArrayList<>();
            for (String next : words.subList(1, words.size() - 1)) {
                int to = quotesCell() && values.size() == 1 ? message.lastIndexOf(next) : message.indexOf(next, from);
                if (to < from || to + next.length() > end) {
                    return Optional.empty();
                }
                values.add(message.substring(from, to));
                from = to + next.length();
            }
            values.add(message.substring(from, end));
            return Optional.of(values);
        }

        private String translated(List<String> values) {
            return PLACE.matcher(translation)
                    .replaceAll(place -> Matcher.quoteReplacement(values.get(Integer.parseInt(place.group(1)))));
        }
    }

    /** The messages in a language, by its tag. */
    public static KnownMessages in(String language) {
        return ALL.computeIfAbsent(language, KnownMessages::read);
    }

    private static KnownMessages read(String language) {
        if (language.equals(WRITTEN.getLanguage())) {
            return new KnownMessages(List.of());
        }
        ResourceBundle written = bundle(WRITTEN);
        ResourceBundle translated = bundle(Locale.forLanguageTag(language));
        return new KnownMessages(written.keySet().stream()
                .map(key -> Known.of(key, written.getString(key), translated.getString(key)))
                .sorted(Comparator.comparingInt(Known::length).reversed())
                .toList());
    }

    private static ResourceBundle bundle(Locale locale) {
        return ResourceBundle.getBundle(
                "io.landfall.contract.text.legacy-uncoded",
                locale,
                ResourceBundle.Control.getNoFallbackControl(ResourceBundle.Control.FORMAT_PROPERTIES));
    }

    /** A sentence in this language, or several that are separated by semicolons. */
    public String translate(String message) {
        String faults = translateFaults(message);
        return faults.equals(message) ? sentence(message).orElseGet(() -> sentences(message)) : faults;
    }

    /** The reason of a rejected row in this language, fault by fault. */
    public String translateFaults(String reason) {
        StringBuilder translated = new StringBuilder();
        Matcher end = FAULT_END.matcher(reason);
        int from = 0;
        while (end.find()) {
            Matcher line = LINE.matcher(reason).region(from, end.start());
            int start = line.lookingAt() ? line.end() : from;
            Optional<String> fault = fault(reason.substring(start, end.start()));
            if (fault.isPresent()) {
                translated.append(reason, from, start).append(fault.get()).append(end.group());
                from = end.end();
            }
        }
        return translated.append(reason, from, reason.length()).toString();
    }

    /** Of several readings it takes the one with the longest cell, so that words inside a cell stay as they are. */
    private Optional<String> fault(String text) {
        Optional<String> best = Optional.empty();
        int longestCell = -1;

        for (Known each : known) {

            Optional<List<String>> values = each.isFault() ? each.values(text) : Optional.empty();
            if (values.isPresent()) {
                int cell = each.quotesCell() ? values.get().get(1).length() : 0;
                if (cell > longestCell) {
                    longestCell = cell;
                    best = values.map(each::translated);
                }
            }
        }
        return best;
    }

    /** Stops at the first unknown sentence, because the next semicolon may be inside one of its values. */
    private String sentences(String message) {
        String[] parts = message.split(SEPARATOR, -1);
        for (int i = 0; i < parts.length; i++) {
            Optional<String> translated = sentence(parts[i]);
            if (translated.isEmpty()) {
                break;
            }
            parts[i] = translated.get();
        }
        return String.join(SEPARATOR, parts);
    }

    private Optional<String> sentence(String text) {
        for (Known each : known) {
            Optional<List<String>> found = each.isFault() ? Optional.empty() : each.values(text);
            if (found.isPresent()) {
                List<String> values = new ArrayList<>(found.get());
                int last = values.size() - 1;
                if (WITH_SENTENCE.contains(each.key())) {
                    values.set(last, sentence(values.get(last)).orElse(values.get(last)));
                } else if (each.key().equals(WITH_FAULTS)) {
                    values.set(last, translateFaults(values.get(last)));
                }
                return Optional.of(each.translated(values));
            }
        }
        return Optional.empty();
    }
}
