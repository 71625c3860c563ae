package io.landfall.drafting.sample;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.row.HeaderKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a file's name.
 *
 * @param stem the name without its extensions
 * @param extension such as {@code csv}; empty if there is none
 * @param packing the extension of a compressed file, such as {@code .gz}; empty if there is none
 */
public record FileKind(String stem, String extension, String packing) {
    private static final Pattern NAME = Pattern.compile("(.+?)(?:\\.([^.]+?))?(\\.(?i:gz|zst|bz2|zip))?");

    /** What still differs from file to file once the dates are gone: weeks, quarters, serial numbers and marks of copies. */
    private static final Pattern VARYING = Pattern.compile(
            "(?iu)\\((?:\\d+|copy|копия)\\)|(?<![\\p{L}\\d])(?:[qw]\\d\\d?|г|года?|\\d\\d?\\.\\d\\d)(?![\\p{L}\\d])|(?<=[-_.])\\d{3,}|(?<=\\p{L})\\d{4,}");

    private static final Pattern DOCUMENT = Pattern.compile("(?is).*read[-_ ]?me.*|licen[cs]e(\\.txt)?"
            + "|.*\\.(pdf|docx?|odt|rtf|pptx?|png|jpe?g|gif|svg|ya?ml|md|rst|lock|py|sh|r|sql|ipynb)");

    private static final Pattern WORD = Pattern.compile("(?<=[-_ .(])(\\p{L}+|\\d)|\\d{4}");

    private static final List<String> TABLES =
            List.of("csv", "xlsx", "xlsm", "xlsb", "xls", "ods", "html", "htm", "xml", "dbf");

    public static FileKind of(String path) {
        String last = path.substring(path.lastIndexOf('/') + 1);
        Matcher name = NAME.matcher(last);
        return name.matches()
                ? new FileKind(
                        name.group(1),
                        Objects.requireNonNullElse(name.group(2), ""),
                        Objects.requireNonNullElse(name.group(3), ""))
                : new FileKind(last, "", "");
    }

    /** Whether its name shows that a file describes or accompanies tables, and is none. */
    public static boolean isDocument(String path) {
        return DOCUMENT.matcher(path.substring(path.lastIndexOf('/') + 1)).matches();
    }

    /** A file name without its extensions. */
    public static String stem(String fileName) {
        return of(fileName).stem();
    }

    /**
     * What a file outside of all datasets has in common with later ones from the same source: its top folder, or else its name without
     * dates and serial numbers. Empty if the name has nothing else.
     */
    public static String family(String path) {
        if (path.contains("/")) {
            return HeaderKey.tidy(path.substring(0, path.indexOf('/')));
        }
        String undated = FileDates.withoutPeriods(stem(path));
        // Beside a date, a small number names a form or a shop. Alone at the end, it counts files.
        String name = undated.equals(stem(path)) ? undated.replaceFirst("[-_]\\d+$", "") : undated;
        return HeaderKey.tidy(VARYING.matcher(name).replaceAll(" ").replaceAll("^[-_ .\\d]+|[-_ .()]+$", ""));
    }

    /** The {@link #family} as release 1.1 took it: the name up to its first number or month. */
    public static String firstWords(String path) {
        if (path.contains("/")) {
            return family(path);
        }
        String name = " " + stem(path).replaceFirst("^[-_ .\\d]+", "");
        int end = WORD.matcher(name)
                .results()
                .filter(word -> Character.isDigit(word.group().charAt(0)) || Vocabulary.month(word.group()) > 0)
                .mapToInt(word -> word.start())
                .findFirst()
                .orElse(name.length());
        return HeaderKey.tidy(name.substring(0, end).replaceFirst("[-_ .(]+$", ""));
    }

    /** Whether a remembered name is the {@link #family} of a path, or its first words. */
    public static boolean resembles(String path, String name) {
        return family(path).matches("(?isu)" + Pattern.quote(name) + "(\\P{L}.*)?");
    }

    /** The globs that take such files, and the same table in any format that offices write, also in subfolders. */
    public static List<String> patterns(List<FileKind> kinds, FileFormat format) {
        String stem = "**.";
        String endings = "{" + String.join(",", TABLES) + "}";
        List<String> globs = new ArrayList<>(List.of(stem + endings, stem + endings.toUpperCase(Locale.ROOT)));
        for (FileKind kind : kinds) {
            globs.addAll(
                    kind.extension.equals(format.ending()) && kind.packing.isEmpty()
                            ? format.patterns().stream().map(glob -> "*" + glob).toList()
                            : kind.patterns());
        }
        TABLES.forEach(ending -> globs.removeAll(List.of(stem + ending, stem + ending.toUpperCase(Locale.ROOT))));
        return globs.stream().distinct().toList();
    }

    private List<String> patterns() {
        String pattern = extension.matches("[\\p{L}\\p{N}_-]+") ? "**." + extension : "**";
        return packing.isEmpty() ? List.of(pattern) : List.of(pattern, pattern + packing);
    }
}
