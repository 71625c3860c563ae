package io.landfall.contract.internal.total;

import io.landfall.contract.internal.history.Span;
import java.time.LocalDate;
import java.util.Optional;

/** The period of a total, both ends inclusive. */
public record Days(LocalDate first, LocalDate last) {

    public static final Days ALL = new Days(LocalDate.MIN, LocalDate.MAX);

    /** An empty end is open. */
    public static Days of(Optional<LocalDate> first, Optional<LocalDate> last) {
        return new Days(first.orElse(LocalDate.MIN), last.orElse(LocalDate.MAX));
    }

    public boolean contains(LocalDate day) {
        return !day.isBefore(first) && !day.isAfter(last);
    }

    /** Whether a run with this date is within these days. One without a date is in no period, but among all days. */
    public boolean hasRun(Optional<LocalDate> date) {
        return equals(ALL) || date.filter(this::contains).isPresent();
    }

    /** Whether rows may be within these days; those without a known span may. */
    public boolean mayHave(Optional<Span> rows) {
        return rows.map(span -> !span.first().toLocalDate().isAfter(last)
                        && !span.last().toLocalDate().isBefore(first))
                .orElse(true);
    }
}
