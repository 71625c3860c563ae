package io.landfall.contract.internal.formula;

import java.util.List;
import java.util.Optional;

/** A figure of the contract. Other figures, limits and templates call it {@code [name]}. */
public record NamedFigure(String name, String formula) {
    public static final String PROPERTY = "landfall.figures";

    /** The one that a name means, in any case of its letters. */
    public static Optional<NamedFigure> called(String written, List<NamedFigure> figures) {
        return figures.stream()
                .filter(figure -> figure.name.equalsIgnoreCase(written.strip()))
                .findFirst();
    }
}
