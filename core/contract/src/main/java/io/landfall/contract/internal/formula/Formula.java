package io.landfall.contract.internal.formula;

/** A computed column, with its formula as it was typed. */
public record Formula(String column, String text) {
    /** The custom property of the column. */
    public static final String PROPERTY = "landfall.formula";
}
