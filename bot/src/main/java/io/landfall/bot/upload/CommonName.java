package io.landfall.bot.upload;

import java.text.Normalizer;
import java.util.List;
import java.util.regex.Pattern;

/** Names the folder of files that are sent together for a new dataset, by the same rule as {@code commonName} in page.js. */
final class CommonName {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s_.]+", Pattern.UNICODE_CHARACTER_CLASS);

    /** With a number behind it, and four bytes a character, it is still a valid name. */
    private static final int MAX_LENGTH = 60;

    private CommonName() {}

    /** The words that all names have, or else those of the first: "Pay May.xlsx" and "Pay June.xlsx" give "Pay". */
    static String of(List<String> names) {
        List<List<String>> all = names.stream().map(CommonName::words).toList();
        List<String> common = all.getFirst().stream()
                .filter(word -> all.stream().allMatch(words -> words.contains(word)))
                .toList();
        String name = String.join(" ", common.isEmpty() ? all.getFirst() : common);
        int length = Math.min(MAX_LENGTH, name.codePointCount(0, name.length()));
        return name.isEmpty()
                ? "dataset"
                : name.substring(0, name.offsetByCodePoints(0, length)).strip();
    }

    private static List<String> words(String name) {
        String stem = Normalizer.normalize(name, Normalizer.Form.NFC).replaceFirst("\\.[^.]*$", "");
        return SEPARATORS
                .splitAsStream(stem)
                .filter(word -> word.codePoints().anyMatch(Character::isLetter))
                .toList();
    }
}
