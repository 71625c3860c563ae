package io.landfall.engine.layout.secondlook;

import io.landfall.engine.layout.secondlook.Figures.Line;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds a row with the sum of the whole table, at any place and beside any number of rates. The other rows may break it down several
 * times, as by region and then by town; all but the longest of these lists repeat its amounts.
 */
final class Breakdowns {

    /** The {@link Amounts#evidence} that the longest list needs. */
    private static final double MIN_EVIDENCE = 4.5;

    private static final int MIN_PARTS = 4;

    private Breakdowns() {}

    /** The sum and its shorter lists. */
    static List<Line> among(List<Line> lines, Amounts amounts) {
        return IntStream.range(0, amounts.columns())
                .mapToObj(column -> inColumn(lines, amounts, column))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<Line> inColumn(List<Line> lines, Amounts amounts, int column) {
        Line whole = Collections.max(lines, Comparator.comparingDouble(line -> amounts.of(line, column)));
        double total = amounts.of(whole, column);
        List<Line> others = new ArrayList<>(lines);
        others.removeIf(line -> line.number() == whole.number());
        List<Line> longest = List.of();
        int from = 0;
        double sum = 0;
        for (int at = 0; at < others.size(); at++) {
            double part = amounts.of(others.get(at), column);
            if (part < 0
                    || part == total
                    || (whole.time() != 0 && whole.time() != others.get(at).time())) {
                return List.of();
            }
            sum += part;
            if (Amounts.agree(total, sum, at + 1 - from)
                    && (at + 1 == others.size()
                            || !Amounts.agree(total, sum + amounts.of(others.get(at + 1), column), at + 2 - from))) {
                longest = at + 1 - from > longest.size() ? others.subList(from, at + 1) : longest;
                from = at + 1;
                sum = 0;
            }
        }
        if (from < others.size() || longest.size() < MIN_PARTS || amounts.evidence(whole, longest) < MIN_EVIDENCE) {
            return List.of();
        }
        Set<Long> parts = longest.stream().map(Line::number).collect(Collectors.toSet());
        return lines.stream().filter(line -> !parts.contains(line.number())).toList();
    }
}
