package io.landfall.contract.internal.total;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * The arithmetic of means over periods, such as the average headcount of a quarter.
 *
 * <p>A ratio of a sum and such a mean is that of one period: the wages of a quarter, divided by its headcount, give the monthly wage.
 * So it takes the sum of the periods (person-months) in place of the mean.
 */
public final class PeriodMeans {
    private static final int MIN_DIGITS = 2;

    private PeriodMeans() {}

    /** It has two decimals if it needs them, and more only if the sum has more. */
    public static BigDecimal of(BigDecimal sum, long periods) {
        if (periods <= 1) {
            return sum;
        }
        int digits = Math.max(MIN_DIGITS, sum.stripTrailingZeros().scale());
        BigDecimal mean = sum.divide(BigDecimal.valueOf(periods), digits, RoundingMode.HALF_UP)
                .stripTrailingZeros();
        return mean.setScale(Math.max(mean.scale(), Math.max(0, Math.min(sum.scale(), digits))));
    }

    /** Whether a ratio of figures with these rules takes the sums of its means. */
    public static boolean takesSums(Collection<Measure.Summary> inputs) {
        return inputs.contains(Measure.Summary.SUM) && inputs.contains(Measure.Summary.AVERAGED);
    }

    /** The same for a cell of a form; false unless a formula gives its total. */
    public static boolean takesSums(FormFormulas formulas, String line, String column) {
        if (!formulas.rules().hasMeansOverPeriods() || !formulas.calculates(line, column)) {
            return false;
        }
        Set<Measure.Summary> inputs = EnumSet.noneOf(Measure.Summary.class);
        formulas.total(line, column, (itsLine, itsColumn) -> {
            inputs.add(formulas.rules().overTime(formulas.rules().measure(itsColumn), itsLine));
            return Optional.of(BigDecimal.ONE);
        });
        return takesSums(inputs);
    }
}
