package io.landfall.reading.row;

import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Total.Verdict;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.format.value.WrittenNumber;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.LineQuestions;
import java.math.BigDecimal;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * How the numbers of a row compare with the sums of other rows.
 *
 * @param matches numbers that are the sum
 * @param means numbers that are the mean
 * @param wrong the first field that contradicts, or -1
 * @param distance how far its numbers are from the sums, as shares of the larger
 */
public record TotalCheck(int matches, int means, int wrong, double distance) {
    /** Compares the cells of a row, by their fields. Beside a true sum, a mean, a count, a percent and a price contradict nothing. */
    public static TotalCheck of(SortedMap<Integer, String> cells, IntFunction<ColumnSum> sums) {
        return of(cells, sums, field -> false);
    }

    /** The same, where some fields are known to have prices, rates or codes. */
    public static TotalCheck of(
            SortedMap<Integer, String> cells, IntFunction<ColumnSum> sums, IntPredicate isNotAdded) {
        int matches = 0;
        double distance = 0;
        int means = 0;
        int wrong = -1;
        int odd = -1;
        for (Map.Entry<Integer, String> cell : cells.entrySet()) {
            WrittenNumber number = WrittenNumber.amongFigures(cell.getValue()).orElseThrow();
            ColumnSum sum = sums.apply(cell.getKey());
            BigDecimal value = number.value(".").orElseThrow();
            double size =
                    Math.max(value.abs().doubleValue(), sum.withPoint().abs().doubleValue());
            distance += size == 0 ? 0 : value.subtract(sum.withPoint()).abs().doubleValue() / size;
            if (sum.count() > 0 && sum.isSum(number)) {
                matches++;
            } else if (sum.isMean(number)) {
                means++;
            } else if (sum.unreadable() == 0 && sum.count() > 0) {
                boolean isLikeARow = sum.count() > 3
                        && Math.abs(value.doubleValue()
                                                * sum.count()
                                                / sum.withPoint().doubleValue()
                                        - 1)
                                < 0.5;
                boolean isNoSum = number.isPercent()
                        || isLikeARow
                        || sum.isNextNumber(value)
                        || isNotAdded.test(cell.getKey())
                        || value.compareTo(BigDecimal.valueOf(sum.count())) == 0
                        || value.compareTo(BigDecimal.valueOf(sum.count() + 1)) == 0;
                odd = odd < 0 ? cell.getKey() : odd;
                wrong = wrong < 0 && !isNoSum ? cell.getKey() : wrong;
            }
        }
        return new TotalCheck(matches, means, matches + means == 0 ? odd : wrong, distance);
    }

    /** Whether the name of a field says that it has prices, rates or codes. */
    public static boolean isNotAdded(String name) {
        return name.contains("%")
                || Stream.of(Meaning.RATIO, Meaning.CODE).anyMatch(meaning -> Vocabulary.occursIn(meaning, name));
    }

    /** Whether a number is the sum of a field. */
    public static boolean isSum(int field, String written, IntFunction<ColumnSum> sums) {
        ColumnSum sum = sums.apply(field);
        return sum.count() > 0 && sum.isSum(WrittenNumber.amongFigures(written).orElseThrow());
    }

    /** Asks about a total that disagrees, with the sum spelled as the total is. */
    public static Question question(
            long line, String label, String column, String written, ColumnSum sum, Advice advice) {
        WrittenNumber number = WrittenNumber.amongFigures(written).orElseThrow();
        boolean hasComma = number.withPoint().isEmpty();
        BigDecimal computed = hasComma ? sum.withComma() : sum.withPoint();
        int scale = number.isAmbiguous() ? 0 : number.value(".").orElseThrow().scale();
        String shown = computed.setScale(Math.max(scale, computed.scale())).toPlainString();
        return LineQuestions.total(line, label, column, written, shown.replace('.', hasComma ? ',' : '.'), advice);
    }

    public Verdict verdict() {
        if (wrong >= 0) {
            return Verdict.DISAGREES;
        }
        return matches + means > 0 ? Verdict.AGREES : Verdict.UNCHECKED;
    }
}
