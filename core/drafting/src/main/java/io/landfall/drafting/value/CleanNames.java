package io.landfall.drafting.value;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.reading.row.LatinLetters;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Makes names of columns and datasets from headers and file names. Cyrillic letters are transliterated. */
public final class CleanNames {
    private static final int LONGEST = 64;

    private static final Pattern WORD_INSIDE = Pattern.compile("(\\p{Ll})(\\p{Lu}\\p{Ll})");
    private static final Pattern FOREIGN = Pattern.compile("[^a-z0-9]+");
    /** {@code Pressure (bar)}, {@code Pressure [bar]}, or {@code Pressure, bar}. */
    private static final Pattern UNIT =
            Pattern.compile("(.*\\S)\\s*(?:[(\\[]\\s*([^()\\[\\]]{1,15}?)\\s*[)\\]]|,\\s*([^\\s,()\\[\\]]{1,6}))");

    private static final Pattern NUMBERS_AROUND = Pattern.compile("^[0-9-]+(?=[a-z])|-[0-9-]+$");

    private final Set<String> taken = new HashSet<>();

    /** For further columns of a contract. */
    public static CleanNames beside(List<Column> columns) {
        CleanNames names = new CleanNames();
        columns.forEach(column -> names.taken.add(column.name()));
        return names;
    }

    /**
     * A header, split into the name and the unit of measure in brackets or after a comma behind it.
     *
     * @param unit empty if there is none
     */
    public record Heading(String name, String unit) {
        public static Heading of(String header) {
            Matcher parts = UNIT.matcher(header);
            if (!parts.matches()) {
                return new Heading(header, "");
            }
            return new Heading(parts.group(1), parts.group(2) == null ? parts.group(3) : parts.group(2));
        }
    }

    /** The unit at the end of a header; empty if it has none. The index in {@code gyro[0]} is none. */
    public static String unit(String header) {
        return Heading.of(header).unit().strip().replaceFirst("^\\d+$", "");
    }

    /** A column's name that no earlier column has: {@code [a-z][a-z0-9_]*}. */
    public String column(String header, int position) {
        String clean = latin(Heading.of(header).name(), "_");
        if (clean.isEmpty()) {
            clean = "column_" + position;
        } else if (!Character.isLetter(clean.charAt(0))) {
            clean = "column_" + clean;
        }
        String name = cut(clean, LONGEST);
        for (int number = 2; !taken.add(name); number++) {
            String suffix = "_" + number;
            name = cut(clean, LONGEST - suffix.length()) + suffix;
        }
        return name;
    }

    /** A dataset's name from a file name, without the dates and numbers that differ from file to file. */
    public static String dataset(String stem) {
        String clean = latin(stem, "-");
        String name = NUMBERS_AROUND.matcher(clean).replaceAll("");
        name = FOREIGN.matcher(name).replaceAll("-");
        return name.isEmpty() || !Character.isLetter(name.charAt(0)) ? "dataset" : cut(name, LONGEST);
    }

    /** The same, with a number if the name is taken. */
    public static String freeDataset(String stem, Predicate<String> isTaken) {
        String clean = dataset(stem);
        String name = clean;
        for (int number = 2; isTaken.test(name); number++) {
            name = cut(clean, LONGEST - 4) + "-" + number;
        }
        return name;
    }

    private static String cut(String text, int most) {
        return text.substring(0, Math.min(most, text.length())).replaceAll("[_-]+$", "");
    }

    private static String latin(String text, String separator) {
        String plain = LatinLetters.of(WORD_INSIDE.matcher(text).replaceAll("$1 $2"));
        return FOREIGN.matcher(plain).replaceAll(" ").strip().replace(" ", separator);
    }

    /** A column whose name starts with a plus is new, and gets a name from its header. */
    public static List<Edit> named(List<Edit> given, DatasetContract contract) {
        CleanNames names = beside(contract.columns());
        List<Edit> edits = given;
        for (Edit header : given) {
            if (header.set() == Attribute.HEADER && header.column().startsWith("+")) {
                String name = names.column(header.text(), contract.columns().size() + 1);
                edits = edits.stream()
                        .map(edit -> edit.renamed(header.column(), name))
                        .toList();
            }
        }
        return edits;
    }
}
