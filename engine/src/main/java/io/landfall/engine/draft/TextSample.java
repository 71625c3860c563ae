package io.landfall.engine.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.engine.inspection.Header;
import io.landfall.format.source.UnreadableFileException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The first records of a delimited text, split by one delimiter. */
final class TextSample {
    private static final int MOST_RECORDS = 1_000;

    /** A quote that is never closed must not join more lines than this. */
    private static final int MOST_LINES_IN_QUOTES = 50;

    private static final Pattern NUMBER =
            Pattern.compile("[-+]?(\\d[\\d \\u00A0\\u202F]*([.,]\\d+)*|[.,]\\d+)([eE][-+]?\\d+)?");
    private static final Pattern TIME = Pattern.compile("\\d{1,4}[-./:]\\d{1,2}[-./:].{1,33}");

    private final char delimiter;
    private final List<Row> rows;
    private final int width;

    private TextSample(char delimiter, List<Row> rows) {
        this.delimiter = delimiter;
        this.rows = List.copyOf(rows);
        this.width = width(rows);
    }

    /**
     * A record.
     *
     * @param line number of its first line, from 1
     */
    record Row(int line, List<String> cells) {}

    /** What a cell looks like. */
    enum Kind {
        EMPTY,
        NUMBER,
        TIME,
        TEXT
    }

    /** Splits a text at line breaks outside of quotes, and each record at the delimiter. */
    static TextSample of(String text, char delimiter) throws UnreadableFileException {
        CsvDialect dialect = CsvDialect.of("UTF-8", delimiter, '"', 0, '.', List.of());
        String[] lines = text.split("\r\n|\n|\r", -1);
        List<Row> rows = new ArrayList<>();
        for (int line = 0; line < lines.length && rows.size() < MOST_RECORDS; line++) {
            int end = line;
            boolean open = isOpen(lines[line], false);
            while (open && end + 1 < lines.length && end - line < MOST_LINES_IN_QUOTES) {
                end++;
                open = isOpen(lines[end], true);
            }
            int last = open ? line : end;
            String record = String.join("\n", List.of(lines).subList(line, last + 1));
            if (!record.isBlank()) {
                rows.add(new Row(line + 1, Header.fields(record.getBytes(StandardCharsets.UTF_8), dialect)));
            }
            line = last;
        }
        return new TextSample(delimiter, rows);
    }

    /** Records that are split already. */
    static TextSample of(List<Row> rows) {
        return new TextSample('\u0001', rows);
    }

    private static boolean isOpen(String line, boolean before) {
        return before ^ (line.chars().filter(each -> each == '"').count() & 1) == 1;
    }

    /** The most frequent number of cells. */
    private static int width(List<Row> rows) {
        Map<Integer, Integer> counts = new HashMap<>();
        rows.forEach(row -> counts.merge(row.cells().size(), 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<Integer, Integer>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(1);
    }

    char delimiter() {
        return delimiter;
    }

    List<Row> rows() {
        return rows;
    }

    int width() {
        return width;
    }

    /**
     * How likely the delimiter is, from 0 to 1: the share of records with the usual number of cells, times the share of
     * cells that no other delimiter would split.
     */
    double likelihood(String delimiters) {
        if (width < 2) {
            return 0;
        }
        long regular = 0;
        long cells = 0;
        long whole = 0;
        for (Row row : rows) {
            if (row.cells().size() == width) {
                regular++;
                for (String cell : row.cells()) {
                    boolean splits = cell.chars().anyMatch(each -> each != delimiter && delimiters.indexOf(each) >= 0);
                    cells++;
                    whole += !splits || kind(cell) == Kind.NUMBER ? 1 : 0;
                }
            }
        }
        return (double) regular / rows.size() * whole / cells;
    }

    static Kind kind(String cell) {
        if (cell.isEmpty()) {
            return Kind.EMPTY;
        }
        if (NUMBER.matcher(cell).matches()) {
            return Kind.NUMBER;
        }
        return TIME.matcher(cell).matches() ? Kind.TIME : Kind.TEXT;
    }

    /** Whether nearly all values of a column from a record on are numbers or times. */
    boolean isTyped(int column, int from) {
        int typed = 0;
        int texts = 0;
        for (Row row : rows.subList(Math.min(from, rows.size()), rows.size())) {
            Kind kind = column < row.cells().size() ? kind(row.cells().get(column)) : Kind.EMPTY;
            typed += kind == Kind.NUMBER || kind == Kind.TIME ? 1 : 0;
            texts += kind == Kind.TEXT ? 1 : 0;
        }
        return typed > 0 && typed >= 4 * texts;
    }
}
