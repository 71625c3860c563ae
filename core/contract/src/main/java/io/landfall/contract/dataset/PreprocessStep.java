package io.landfall.contract.dataset;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.math.BigDecimal;

/** A step between validation and storage ({@code customProperties: landfall.preprocess}). */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "step")
@JsonSubTypes({
    @JsonSubTypes.Type(value = PreprocessStep.SkipRows.class, name = "skipRows"),
    @JsonSubTypes.Type(value = PreprocessStep.Scale.class, name = "scale")
})
public sealed interface PreprocessStep {

    /** Name of the column that the step reads. */
    String column();

    /**
     * Skips rows whose column equals a text. They count as skipped, not as stored.
     *
     * @param column a string column
     * @param equalTo the text
     */
    record SkipRows(String column, String equalTo) implements PreprocessStep {}

    /**
     * Replaces a value with {@code value * factor + offset}, to convert units.
     *
     * @param column a number column (double)
     * @param factor multiplier
     * @param offset summand, 0 by default
     */
    record Scale(String column, BigDecimal factor, BigDecimal offset) implements PreprocessStep {}
}
