package io.landfall.reading.row;

import java.text.Normalizer;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Transliterates Cyrillic letters, and removes accents. */
public final class LatinLetters {
    private static final String CYRILLIC = "абвгдеёжзийклмнопрстуфхцчшщъыьэюяіїєґ";
    private static final String[] LATIN = {
        "a", "b", "v", "g", "d", "e", "yo", "zh", "z", "i", "y", "k", "l", "m", "n", "o", "p", "r", "s", "t", "u", "f",
        "kh", "ts", "ch", "sh", "shch", "", "y", "", "e", "yu", "ya", "i", "yi", "ye", "g"
    };
    private static final Map<Integer, String> OTHERS = Map.of(
            (int) '№', "number", (int) 'ß', "ss", (int) 'µ', "u", (int) 'μ', "u", (int) 'æ', "ae", (int) 'ø', "o",
            (int) 'ł', "l");

    private static final Pattern MARKS = Pattern.compile("\\p{Mn}+");

    private LatinLetters() {}

    /** The text in lower case. Other scripts stay as they are. */
    public static String of(String text) {
        String letters = text.toLowerCase(Locale.ROOT)
                .codePoints()
                .mapToObj(LatinLetters::latin)
                .collect(Collectors.joining());
        return MARKS.matcher(Normalizer.normalize(letters, Normalizer.Form.NFD)).replaceAll("");
    }

    private static String latin(int letter) {
        int index = CYRILLIC.indexOf(letter);
        return index >= 0 ? LATIN[index] : OTHERS.getOrDefault(letter, Character.toString(letter));
    }
}
