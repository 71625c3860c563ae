package io.landfall.history.comparison;

import io.landfall.contract.internal.history.Version;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/** A version with one generation of its rows. While it is corrected or processed again, it is listed with both. */
final class Listed {
    static final Comparator<Version> LATEST_FIRST = (one, other) -> {
        int order = other.stored().sealedAt().compareTo(one.stored().sealedAt());
        order = order != 0 ? order : other.id().compareTo(one.id());
        return order != 0
                ? order
                : other.stored().file().key().compareTo(one.stored().file().key());
    };

    final Version version;

    Listed(Version version) {
        this.version = version;
    }

    boolean hasRowsOf(Version other) {
        return version.stored().file().equals(other.stored().file());
    }

    /** The version as it is now, if it is wanted with these rows. */
    Optional<Version> among(Function<String, Optional<Version>> wanted) {
        return wanted.apply(version.id()).filter(this::hasRowsOf);
    }
}
