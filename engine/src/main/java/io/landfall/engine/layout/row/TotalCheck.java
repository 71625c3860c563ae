package io.landfall.engine.layout.row;

import io.landfall.contract.reading.Total.Verdict;
import io.landfall.engine.value.WrittenNumber;
import java.math.BigDecimal;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.IntFunction;

/**
 * How the numbers of a row compare with the sums of other rows.
 *
 * @param matches numbers that are the sum
 * @param digits how many significant digits those have, as a measure against chance
 * @param means numbers that are the mean
 * @param wrong the first field that contradicts, or -1
 */
public record TotalCheck(int matches, int digits, int means, int wrong) {
    /** Compares the cells of a row, by their fields. Beside a true sum, a mean, a count, a percent and a price contradict nothing. */
    public static TotalCheck of(SortedMap<Integer, String> cells, IntFunction<ColumnSum> sums) {
        int matches = 0;
        int digits = 0;
        int means = 0;
        int wrong = -1;
        int odd = -1;
        for (Map.Entry<Integer, String> cell : cells.entrySet()) {
            WrittenNumber number = WrittenNumber.of(cell.getValue()).orElseThrow();
            ColumnSum sum = sums.apply(cell.getKey());
            BigDecimal value = number.value(".").orElseThrow();
            if (sum.count() > 0 && sum.isSum(number)) {
                matches++;
                digits += value.signum() == 0 ? 0 : value.stripTrailingZeros().precision();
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
                        || value.compareTo(BigDecimal.valueOf(sum.count())) == 0
                        || value.compareTo(BigDecimal.valueOf(sum.count() + 1)) == 0;
                odd = odd < 0 ? cell.getKey() : odd;
                wrong = wrong < 0 && !isNoSum ? cell.getKey() : wrong;
            }
        }
        return new TotalCheck(matches, digits, means, matches + means == 0 ? odd : wrong);
    }

    public Verdict verdict() {
        if (wrong >= 0) {
            return Verdict.DISAGREES;
        }
        return matches + means > 0 ? Verdict.AGREES : Verdict.UNCHECKED;
    }
}
