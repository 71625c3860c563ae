package io.landfall.cli.combine.generated;

import java.util.List;
import java.util.Locale;

/** The language of a generated file. */
enum Language {
    ENGLISH,
    RUSSIAN,
    GERMAN;

    /** Returns this language's alternatives, which are separated by {@code |}. */
    List<String> words(String english, String russian, String german) {
        String words = switch (this) {
            case ENGLISH -> english;
            case RUSSIAN -> russian;
            case GERMAN -> german;
        };
        return List.of(words.split("\\|", -1));
    }

    Locale locale() {
        return Locale.forLanguageTag(words("en", "ru", "de").get(0));
    }
}
