package io.landfall.contract.sender;

import io.landfall.contract.text.Glob;
import io.landfall.contract.text.NameSpellings;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An office, partner or instrument that sends files of a dataset.
 *
 * @param name for people and in the ledger; external text
 * @param folder directly below the dataset's folder; all files in it are theirs
 * @param files globs for the names of their other files; case is ignored
 * @param mark how their rows are recognised
 * @param expected whether they owe a file for each period
 * @param id their first name, which a rename keeps
 * @param formerNames the names that they had between the first and this one, and those of senders who were merged into them
 * @param spellings further values in the column of their mark
 * @param from the first day for which they owe files
 * @param until the last day for which they owe files
 */
public record Sender(
        String name,
        String folder,
        List<String> files,
        Optional<Mark> mark,
        boolean expected,
        String id,
        List<String> formerNames,
        List<String> spellings,
        Optional<LocalDate> from,
        Optional<LocalDate> until) {
    public Sender {
        files = List.copyOf(files);
        formerNames = List.copyOf(formerNames);
        spellings = List.copyOf(spellings);
    }

    /** One with a single spelling, and without a first or last period. */
    public Sender(
            String name,
            String folder,
            List<String> files,
            Optional<Mark> mark,
            boolean expected,
            String id,
            List<String> formerNames) {
        this(name, folder, files, mark, expected, id, formerNames, List.of(), Optional.empty(), Optional.empty());
    }

    /** One who was never renamed. */
    public Sender(String name, String folder, List<String> files, Optional<Mark> mark, boolean expected) {
        this(name, folder, files, mark, expected, name, List.of());
    }

    /** Each name that ledger entries, answers and links may have for them, today's last. */
    public List<String> allNames() {
        return Stream.concat(
                        Stream.concat(Stream.of(id), formerNames.stream()).filter(other -> !other.equals(name)),
                        Stream.of(name))
                .distinct()
                .toList();
    }

    /** Their folder and, after a rename, the folder of each of their names. */
    public List<String> folders() {
        return id.equals(name) && formerNames.isEmpty()
                ? List.of(folder)
                : Stream.concat(Stream.of(folder), allNames().stream().map(Sender::folderOf))
                        .distinct()
                        .toList();
    }

    /** The folder of a sender who declares none. */
    public static String folderOf(String name) {
        return name.replaceAll("[/\\\\:*?\"<>|]|^[.~]|\\.$", "_");
    }

    /** Their mark, and one for each further spelling. */
    Stream<Mark> marks() {
        return mark.stream()
                .flatMap(own -> Stream.concat(
                        Stream.of(own), spellings.stream().map(text -> new Mark(own.column(), text, false))));
    }

    boolean isCalled(String other) {
        return name.equals(other) || id.equals(other) || formerNames.contains(other);
    }

    /** The value, or the beginning of the values, that the rows of a sender have in a column. Case is ignored. */
    public record Mark(String column, String text, boolean isPrefix) {
        boolean matches(String value) {
            return isPrefix ? value.regionMatches(true, 0, text, 0, text.length()) : value.equalsIgnoreCase(text);
        }
    }

    boolean matchesName(String path) {
        return globs().test(comparable(path));
    }

    private Predicate<String> globs() {
        Predicate<String> any = path -> false;
        for (String written : files) {
            Glob glob = Glob.of(comparable(written));
            any = any.or(
                    path -> glob.matches(written.contains("/") ? path : path.substring(path.lastIndexOf('/') + 1)));
        }
        return any;
    }

    /** Whether a path that fits both has the other's name only as a part of this one's, as West is in North-West. */
    boolean encloses(Sender other, String path) {
        if (!comparable(name).contains(comparable(other.name))) {
            return false;
        }
        String whole = comparable(path);
        List<Integer> own = neededPlaces(whole);
        List<Integer> theirs = other.neededPlaces(whole);
        return !theirs.isEmpty()
                && own.containsAll(theirs)
                && own.size() > theirs.size()
                // "Shop 2.03.2026" may be a file of Shop, and not of Shop 2.
                && own.stream()
                        .noneMatch(at -> !theirs.contains(at)
                                && !own.contains(at + 1)
                                && whole.substring(at).matches("\\d([.-]\\d\\d?\\D|\\d).*"));
    }

    /** The indexes of the characters without which a path would not match; none if it has the name twice. */
    private List<Integer> neededPlaces(String path) {
        Predicate<String> globs = globs();
        return IntStream.range(0, path.length())
                .filter(at -> !globs.test(path.substring(0, at) + '\0' + path.substring(at + 1)))
                .boxed()
                .toList();
    }

    /** A name in lower case, with composed letters: macOS writes «й» in file names as two characters. */
    public static String comparable(String name) {
        return NameSpellings.composed(name).toLowerCase(Locale.ROOT);
    }
}
