package io.landfall.contract.internal.history;

import java.time.LocalDateTime;
import java.time.LocalTime;

/** The first and the last time of some rows, both inclusive, in the zone of the contract. A date is the start of its day. */
public record Span(LocalDateTime first, LocalDateTime last) {
    public Span plus(Span other) {
        return new Span(
                first.isBefore(other.first) ? first : other.first, last.isAfter(other.last) ? last : other.last);
    }

    public boolean overlaps(Span other) {
        return !first.isAfter(other.last) && !other.first.isAfter(last);
    }

    public boolean covers(Span other) {
        return !first.isAfter(other.first) && !last.isBefore(other.last);
    }

    /** From the start of its first day to the end of its last. */
    public Span wholeDays() {
        return new Span(first.toLocalDate().atStartOfDay(), last.toLocalDate().atTime(LocalTime.MAX));
    }
}
