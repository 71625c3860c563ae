package io.landfall.engine.layout.header;

import io.landfall.contract.reading.Syntax;
import io.landfall.engine.layout.row.PageBreaks;
import io.landfall.engine.value.Vocabulary;
import io.landfall.engine.value.Vocabulary.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds columns that are aligned with spaces: between them nearly every line is blank. */
final class AlignedColumns {
    private static final int MAX_LINE_LENGTH = 20_000;

    private AlignedColumns() {}

    static Optional<Syntax> find(List<String> lines) {
        Optional<String> ruler = lines.stream()
                .filter(line -> line.length() < MAX_LINE_LENGTH && line.matches("-[- ]*") && line.contains(" --"))
                .findFirst();
        if (ruler.isPresent()) {
            return aligned(IntStream.range(1, ruler.get().length())
                    .filter(at -> ruler.get().startsWith(" -", at - 1))
                    .boxed()
                    .toList());
        }
        List<String> table = lines.stream()
                .filter(line ->
                        line.length() < MAX_LINE_LENGTH && line.strip().contains("  ") && line.indexOf('\t') < 0)
                .toList();
        if (table.size() > 2
                && lines.stream().anyMatch(line -> line.startsWith("\f") || PageBreaks.hasPageNumber(line))) {
            List<String> printed =
                    table.stream().filter(AlignedColumns::keepsToColumns).toList();
            if (printed.size() > 2 && 4 * printed.size() >= lines.size()) {
                return between(printed);
            }
        }
        return table.size() < 2 || 2 * table.size() < lines.size() ? Optional.empty() : between(table);
    }

    /** The headers and footers of printed pages run across the columns. */
    private static boolean keepsToColumns(String line) {
        String[] parts = line.strip().split(" {2,}", -1);
        return parts.length > 2
                && !line.startsWith("\f")
                && !PageBreaks.hasPageNumber(line)
                && (Character.isDigit(parts[0].charAt(0))
                        || !(line.contains(": ") || Vocabulary.occursIn(Meaning.CARRIED, line)));
    }

    private static Optional<Syntax> between(List<String> table) {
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
