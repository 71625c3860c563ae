package io.landfall.cli.combine.generated;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A reading compared with the true rows. It is right if it has exactly their lines, and if each true column of dates or
 * figures is one of its columns, under any name. Texts are compared only where a habit says so.
 *
 * @param faults how the reading differs from the true rows
 * @param doubts what the reading says about itself; any doubt flags any fault
 */
record Score(List<String> faults, List<String> doubts) {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern MIDNIGHT = Pattern.compile("[T ]00:00(:00(\\.0+)?)?(Z|\\+00(:00)?)?$");

    enum Outcome {
        RIGHT,
        FLAGGED,
        SILENT
    }

    Score {
        faults = List.copyOf(faults);
        doubts = List.copyOf(doubts);
    }

    static Score of(SortedMap<Integer, Map<Field, Cell>> expected, Reading reading) {
        List<String> faults = new ArrayList<>();
        Set<Integer> missing = new TreeSet<>(expected.keySet());
        List<Integer> extra = new ArrayList<>();
        List<Reading.Row> found = new ArrayList<>();
        for (Reading.Row row : reading.rows()) {
            if (missing.remove(row.line())) {
                found.add(row);
            } else {
                extra.add(row.line());
            }
        }
        if (!extra.isEmpty()) {
            faults.add("extra lines " + extra);
        }
        if (!missing.isEmpty()) {
            faults.add("missing lines " + missing);
        }
        if (reading.furtherRows() > 0) {
            faults.add(reading.furtherRows() + " rows in further tables");
        }
        faults.addAll(wrongColumns(expected, found));
        return new Score(faults, reading.doubts());
    }

    Outcome outcome() {
        if (faults.isEmpty()) {
            return Outcome.RIGHT;
        }
        return doubts.isEmpty() ? Outcome.SILENT : Outcome.FLAGGED;
    }

    private static List<String> wrongColumns(SortedMap<Integer, Map<Field, Cell>> expected, List<Reading.Row> rows) {
        List<String> faults = new ArrayList<>();
        Set<Integer> taken = new HashSet<>();
        for (Field field : expected.get(expected.firstKey()).keySet()) {
            List<Cell> values = rows.stream()
                    .map(row -> expected.get(row.line()).get(field))
                    .toList();
            if (!values.stream().allMatch(Cell::isEmpty)) {
                IntStream.range(0, rows.get(0).cells().size())
                        .filter(column -> !taken.contains(column) && holds(rows, column, values))
                        .findFirst()
                        .ifPresentOrElse(taken::add, () -> faults.add("no column has the values of " + field));
            }
        }
        return faults;
    }

    private static boolean holds(List<Reading.Row> rows, int column, List<Cell> values) {
        return IntStream.range(0, rows.size())
                .allMatch(i -> equal(values.get(i), rows.get(i).cells().get(column)));
    }

    static boolean equal(Cell expected, String actual) {
        if (expected instanceof Cell.Figure figure) {
            return NUMBER.matcher(actual).matches() && new BigDecimal(actual).compareTo(figure.value()) == 0;
        }
        if (expected instanceof Cell.Day day) {
            return MIDNIGHT.matcher(actual).replaceFirst("").equals(day.date().toString());
        }
        return actual.equals(((Cell.Text) expected).text());
    }
}
