package io.landfall.contract.event;

import java.util.Map;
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

    /** Copies the map. */
    public ReportField {
        titles = Map.copyOf(titles);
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
