package io.landfall.audit;

import io.landfall.format.value.RecurringAmounts;
import io.landfall.format.value.SideWords;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.stream.Collectors;

/**
 * Proves the lines that have the turnovers of a day or a page, or of several. A line that has a side needs others with the same words, and
 * an amount that is also a row's proves nothing.
 */
final class TurnoverProofs {

    /** The digits that the lines need together. */
    private static final double BEYOND_CHANCE = 7;

    /** Fewer suffice for lines that lack the side which the rows have. */
    private static final double BEYOND_CHANCE_WITHOUT_SIDE = 4;

    /** The days of a year. Only the lines below the last row are compared with more groups. */
    private static final int MAX_GROUPS = 366;

    private final ReadRows rows;
    private final int column;
    private final RecurringAmounts amounts;

    /** The rows above each place, and then those below the last. */
    private final List<Payments> groups = new ArrayList<>();

    private final Map<LeftLine, Double> matches = new HashMap<>();

    /** Takes the lines by the number of slots above them. */
    TurnoverProofs(ReadRows rows, int column, SortedMap<Integer, List<LeftLine>> byPlace) {
        this.rows = rows;
        this.column = column;
        this.amounts = new RecurringAmounts(rows.figures()[column], rows.slots());
        int from = 0;
        for (int to : byPlace.keySet()) {
            groups.add(payments(from, to));
            from = to;
        }
        groups.add(payments(from, rows.slots()));
        if (groups.stream().anyMatch(Payments::hasBothSides)) {
            int index = 0;
            for (List<LeftLine> lines : byPlace.values()) {
                for (LeftLine line : lines) {
                    compare(line, index);
                }
                index++;
            }
        }
    }

    List<LeftLine> proven() {
        Map<String, Long> counts =
                matches.keySet().stream().collect(Collectors.groupingBy(this::words, Collectors.counting()));
        List<LeftLine> lines = matches.keySet().stream()
                .filter(line -> lacksSide(line) || counts.getOrDefault(words(line), 0L) > 1)
                .toList();
        double digits = lines.stream()
                .mapToDouble(line -> matches.getOrDefault(line, 0.0))
                .sum();
        return lines.stream()
                .filter(line -> digits >= (lacksSide(line) ? BEYOND_CHANCE_WITHOUT_SIDE : BEYOND_CHANCE))
                .toList();
    }

    private Payments payments(int from, int to) {
        Payments group = new Payments();
        for (int slot = from; slot < to; slot++) {
            double figure = rows.figures()[column][slot];
            group.add(figure, (rows.hasSides() ? rows.isDebit(slot) : figure < 0) ? -1 : 1);
        }
        return group;
    }

    /** Tries the group above a line, the one below it, and then more and more groups above. These must match with digits of their own. */
    private void compare(LeftLine line, int index) {
        OptionalDouble digits = digits(line, groups.get(index));
        digits = digits.isPresent() ? digits : digits(line, groups.get(index + 1));
        Payments above = new Payments();
        int first = line.place == rows.slots() ? 0 : Math.max(0, index - MAX_GROUPS);
        for (int at = index; at >= first && digits.isEmpty(); at--) {
            above.add(groups.get(at));
            digits = digits(line, above).stream()
                    .filter(each -> each >= BEYOND_CHANCE_WITHOUT_SIDE)
                    .findAny();
        }
        digits.ifPresent(each -> matches.put(line, each));
    }

    private OptionalDouble digits(LeftLine line, Payments group) {
        OptionalDouble digits = group.digits(line.figures[column], rows.side(line.row));
        return digits.isPresent() && amounts.count(line.figures[column]) > 0 ? OptionalDouble.of(0) : digits;
    }

    private boolean lacksSide(LeftLine line) {
        return rows.hasSides() && rows.side(line.row) == 0;
    }

    /** Its letters, without those of its side. */
    private String words(LeftLine line) {
        return line.row.texts().stream()
                .filter(text -> SideWords.signOf(text) == 0)
                .collect(Collectors.joining())
                .replaceAll("\\P{L}", "");
    }
}
