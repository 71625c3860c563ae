package io.landfall.contract.event;

import io.landfall.contract.text.UntrustedText;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A text of a report that comes with its file, or else may be typed, such as the conclusion.
 * @param name in the form
 * @param titles what people call it, by language
 * @param value empty if there is none
 * @param fromFile whether it came with the file
 */
public record ReportField(String name, Map<String, String> titles, String value, boolean fromFile) {
    /** The most characters that a document shows of a text. */
    public static final int MAX_LENGTH = 2_000;

    /** The most fields of a form, so that their event fits into Kafka. */
    public static final int MAX_FIELDS = 30;

    private static final int MAX_TITLE_LENGTH = 200;
    private static final List<String> LANGUAGES = List.of("", "en", "ru");

    /** Limits the texts, which come from forms and companions. */
    public ReportField {
        name = UntrustedText.line(name, MAX_TITLE_LENGTH);
        titles = titles.entrySet().stream()
                .filter(title -> LANGUAGES.contains(title.getKey()))
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey, title -> UntrustedText.line(title.getValue(), MAX_TITLE_LENGTH)));
        value = UntrustedText.message(value);
    }

    /** What people call it in a language; its name if the form does not say. */
    public String title(String language) {
        return Stream.of(language, "", "en")
                .filter(titles::containsKey)
                .findFirst()
                .map(titles::get)
                .orElse(name);
    }
}
