package io.landfall.reading.row;

import io.landfall.format.record.Row;
import io.landfall.format.value.Vocabulary;
import io.landfall.reading.decision.Decisions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where the table begins among the first rows of a grid, and what its fields are called.
 *
 * @param titles the rows above the header
 * @param header its rows; none if there is no header
 * @param units the rows between header and data
 * @param names for each field; empty where it has none
 * @param below the first rows of the body
 */
public record Frame(List<Row> titles, List<Row> header, List<Row> units, List<String> names, List<Row> below) {
    private static final Pattern LINE_BREAK = Pattern.compile("\r\n?|\n");

    /** The frame whose header is the rows from one index to before another. */
    public static Frame of(List<Row> head, int from, int to) {
        List<Row> header = head.subList(from, to);
        List<Row> below = head.subList(to, head.size());
        return new Frame(
                head.subList(0, from),
                header,
                List.of(),
                header.isEmpty() ? Collections.nCopies(usualSize(below), "") : joined(header),
                below);
    }

    /** Joins a stacked header from top to bottom. The name of a group holds up to the next one. */
    private static List<String> joined(List<Row> header) {
        if (header.size() == 2 && LineAbove.hasNames(header.get(0), header.get(1))) {
            return LineAbove.names(header.get(0), header.get(1));
        }
        int width = header.stream().mapToInt(Row::size).max().orElse(0);
        String[] current = new String[header.size()];
        Arrays.fill(current, "");
        List<String> names = new ArrayList<>();
        for (int field = 0; field < width; field++) {
            boolean begun = false;
            for (int level = 0; level < current.length; level++) {
                String text = header.get(level).text(field);
                begun |= !text.isEmpty();
                current[level] = begun ? text : current[level];
            }
            names.add(begun ? HeaderKey.tidy(String.join(" ", current)) : "");
        }
        return names;
    }

    /** For each field its lowest cell of the header, without the names of groups; empty if another field has the same. */
    public List<String> ownNames() {
        List<String> own = IntStream.range(0, names.size())
                .mapToObj(field -> HeaderKey.tidy(header.stream()
                        .map(row -> row.text(field))
                        .reduce("", (upper, lower) -> lower.isEmpty() ? upper : lower)))
                .toList();
        Map<String, Long> uses = own.stream().collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        return own.stream()
                .map(name -> uses.getOrDefault(name, 0L) == 1 ? name : "")
                .toList();
    }

    /** The number of cells that the rows with most of the values have. */
    public static int usualSize(List<Row> rows) {
        Map<Integer, Long> values = new HashMap<>();
        rows.forEach(row -> values.merge(row.size(), (long) Math.min(row.filled(), 4), Long::sum));
        return values.entrySet().stream()
                .max(Map.Entry.<Integer, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .map(Map.Entry::getKey)
                .orElse(0);
    }

    /** The rows before a block of unsplit texts that follows a table of values after a gap; all of them if there is none. */
    public static List<Row> beforeTrailer(List<Row> rows) {
        int end = rows.size();
        while (end > 0
                && rows.get(end - 1).size() == 1
                && !CellKind.of(rows.get(end - 1), 0).isTyped()) {
            end--;
        }
        List<Row> table = rows.subList(0, end);
        return end > 3
                        && end < rows.size()
                        && lineAfter(rows.get(end - 1)) < rows.get(end).line()
                        && RowShape.of(table, usualSize(table)).kinds().stream()
                                        .filter(CellKind::isTyped)
                                        .count()
                                > 1
                ? table
                : rows;
    }

    public static long lineAfter(Row row) {
        if (row.isOfSheet()) {
            return row.line() + 1;
        }
        return row.line()
                + 1
                + row.cells().stream()
                        .filter(cell -> cell.indexOf('\n') >= 0 || cell.indexOf('\r') >= 0)
                        .mapToLong(cell -> LINE_BREAK.matcher(cell).results().count())
                        .sum();
    }

    /** How many of some rows are above a line. */
    public static int before(List<Row> rows, long line) {
        return (int) rows.stream().filter(row -> row.line() < line).count();
    }

    public List<Row> rows() {
        return Stream.of(titles, header, units, below).flatMap(List::stream).toList();
    }

    public Frame withNames(List<String> others) {
        return new Frame(titles, header, units, others, below);
    }

    /** The same, with the first rows of the body as units. */
    public Frame withUnits(int rows) {
        return new Frame(titles, header, below.subList(0, rows), names, below.subList(rows, below.size()));
    }

    /** The first line of the header, or else of the body. */
    public long firstLine() {
        return header.isEmpty() ? bodyLine() : header.get(0).line();
    }

    public long bodyLine() {
        List<Row> above = units.isEmpty() ? header : units;
        if (above.isEmpty()) {
            return below.isEmpty() ? 1 : below.get(0).line();
        }
        long after = lineAfter(above.get(above.size() - 1));
        return below.isEmpty() ? after : Math.min(after, below.get(0).line());
    }

    /** What the row of units says of a field; empty if nothing. */
    public String unit(int field) {
        if (units.isEmpty()
                && !titles.isEmpty()
                && !header.isEmpty()
                && LineAbove.hasUnits(titles.get(titles.size() - 1), header.get(0))) {
            return LineAbove.unit(titles.get(titles.size() - 1), field);
        }
        String unit = units.isEmpty() || UnitRows.isNumbering(units.get(0))
                ? ""
                : HeaderKey.tidy(units.get(0).text(field))
                        .replaceAll("^[\\[(](.*)[])]$", "$1")
                        .strip();
        return Vocabulary.isMissing(unit) ? "" : unit;
    }

    /** The scope of questions whose answer fits all files with this header. */
    public String scope() {
        return Decisions.scope(names.stream().map(HeaderKey::of).toList());
    }

    public RowShape shape() {
        return RowShape.of(below, names.size());
    }
}
