package io.landfall.contract.dataset;

import io.landfall.contract.text.SimilarName;
import java.util.Collection;
import java.util.Optional;

/** Suggests the known name that is most similar to an unknown one. */
public final class NearestName {

    private NearestName() {}

    /** The most similar known name, if less than a third of the letters differ. */
    public static Optional<String> of(String name, Collection<String> known) {
        return SimilarName.of(name, known);
    }

    /** {@code ; did you mean …?}, or nothing. */
    public static String hint(String name, Collection<String> known) {
        return of(name, known).map(nearest -> "; did you mean " + nearest + "?").orElse("");
    }
}
