package io.landfall.reading.header;

import io.landfall.contract.reading.Syntax;
import io.landfall.format.csv.LineSplitter;
import io.landfall.format.csv.NamedLines;
import io.landfall.format.csv.Ruler;
import io.landfall.format.csv.TextSource;
import io.landfall.format.record.Grid;
import io.landfall.format.record.Row;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import io.landfall.reading.row.RowShape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Proposes the ways to split a text, and scores each by how regular the cells are. */
public final class Delimiters {
    private static final String USUAL = ",;\t|";
    private static final String RARE = "^~:";
    private static final char UNUSED = '\u001F';
    private static final Pattern DECLARATION =
            Pattern.compile("\"?sep=([\\p{Punct}\t&&[^\"]])\"?[,;\t|]*", Pattern.CASE_INSENSITIVE);
    private static final int MAX_ROWS = 1_200;
    private static final int MAX_CELLS = 100_000;
    private static final int MAX_CHARS = 1 << 20;

    /** A text with a lower score has one column. */
    private static final double MIN_SCORE = 0.25;

    private Delimiters() {}

    /** The first rows of a grid, in which the header is searched. */
    public static List<Row> head(Grid grid) throws IOException {
        return grid.first(MAX_ROWS, MAX_CELLS);
    }

    /** The candidates, the likeliest first. One column is always among them. */
    static List<Syntax> ranked(TextSource text) throws IOException {
        List<String> lines = lines(text);
        Matcher declaration = DECLARATION.matcher(lines.isEmpty() ? "" : lines.get(0));
        if (declaration.matches()) {
            return List.of(delimited(declaration.group(1).charAt(0), lines));
        }
        Map<Syntax, Double> scores = new LinkedHashMap<>();
        for (char sign : (USUAL + RARE).toCharArray()) {
            if (lines.stream().anyMatch(line -> line.indexOf(sign) >= 0)) {
                Syntax syntax = delimited(sign, lines);
                // With tabs around its quotes, no record would be regular.
                boolean isPadded = sign != '\t' && lines.stream().anyMatch(line -> line.contains("\"\t" + sign));
                Syntax tried = isPadded ? Syntax.ofText(Syntax.Kind.PADDED_QUOTES, syntax.signs()) : syntax;
                scores.put(syntax, sign == ':' ? 0 : score(head(text.with(tried).grid(1)), sign));
            }
        }
        Optional<Syntax> aligned = AlignedColumns.find(lines);
        if (aligned.isPresent()) {
            scores.put(aligned.get(), 0.9 * score(head(text.with(aligned.get()).grid(1)), ' '));
        }
        Optional<Syntax> ruled = Ruler.find(lines);
        if (ruled.isPresent()) {
            scores.put(ruled.get(), 0.95 * score(head(text.with(ruled.get()).grid(1)), ' '));
        }
        // Named lines lose only to a table whose rows all have the size of its header, unless tabs align their values.
        double ofNamed = lines.stream().anyMatch(line -> line.contains(":\t") || line.contains("\t:")) ? 1.5 : 1.2;
        NamedLines.find(unsplit(text), lines)
                .ifPresent(named -> scores.put(named.syntax(), named.isRegular() ? ofNamed : 0));
        Syntax spaces = Syntax.ofText(Syntax.Kind.SPACES, "");
        List<Row> words = head(text.with(spaces).grid(1));
        scores.put(spaces, hasNumbers(words) ? 0.8 * score(words, ' ') : 0);
        if (SpacedNumbers.count(lines)
                > aligned.map(syntax -> syntax.cuts().size()).orElse(0) + 1) {
            scores.put(spaces, 1.0);
        }
        int absent = USUAL.chars()
                .filter(sign -> lines.stream().allMatch(line -> line.indexOf(sign) < 0))
                .findFirst()
                .orElse(UNUSED);
        scores.put(delimited((char) absent, lines), MIN_SCORE);
        return scores.entrySet().stream()
                .sorted(Map.Entry.<Syntax, Double>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether a title is Excel's line that names the delimiter. */
    static boolean isDeclaration(Row row) {
        return row.line() == 1 && row.text(0).regionMatches(true, 0, "sep=", 0, 4);
    }

    private static TextSource unsplit(TextSource text) {
        return text.with(Syntax.ofText(Syntax.Kind.DELIMITED, String.valueOf(UNUSED)));
    }

    static List<String> lines(TextSource text) throws IOException {
        List<String> lines = new ArrayList<>();
        long[] length = {0};
        unsplit(text).grid(1).read(row -> {
            String line = String.join(" ", row.cells());
            lines.add(line);
            length[0] += line.length();
            return lines.size() < MAX_ROWS && length[0] < MAX_CHARS;
        });
        return lines;
    }

    static Syntax delimited(char sign, List<String> lines) {
        boolean single =
                !lines.isEmpty() && lines.get(0).startsWith("'") && lines.get(0).contains("'" + sign + "'");
        boolean isWrapped = !lines.isEmpty()
                && lines.get(0).indexOf(sign) >= 0
                && 2 * lines.stream().filter(LineSplitter::isQuoted).count() > lines.size();
        return Syntax.ofText(
                isWrapped ? Syntax.Kind.QUOTED_LINES : Syntax.Kind.DELIMITED, sign + (single ? "'" : "\""));
    }

    /** Spaces separate words too, so they count only between numbers. */
    private static boolean hasNumbers(List<Row> rows) {
        int width = Frame.usualSize(rows);
        List<CellKind> kinds = RowShape.of(rows, width).kinds();
        return kinds.contains(CellKind.NUMBER)
                && 2 * kinds.stream().filter(CellKind::isTyped).count() >= width
                && rows.stream()
                                .skip(rows.size() / 2)
                                .filter(row -> row.size() != width)
                                .count()
                        <= rows.size() / 10;
    }

    /** The share of the text in rows of the usual size, times the share of cells that no other delimiter would split;
     * more if all rows have the size of a plain first one. */
    private static double score(List<Row> rows, char sign) {
        if (sign != ' ' && TableWidth.endWithMeasurements(rows)) {
            return 1;
        }
        int width = Frame.usualSize(rows);
        List<Row> table = width < 2 ? Frame.beforeTrailer(rows) : rows;
        if (table.size() < rows.size()) {
            // Only just better than one column, since another delimiter may split the trailer.
            return Math.min(score(table, sign), Math.nextUp(MIN_SCORE));
        }
        if (width < 2 || isOneColumn(rows, width, sign)) {
            return 0;
        }
        List<Row> regular = rows.stream()
                .filter(row -> row.size() == width && !row.misquoted())
                .toList();
        double plain = RowShape.spread(regular).stream()
                .flatMap(row -> row.cells().stream())
                .mapToDouble(cell -> plainness(Row.trimmed(cell), sign))
                .average()
                .orElse(0);
        long split = rows.stream().filter(row -> row.size() > 1).count();
        double share = (regular.size() + split) / (2.0 * rows.size());
        return (width > 2 && regular.size() > 2 ? Math.sqrt(share) : share) * plain
                + (regular.size() == rows.size()
                                && sign != ' '
                                && rows.get(0).texts().stream().allMatch(name -> plainness(name, sign) > 0.9)
                        ? 0.3
                        : 0);
    }

    /** One name directly above values with a decimal comma, or above texts such as "Smith, John". */
    private static boolean isOneColumn(List<Row> rows, int width, char sign) {
        if (rows.get(0).size() > 1 || (sign != ',' && sign != ' ')) {
            return false;
        }
        List<Row> split =
                RowShape.spread(rows.stream().filter(row -> row.size() > 1).toList());
        return split.stream()
                        .allMatch(row -> CellKind.of(String.join(String.valueOf(sign), row.texts()))
                                .isTyped())
                || (sign == ','
                        ? split.stream().allMatch(row -> row.cells().get(1).startsWith(" "))
                                && !RowShape.of(split, width).hasTypes()
                        : width == 2
                                && CellKind.of(split.get(0).text(0)) == CellKind.TEXT
                                && CellKind.of(split.get(0).text(1)) == CellKind.NUMBER);
    }

    private static double plainness(String cell, char sign) {
        if (CellKind.of(cell) != CellKind.TEXT) {
            return 1;
        }
        if (cell.chars().anyMatch(c -> c != sign && c != ',' && USUAL.indexOf(c) >= 0)) {
            return 0.2;
        }
        return (sign != ',' && cell.replace(", ", "").contains(",")) || cell.contains("   ") ? 0.5 : 0.95;
    }
}
