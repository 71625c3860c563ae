package io.landfall.contract.internal.formula;

/** A figure of the contract. Other figures and templates call it {@code [name]}. */
public record NamedFigure(String name, String formula) {
    public static final String PROPERTY = "landfall.figures";
}
