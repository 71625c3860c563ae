package io.landfall.bot.page.manual;

import io.landfall.contract.internal.runtime.Resources;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The files of {@code docs/}, which Maven puts into the jar. The page {@code start/offices} is the file {@code start/offices.md}, and its
 * translation is {@code start/offices.ru.md}.
 */
final class Manual {
    static final String ENGLISH = "en";

    /** The path of {@link #SETTINGS_FILE}, which is beside {@code docs/}. */
    static final String SETTINGS = "settings.txt";

    static final String SETTINGS_FILE = ".env.example";

    /** No name of a folder has a dot, so no path leads out of the manual. */
    private static final Pattern PATH = Pattern.compile("[\\w/-]+(\\.[a-z]{2})?\\.[a-z]+");

    private Manual() {}

    static Optional<byte[]> file(String path) {
        if (!PATH.matcher(path).matches()) {
            return Optional.empty();
        }
        return Resources.find(Manual.class, path.equals(SETTINGS) ? SETTINGS_FILE : "docs/" + path);
    }

    /** A page in a language, or else in English. */
    static Optional<ManualPage> page(String name, String language) {
        if (name.contains(".")) {
            return Optional.empty();
        }
        return text(name + "." + language + ".md")
                .map(text -> new ManualPage(name, language, text))
                .or(() -> text(name + ".md").map(text -> new ManualPage(name, ENGLISH, text)));
    }

    private static Optional<String> text(String path) {
        return file(path).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}
