package io.landfall.contract.internal.formula;

import java.util.Optional;

/**
 * A formula that must not be false in any row.
 *
 * @param rejects whether a row that breaks it is rejected, or stored with a warning
 */
public record Rule(String formula, Optional<String> name, boolean rejects) {
    /** The custom property of the dataset. */
    public static final String PROPERTY = "landfall.rules";

    /** What messages call it. */
    public String title() {
        return name.orElse(formula);
    }
}
