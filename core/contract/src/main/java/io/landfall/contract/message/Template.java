package io.landfall.contract.message;

import io.landfall.contract.internal.words.FormulaNotation;
import io.landfall.contract.text.Notation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sentence of a code in one language. Quotes and all other braces are plain text.
 *
 * <ul>
 *   <li><code>{name}</code> is a value; the items of a list are separated by commas.
 *   <li><code>{name: or }</code> is a list with another separator.
 *   <li><code>{name,number}</code> is an integer with thousands separators.
 *   <li><code>{name,value}</code> is a number, month, day or time in the reader's {@link Notation}.
 *   <li><code>{name,values}</code> is the same for the fractions and days in a text such as {@code a = 1.5; b = 2026-01-31}.
 *   <li><code>{name,formula}</code> is a formula or a function in the reader's {@link FormulaNotation}.
 *   <li><code>{name,example}</code> is an example for the first of a list of date formats, to be shown beside <code>{value}</code>.
 *   <li><code>{name|row|rows}</code> is the form of a word that fits a number, or the size of a list.
 * </ul>
 */
final class Template {
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{([a-z][A-Za-z0-9]*)(?::([^{}]*)|\\|([^{}]*)|(,number|,values?|,formula|,example))?}");
    private static final Pattern NAMED_VALUE = Pattern.compile("(?<= = )-?\\d+[.-][-\\d.:T ]+(?=;|$)");
    private static final Pattern SENTENCE = Pattern.compile("(?s)\\p{Lu}.*\\.");

    private final Language language;
    private final Set<String> names = new HashSet<>();
    private final List<Placeholder> placeholders = new ArrayList<>();
    private final String end;

    private record Placeholder(String textBefore, String name, String separator, List<String> forms, String style) {}

    Template(String text, Language language) {
        this.language = language;
        Matcher found = PLACEHOLDER.matcher(text);
        int from = 0;
        while (found.find()) {
            List<String> forms =
                    found.group(3) == null ? List.of() : List.of(found.group(3).split("\\|", -1));
            if (!forms.isEmpty() && forms.size() != language.pluralForms()) {
                throw new IllegalArgumentException(
                        found.group() + " needs " + language.pluralForms() + " forms in: " + text);
            }
            String separator = Objects.requireNonNullElse(found.group(2), ", ");
            names.add(found.group(1));
            placeholders.add(new Placeholder(
                    text.substring(from, found.start()),
                    found.group(1),
                    separator,
                    forms,
                    Objects.requireNonNullElse(found.group(4), "")));
            from = found.end();
        }
        this.end = text.substring(from);
    }

    /** Names of the values that it needs. */
    Set<String> names() {
        return Collections.unmodifiableSet(names);
    }

    /** The sentence. A missing value is shown as its placeholder: a faulty message must not hide what it reports. */
    String fill(Map<String, Object> values) {
        Notation notation = Notation.in(language.tag());
        StringBuilder sentence = new StringBuilder();
        for (Placeholder placeholder : placeholders) {
            sentence.append(placeholder.textBefore());
            Object value = values.get(placeholder.name());
            if (value == null) {
                sentence.append('{').append(placeholder.name()).append('}');
            } else if (placeholder.style().equals(",number") && value instanceof Long number) {
                sentence.append(notation.number(number));
            } else if (placeholder.style().equals(",value")) {
                sentence.append(notation.value(text(value, placeholder.separator())));
            } else if (placeholder.style().equals(",values")) {
                sentence.append(
                        NAMED_VALUE.matcher(text(value, "")).replaceAll(found -> notation.value(found.group())));
            } else if (placeholder.style().equals(",formula")) {
                sentence.append(FormulaNotation.in(language.tag(), text(value, "")));
            } else if (placeholder.style().equals(",example")
                    && value instanceof List<?> formats
                    && !formats.isEmpty()) {
                sentence.append(
                        TimeExamples.of(formats.get(0).toString(), String.valueOf(values.get("value")), language));
            } else if (placeholder.forms().isEmpty()) {
                sentence.append(text(value, placeholder.separator()));
            } else {
                sentence.append(placeholder.forms().get(language.pluralForm(count(value))));
            }
        }
        return sentence.append(end).toString();
    }

    private String text(Object value, String separator) {
        if (value instanceof List<?> items) {
            return joined(items, separator);
        }
        return value instanceof Message message ? message.in(language) : value.toString();
    }

    /** Messages that are whole sentences need no semicolon between them. */
    private String joined(List<?> items, String separator) {
        StringBuilder joined = new StringBuilder();
        boolean isAfterSentence = false;
        String next = "";
        for (Object item : items) {
            String text = text(item, separator);
            boolean isSentence =
                    item instanceof Message && SENTENCE.matcher(text).matches();
            joined.append(isAfterSentence && isSentence && separator.equals("; ") ? " " : next)
                    .append(text);
            isAfterSentence = isSentence;
            next = separator;
        }
        return joined.toString();
    }

    private static long count(Object value) {
        if (value instanceof List<?> items) {
            return items.size();
        }
        return value instanceof Long number ? number : 0;
    }
}
