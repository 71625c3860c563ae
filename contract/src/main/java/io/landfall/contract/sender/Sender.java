package io.landfall.contract.sender;

import io.landfall.contract.text.Glob;
import io.landfall.contract.text.NameSpellings;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * An office, partner or instrument that sends files of a dataset.
 *
 * @param name for people and in the ledger; external text
 * @param folder directly below the dataset's folder; all files in it are theirs
 * @param files globs for the names of their other files; case is ignored
 * @param mark how their rows are recognised
 * @param expected whether they owe a file for each period
 */
public record Sender(String name, String folder, List<String> files, Optional<Mark> mark, boolean expected) {

    /** Copies the list. */
    public Sender {
        files = List.copyOf(files);
    }

    /** The value, or the beginning of the values, that the rows of a sender have in a column. Case is ignored. */
    public record Mark(String column, String text, boolean isPrefix) {
        boolean matches(String value) {
            return isPrefix ? value.regionMatches(true, 0, text, 0, text.length()) : value.equalsIgnoreCase(text);
        }
    }

    boolean matchesName(String path) {
        String whole = comparable(path);
        String last = whole.substring(whole.lastIndexOf('/') + 1);
        return files.stream().anyMatch(glob -> Glob.of(comparable(glob)).matches(glob.contains("/") ? whole : last));
    }

    /** A name in lower case, with composed letters: macOS writes «й» in file names as two characters. */
    public static String comparable(String name) {
        return NameSpellings.composed(name).toLowerCase(Locale.ROOT);
    }
}
