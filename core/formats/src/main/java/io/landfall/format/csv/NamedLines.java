package io.landfall.format.csv;

import io.landfall.contract.reading.Syntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds records that have a line {@code Name: value} or {@code Name=value} for each field. {@link NamedRecords} reads them.
 *
 * @param syntax of the kind {@link Syntax.Kind#NAMED_LINES}
 * @param isRegular whether there are several records, and most of them have the usual names
 */
public record NamedLines(Syntax syntax, boolean isRegular) {
    /** The field for a line that names its record, such as {@code [pump 2]}. No line can have this name. */
    static final String HEADING = "[section]";

    private static final int MAX_NAMES = 2_000;
    private static final int MAX_MARK_LENGTH = 200;

    /** The colon of a time or a URL ends no name. */
    private static final Pattern FIELD = Pattern.compile(
            "(?s)(?:- )?([\\p{L}№_](?:[^:=;,|\t\"]|, ){0,80}+)\t*+(?:=|(?<!\\d):(?!//)|:(?![\\d/]))(.*)");

    private static final Pattern DIGITS = Pattern.compile("\\d+");
    private static final Pattern LEADER = Pattern.compile("(?: ?\\.){2,}$");

    /** What a line is. A border parts records, and a text continues the value above it. */
    enum Role {
        FIELD,
        HEADING,
        BORDER,
        TEXT
    }

    record Line(Role role, String name, String value) {
        /** Takes the {@linkplain #general general} texts of the lines that begin or end each record. */
        static Line of(String written, Set<String> marks, boolean followsField) {
            String text = written.strip();
            if (text.startsWith("#") ? !marks.contains(general(text)) : !hasLetterOrDigit(text)) {
                return new Line(Role.BORDER, "", "");
            }
            Matcher field = FIELD.matcher(text);
            if (field.matches()) {
                return new Line(
                        Role.FIELD,
                        LEADER.matcher(field.group(1).strip()).replaceFirst("").strip(),
                        within('"', field.group(2).strip(), '"'));
            }
            boolean isMark = marks.contains(general(text));
            if (isMark && !DIGITS.matcher(text).find()) {
                return new Line(Role.BORDER, "", "");
            }
            String inner = within('[', text, ']');
            return isMark || !followsField || inner.length() < text.length()
                    ? new Line(Role.HEADING, HEADING, inner)
                    : new Line(Role.TEXT, "", text);
        }

        private static boolean hasLetterOrDigit(String text) {
            return text.chars().anyMatch(Character::isLetterOrDigit);
        }

        private static String within(char open, String text, char close) {
            return text.length() > 1 && text.charAt(0) == open && text.indexOf(close, 1) == text.length() - 1
                    ? text.substring(1, text.length() - 1)
                    : text;
        }
    }

    /**
     * Empty for other texts. Otherwise it reads the whole text, since the last record may have a new name.
     *
     * @param text with each line as one cell
     * @param head its first lines
     */
    public static Optional<NamedLines> find(TextSource text, List<String> head) throws IOException {
        if (3
                        * head.stream()
                                .filter(line -> line.contains(":") || line.contains("="))
                                .count()
                < head.size()) {
            return Optional.empty();
        }
        List<String> names = new ArrayList<>();
        Map<String, Integer> others = new HashMap<>();
        for (String written : head) {
            Line line = Line.of(written, Set.of(), true);
            if (line.role() == Role.FIELD) {
                names.add(line.name());
            } else if (Line.hasLetterOrDigit(written) && !Character.isWhitespace(written.charAt(0))) {
                others.merge(general(written.strip()), 1, Integer::sum);
            }
        }
        Map<String, Integer> uses = new HashMap<>();
        for (int at = 0; at < names.size(); at++) {
            uses.merge(names.get(at), at > 0 && names.get(at).equals(names.get(at - 1)) ? 0 : 1, Integer::sum);
        }
        int records = uses.values().stream().max(Integer::compare).orElse(0);
        Set<String> usual = frequent(uses, records > 1 ? Math.max(2, records / 2) : 1);
        if (usual.size() < 2 || 3 * names.size() < head.size()) {
            return Optional.empty();
        }
        Set<String> marks = frequent(others, Math.max(2, records - records / 4));
        Optional<Syntax> found = new Extent(usual, marks, 2).of(text);
        if (found.isEmpty() && records > 1) {
            found = new Extent(usual, marks, 1).of(text); // an empty line follows each field
        }
        int filled = usual.stream().mapToInt(uses::get).sum();
        int turns = uses.values().stream().mapToInt(Integer::intValue).sum();
        boolean isRegular = records > 1 && 3 * turns >= 2 * names.size() && 2 * filled >= turns;
        return found.map(syntax -> new NamedLines(syntax, isRegular));
    }

    private static Set<String> frequent(Map<String, Integer> uses, int least) {
        return uses.keySet().stream()
                .filter(text -> !text.isEmpty() && uses.getOrDefault(text, 0) >= least)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** {@code Record 0} for {@code Record 17}. */
    private static String general(String text) {
        return text.length() > MAX_MARK_LENGTH ? "" : DIGITS.matcher(text).replaceAll("0");
    }

    /** Finds the lines from the first record to the last, and their names. A title or a footer has too few usual names. */
    private static final class Extent {
        private final Set<String> usual;
        private final Set<String> marks;
        private final int least;
        private final Set<String> names = new LinkedHashSet<>();

        /** The names that count only if a record follows. */
        private final Set<String> pending = new LinkedHashSet<>();

        private long first;
        private long last;
        private long previous;
        private long heading;
        private int usualInBlock;
        private boolean followsField;

        Extent(Set<String> usual, Set<String> marks, int least) {
            this.least = least;
            this.usual = usual;
            this.marks = marks;
        }

        Optional<Syntax> of(TextSource text) throws IOException {
            text.grid(1).read(row -> {
                if (row.line() > previous + 1) {
                    endBlock();
                }
                previous = row.line();
                take(String.join(" ", row.cells()), row.line());
                return names.size() + pending.size() <= MAX_NAMES;
            });
            return syntax();
        }

        private void take(String written, long number) {
            Line line = Line.of(written, marks, followsField);
            if (line.role() == Role.FIELD) {
                takeField(line.name(), number);
            } else if (line.role() == Role.TEXT) {
                last = usualInBlock >= least && Character.isWhitespace(written.charAt(0)) ? number : last;
            } else {
                endBlock();
                if (line.role() == Role.HEADING) {
                    heading = written.startsWith("[") || marks.contains(general(written.strip())) ? number : 0;
                    pending.addAll(last > 0 ? Set.of(HEADING) : Set.of());
                }
            }
        }

        private void takeField(String name, long number) {
            followsField = true;
            usualInBlock += usual.contains(name) ? 1 : 0;
            if (last == 0 && usualInBlock == 0) {
                heading = 0;
                return;
            }
            if (first == 0) {
                first = heading > 0 ? heading : number;
                pending.addAll(heading > 0 ? Set.of(HEADING) : Set.of());
            }
            pending.add(name);
            // A last record that is cut off after its first line is no footer.
            if (usualInBlock >= least
                    || names.stream().filter(usual::contains).limit(1).anyMatch(name::equals)) {
                names.addAll(pending);
                pending.clear();
                last = number;
            }
        }

        private void endBlock() {
            usualInBlock = 0;
            followsField = false;
            if (last == 0) {
                first = 0;
                pending.clear();
            }
        }

        private Optional<Syntax> syntax() {
            return last == 0 || last > Integer.MAX_VALUE || names.size() + pending.size() > MAX_NAMES
                    ? Optional.empty()
                    : Optional.of(new Syntax(
                            Syntax.Kind.NAMED_LINES,
                            "",
                            List.of((int) first, (int) last),
                            String.join("\n", marks),
                            List.copyOf(names)));
        }
    }
}
