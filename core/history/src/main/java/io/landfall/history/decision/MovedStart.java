package io.landfall.history.decision;

import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * Recognises a growing export whose publisher has dropped its first day. A window drops days too, but it moves on with each export.
 * So the proof is that several exports begin on the old day, and several on the new one.
 */
public final class MovedStart {
    /** Of a shorter export, one day is no small part. */
    private static final int MIN_DAYS = 20;

    private MovedStart() {}

    /** Whether the later of two versions is a whole version of the earlier, although it begins a day after it. */
    public static boolean isBetween(Version earlier, Version later, Supplier<Collection<Version>> all) {
        return earlier.spans(later, MovedStart::lacksOneDay).orElse(false)
                && hasFixedStart(earlier, all.get())
                && hasFixedStart(later, all.get());
    }

    private static boolean lacksOneDay(Span old, Span span) {
        return start(old).plusDays(1).equals(start(span))
                && ChronoUnit.DAYS.between(old.first(), old.last()) >= MIN_DAYS
                && !span.last().isBefore(old.last());
    }

    private static boolean hasFixedStart(Version version, Collection<Version> all) {
        return all.stream()
                .filter(other -> other.sender().equals(version.sender()))
                .anyMatch(other -> version.spans(
                                other,
                                (own, theirs) -> start(own).equals(start(theirs))
                                        && !own.last()
                                                .toLocalDate()
                                                .equals(theirs.last().toLocalDate()))
                        .orElse(false));
    }

    private static LocalDate start(Span span) {
        return span.first().toLocalDate();
    }
}
