package io.landfall.rows.stored;

import io.landfall.contract.internal.history.Span;
import java.util.Optional;

/** The smallest and the largest of some numbers. */
public record Bounds(long first, long last) {
    public static final Bounds NONE = new Bounds(Long.MAX_VALUE, Long.MIN_VALUE);
    public static final Bounds ALL = new Bounds(Long.MIN_VALUE, Long.MAX_VALUE);

    public static Bounds of(Span span) {
        return new Bounds(Micros.of(span.first()), Micros.of(span.last()));
    }

    public Bounds plus(Bounds other) {
        return new Bounds(Math.min(first, other.first), Math.max(last, other.last));
    }

    public boolean overlaps(Bounds other) {
        return Math.max(first, other.first) <= Math.min(last, other.last);
    }

    /** Of local times. */
    public Optional<Span> span() {
        return first > last || last == Micros.NONE
                ? Optional.empty()
                : Optional.of(new Span(Micros.time(first), Micros.time(last)));
    }
}
