package io.landfall.reading.line;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.reading.sum.Sum;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Several lists that break down one amount, as by region and then by town. Together their rows count it several times.
 *
 * @param total the line with the amount, or the first such line
 * @param shorter the rows of all lists but the longest
 * @param isWholeTable whether one line has all lists, and they have all rows
 */
record Breakdown(Line total, int lists, List<Line> shorter, boolean isWholeTable) {
    /** Totals with fewer digits, such as 100 %, are equal without being the same amount. */
    private static final int MIN_DIGITS = 4;

    static List<Breakdown> in(Body body, List<Sum> sums) {
        BitSet parts = new BitSet();
        sums.stream()
                .filter(sum -> sum.parts().cardinality() > 1)
                .forEach(sum -> sum.parts().stream().forEach(part -> parts.set(sum.first() + part)));
        Map<String, List<Sum>> byAmount = new LinkedHashMap<>();
        for (Sum sum : sums) {
            if (sum.parts().cardinality() > 1 && body.lines.get(sum.line()).role == Role.SUM) {
                boolean isComparable = !parts.get(sum.line()) && digits(body, sum.line()) >= MIN_DIGITS;
                String key = isComparable ? "amount " + body.figures.hash(sum.line()) : "line " + sum.line();
                byAmount.computeIfAbsent(key, any -> new ArrayList<>()).add(sum);
            }
        }
        int rows = body.where(line -> line.isRow() && body.hasAmount(line)).size();
        return byAmount.values().stream()
                .filter(equal -> equal.size() > 1 && differ(body, equal))
                .filter(equal -> isOneLine(equal)
                        || 3L
                                        * equal.stream()
                                                .mapToLong(sum -> sum.last() - sum.first() + 1L)
                                                .sum()
                                > 2L * rows)
                .map(equal -> ofEqual(body, equal, rows))
                .filter(breakdown -> !breakdown.shorter.isEmpty())
                .toList();
    }

    private static int digits(Body body, int line) {
        return IntStream.range(0, body.figures.columns())
                .mapToDouble(column -> body.figures.value(line, column))
                .filter(value -> Math.abs(value) > 0)
                .distinct()
                .mapToInt(
                        value -> BigDecimal.valueOf(value).stripTrailingZeros().precision())
                .sum();
    }

    /** Groups with the same rows are only repeated. */
    private static boolean differ(Body body, List<Sum> equal) {
        return equal.stream()
                        .map(sum -> body.figures.hash(sum.first()))
                        .distinct()
                        .count()
                > 1;
    }

    /** Among many groups, two have equal sums by chance. Several lines of one amount must therefore have most of the rows. */
    private static boolean isOneLine(List<Sum> equal) {
        return equal.stream().allMatch(sum -> sum.line() == equal.get(0).line());
    }

    /** The lists of some sums, which are parts of one total. */
    static Breakdown of(Body body, Line total, List<Sum> lists) {
        return new Breakdown(total, lists.size(), shorter(body, lists), false);
    }

    private static Breakdown ofEqual(Body body, List<Sum> equal, int rows) {
        List<Line> shorter = shorter(body, equal);
        int others = rows - rows(body, longest(body, equal)).size();
        return new Breakdown(
                body.lines.get(equal.get(0).line()),
                equal.size(),
                shorter,
                isOneLine(equal) && others <= shorter.size());
    }

    private static Sum longest(Body body, List<Sum> lists) {
        return lists.stream()
                .map(sum -> Map.entry(sum, rows(body, sum).size()))
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    private static List<Line> shorter(Body body, List<Sum> lists) {
        Sum longest = longest(body, lists);
        return lists.stream()
                .flatMap(sum -> rows(body, sum).stream())
                .filter(line -> !longest.covers(line.index))
                .distinct()
                .sorted(Comparator.comparingInt(line -> line.index))
                .toList();
    }

    private static List<Line> rows(Body body, Sum sum) {
        return body.lines.subList(sum.first(), sum.last() + 1).stream()
                .filter(line -> line.isRow() && line.index != sum.line())
                .toList();
    }

    /** The failed check, for as long as the rows have all lists. */
    Check check(Body body) throws IOException {
        return new Check(
                Check.Kind.OWN_TOTAL,
                Check.State.FAILS,
                Message.of("check.own-total.lists")
                        .with("lines", body.named(List.of(total())))
                        .with("count", lists()));
    }
}
