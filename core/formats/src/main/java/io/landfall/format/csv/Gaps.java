package io.landfall.format.csv;

import io.landfall.contract.reading.Syntax;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds the places at which aligned text is cut into fields. */
public final class Gaps {
    /** A longer line is no aligned text. */
    public static final int MAX_LINE_LENGTH = 20_000;

    private static final Pattern RULER = Pattern.compile(" *+[-=─═]++ ++(?=.*?[-=─═]{2})[-=─═ ]++");

    private Gaps() {}

    /** By the first line such as {@code ---- ------}, which has a stroke for each field. */
    public static Optional<Syntax> inRuler(List<String> lines) {
        return lines.stream()
                .filter(line ->
                        line.length() < MAX_LINE_LENGTH && RULER.matcher(line).matches())
                .findFirst()
                .flatMap(ruler -> aligned(IntStream.range(ruler.indexOf(ruler.strip()) + 1, ruler.length())
                        .filter(at -> hasText(ruler, at) && !hasText(ruler, at - 1))
                        .boxed()
                        .toList()));
    }

    /** By the places at which all lines of a table are blank. */
    public static Optional<Syntax> between(List<String> table) {
        int[] used = new int[table.stream().mapToInt(String::length).max().orElse(0)];
        for (String line : table) {
            for (int at = 0; at < line.length(); at++) {
                used[at] += line.charAt(at) == ' ' ? 0 : 1;
            }
        }
        List<Integer> cuts = new ArrayList<>();
        int gap = -1;
        for (int at = 1; at < used.length; at++) {
            if (used[at] == 0 && used[at - 1] > 0) {
                gap = at;
            }
            if (used[at] > 0 && used[at - 1] == 0 && gap > 0 && separates(table, gap, at)) {
                cuts.add(used[at] == table.size() ? at : (gap + at + 1) / 2);
            }
        }
        return aligned(cuts);
    }

    private static Optional<Syntax> aligned(List<Integer> cuts) {
        return cuts.isEmpty()
                ? Optional.empty()
                : Optional.of(new Syntax(Syntax.Kind.ALIGNED, "", cuts, "", List.of()));
    }

    /** A single space may be within a text or a timestamp. It separates only if it is wider between the cells of some line. */
    private static boolean separates(List<String> lines, int from, int to) {
        if (to - from > 1) {
            return true;
        }
        long before = lines.stream().filter(line -> hasText(line, from - 1)).count();
        long behind = lines.stream().filter(line -> hasText(line, to)).count();
        boolean isInHeader = hasText(lines.get(0), from - 1) || hasText(lines.get(0), to);
        return isInHeader
                && before != behind
                && Math.max(before, behind) == lines.size()
                && (behind == lines.size() || lines.stream().allMatch(line -> line.length() > to))
                && !(behind == 1
                        && hasText(lines.get(0), to)
                        && lines.stream().skip(1).allMatch(line -> isBlankBelowWord(line, lines.get(0), to)));
    }

    private static boolean isBlankBelowWord(String line, String header, int from) {
        for (int at = from; hasText(header, at); at++) {
            if (hasText(line, at)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasText(String line, int at) {
        return at < line.length() && line.charAt(at) != ' ';
    }
}
