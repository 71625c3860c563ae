package io.landfall.contract.internal.words;

import io.landfall.contract.internal.runtime.Resources;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The functions that spreadsheets have or Landfall adds, each with its other spellings. {@code functions.txt} lists them. */
public final class FunctionNames {
    private static final Map<String, String> STANDARD = new TreeMap<>();
    private static final Map<String, String> RUSSIAN = new TreeMap<>();
    private static final String CYRILLIC = "\\p{IsCyrillic}+";

    static {
        for (String line : Resources.text(FunctionNames.class, "functions.txt").split("\n", -1)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            List<String> names = List.of(line.split(" ", 2)[0].split("=", -1));
            names.forEach(name -> STANDARD.put(name, names.get(0)));
            names.stream()
                    .filter(name -> name.matches(CYRILLIC))
                    .forEach(name -> RUSSIAN.putIfAbsent(names.get(0), name));
        }
    }

    private FunctionNames() {}

    public static String standard(String written) {
        String name = written.toUpperCase(Locale.ROOT);
        return STANDARD.getOrDefault(name, name);
    }

    public static boolean isKnown(String name) {
        return STANDARD.containsKey(name);
    }

    public static List<String> all() {
        return List.copyOf(STANDARD.keySet());
    }

    /** The first Russian spelling. A name that is Russian already, or has no such spelling, stays. */
    static String russian(String written) {
        return written.matches(CYRILLIC) ? written : RUSSIAN.getOrDefault(standard(written), written);
    }
}
