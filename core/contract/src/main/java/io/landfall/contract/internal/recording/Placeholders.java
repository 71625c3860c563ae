package io.landfall.contract.internal.recording;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PreprocessStep;
import java.math.BigDecimal;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored values that formulas, limits, figures and charts take for no reading.
 *
 * @param written as loggers write them
 * @param steps those of the contract, which scale them like any reading
 */
public record Placeholders(List<Double> written, List<PreprocessStep> steps) {
    /** Of a table, in which -9999 is an amount. */
    public static final Placeholders NONE = new Placeholders(List.of(), List.of());

    /** Those of a recording or a table. */
    public static Placeholders of(DatasetContract contract) {
        return Recording.of(contract).isPresent()
                ? new Placeholders(Recording.PLACEHOLDERS, contract.preprocess())
                : NONE;
    }

    /**
     * An SQL term for whether a column has one.
     *
     * @param value a term for the column as a double
     * @param doubleType what the database calls that type
     */
    public String sql(String column, String value, String doubleType) {
        if (written.isEmpty()) {
            return "false";
        }
        return written.stream()
                .flatMap(number -> Stream.of(number, scaled(column, number)))
                .distinct()
                .map(number -> "CAST('" + number + "' AS " + doubleType + ")")
                .collect(Collectors.joining(", ", "(" + value + " IN (", "))"));
    }

    /** An SQL term for the numbers of a column, in their own type, that is empty for a placeholder. */
    public String without(String column, String value, String doubleType) {
        String isOne = sql(column, "CAST(" + value + " AS " + doubleType + ")", doubleType);
        return written.isEmpty() ? value : "(CASE WHEN NOT " + isOne + " THEN " + value + " END)";
    }

    /** Each step is exact and rounds once, as it does for stored values. */
    private double scaled(String column, double number) {
        double value = number;
        for (PreprocessStep step : steps) {
            if (step instanceof PreprocessStep.Scale scale && step.column().equals(column) && Double.isFinite(value)) {
                value = BigDecimal.valueOf(value)
                        .multiply(scale.factor())
                        .add(scale.offset())
                        .doubleValue();
            }
        }
        return value;
    }
}
