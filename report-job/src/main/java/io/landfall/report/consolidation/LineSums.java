package io.landfall.report.consolidation;

import io.landfall.contract.internal.formula.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;

/**
 * Makes the sums of a table include its inserted lines. The totals that were sent show whether a sum adds a line, subtracts it or
 * leaves it out, as it does an "of which" line. Where they don't, the line counts like its neighbour.
 *
 * @param totals by line and by the formula of the column
 */
record LineSums(Grid grid, Design.Block block, BiFunction<String, String, Value> totals) {
    private static final String CELLS = "[$A-Z]+\\d+(?::[$A-Z]+\\d+)?";
    private static final Pattern TERM =
            Pattern.compile("(^\\+?|[-+])(?:SUM\\((" + CELLS + "(?:," + CELLS + ")*+)\\)|(" + CELLS + "))");
    /** All ways to count so many lines are tried: 3 to this power. */
    private static final int MAX_TRIED = 6;

    private static final double TOLERANCE = 1e-4;

    /** Takes the neighbour of each inserted row. */
    void include(NavigableMap<Integer, Integer> inserted) {
        if (inserted.isEmpty()) {
            return;
        }
        for (int row : block.lines().keySet()) {
            Map<Integer, NavigableMap<Integer, Integer>> sums = new TreeMap<>();
            block.figures().keySet().forEach(column -> sums.put(column, terms(new CellAddress(row, column))));
            sums.values().removeIf(Map::isEmpty);
            if (!sums.isEmpty()) {
                Map<Integer, Integer> signs = signs(row, sums, inserted);
                sums.forEach((column, terms) -> rewrite(new CellAddress(row, column), terms, with(terms, signs)));
            }
        }
    }

    /** The sign of each row that a cell reads; empty unless it only adds and subtracts cells of its column. */
    private NavigableMap<Integer, Integer> terms(CellAddress at) {
        NavigableMap<Integer, Integer> terms = new TreeMap<>();
        String text = grid.formula(at)
                .filter(formula -> formula.joinsLines(at.getColumn())
                        && formula.reads().stream().allMatch(cells -> cells.getFirstColumn() == cells.getLastColumn()))
                .map(formula -> formula.text().replace(" ", ""))
                .filter(sum -> TERM.matcher(sum).replaceAll("").isEmpty())
                .orElse("");
        for (MatchResult term : TERM.matcher(text).results().toList()) {
            for (String cells : term.group(term.group(2) == null ? 3 : 2).split(",", -1)) {
                CellRangeAddress.valueOf(cells)
                        .forEach(cell -> terms.put(cell.getRow(), term.group(1).equals("-") ? -1 : 1));
            }
        }
        return terms;
    }

    /** The signs that give the sent total in most columns; of equal ones, the first, which is nearest to those of the neighbours. */
    private Map<Integer, Integer> signs(
            int row, Map<Integer, NavigableMap<Integer, Integer>> sums, NavigableMap<Integer, Integer> inserted) {
        NavigableMap<Integer, Integer> terms = sums.values().iterator().next();
        Map<Integer, Integer> likely = new TreeMap<>();
        inserted.forEach((each, like) ->
                likely.put(each, each == row ? 0 : likely.getOrDefault(like, terms.getOrDefault(like, 0))));
        List<Map<Integer, Integer>> ways = new ArrayList<>(List.of(likely));
        inserted.keySet().stream()
                .filter(each -> each != row)
                .sorted(Comparator.comparingInt(each -> Math.max(terms.firstKey() - each, each - terms.lastKey())))
                .limit(MAX_TRIED)
                .forEach(each -> List.copyOf(ways)
                        .forEach(way -> List.of(1, 0, -1).stream()
                                .filter(sign -> !sign.equals(way.get(each)))
                                .forEach(sign -> {
                                    Map<Integer, Integer> other = new TreeMap<>(way);
                                    other.put(each, sign);
                                    ways.add(other);
                                })));
        return ways.stream()
                .min(Comparator.comparingLong(way -> sums.entrySet().stream()
                        .filter(sum -> !holds(row, sum.getKey(), with(sum.getValue(), way)))
                        .count()))
                .orElseThrow();
    }

    private static NavigableMap<Integer, Integer> with(Map<Integer, Integer> terms, Map<Integer, Integer> signs) {
        NavigableMap<Integer, Integer> all = new TreeMap<>(terms);
        all.putAll(signs);
        all.values().removeIf(sign -> sign == 0);
        return all;
    }

    /** A column without a total, such as one of averages, contradicts no way. */
    private boolean holds(int row, int column, Map<Integer, Integer> terms) {
        double sum = terms.entrySet().stream()
                .mapToDouble(
                        term -> term.getValue() * total(term.getKey(), column).orElse(0.0))
                .sum();
        return total(row, column).stream().allMatch(total -> Math.abs(sum - total) < TOLERANCE);
    }

    private Optional<Double> total(int row, int column) {
        return Optional.ofNullable(block.lines().get(row))
                .flatMap(line -> totals.apply(line, block.figures().getOrDefault(column, ""))
                        .number())
                .map(BigDecimal::doubleValue);
    }

    /** A SUM stays one, with a range for each run of rows. */
    private void rewrite(CellAddress at, Map<Integer, Integer> before, NavigableMap<Integer, Integer> terms) {
        if (terms.equals(before)) {
            return;
        }
        boolean isSum = grid.formula(at).orElseThrow().text().startsWith("SUM") && !terms.containsValue(-1);
        StringBuilder text = new StringBuilder();
        terms.forEach((row, sign) -> {
            String cell = new CellAddress(row, at.getColumn()).formatAsString();
            if (!isSum) {
                text.append(sign < 0 ? "-" : "+").append(cell);
            } else if (!terms.containsKey(row - 1)) {
                text.append(",").append(cell);
            } else if (!terms.containsKey(row + 1)) {
                text.append(":").append(cell);
            }
        });
        String body = text.toString().replaceFirst("^[+,]", "");
        OwnFormula.parse(isSum ? "SUM(" + body + ")" : body, false).ifPresent(formula -> grid.setFormula(at, formula));
    }
}
