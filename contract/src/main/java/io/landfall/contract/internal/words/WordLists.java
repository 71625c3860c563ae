package io.landfall.contract.internal.words;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.stream.Stream;

/** The lists in {@code words_<language>.properties}, of all languages at once. */
public final class WordLists {
    private static final List<Properties> LANGUAGES =
            Stream.of("en", "ru", "de").map(WordLists::load).toList();

    private WordLists() {}

    private static Properties load(String language) {
        String name = "words_" + language + ".properties";
        try (InputStream in = Objects.requireNonNull(WordLists.class.getResourceAsStream(name), name)) {
            Properties words = new Properties();
            words.load(new InputStreamReader(in, StandardCharsets.UTF_8));
            return words;
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + name, e);
        }
    }

    /** The entries of a list. */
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
