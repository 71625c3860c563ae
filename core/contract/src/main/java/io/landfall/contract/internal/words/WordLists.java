package io.landfall.contract.internal.words;

import io.landfall.contract.internal.runtime.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;

/** The lists in {@code words_<language>.properties}, of all languages at once. */
public final class WordLists {
    private static final List<Properties> LANGUAGES =
            Stream.of("en", "ru", "de").map(WordLists::load).toList();

    private WordLists() {}

    private static Properties load(String language) {
        return Resources.properties(Resources.bytes(WordLists.class, "words_" + language + ".properties"));
    }

    public static List<String> list(String key) {
        return LANGUAGES.stream()
                .flatMap(language -> Stream.of(language.getProperty(key, "").split("\\|", -1)))
                .toList();
    }

    /** For each word of a list the first word of its entry. */
    public static Map<String, String> synonyms(String key) {
        Map<String, String> codes = new HashMap<>();
        for (String entry : list(key)) {
            String[] names = entry.split(" ", -1);
            Stream.of(names).forEach(name -> codes.put(lower(name), names[0]));
        }
        return codes;
    }

    /** A word as the lists have it. */
    public static String lower(String text) {
        return text.toLowerCase(Locale.ROOT).replace('ё', 'е');
    }
}
