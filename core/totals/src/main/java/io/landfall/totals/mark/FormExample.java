package io.landfall.totals.mark;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a form is tried with, and what the list of marks has its values from: the newest run, or the newest month of a table.
 *
 * @param run empty for a table
 * @param days all of them for a run, and for a table without dates
 */
public record FormExample(Optional<Version> run, Days days) {

    /** Chooses among the versions that count. */
    public static FormExample of(DatasetContract contract, List<Version> counting) {
        if (Recording.of(contract).isPresent()) {
            return new FormExample(
                    counting.stream()
                            .max(Comparator.comparing(Version::modified).thenComparing(Version::name)),
                    Days.ALL);
        }
        TotalRules rules = TotalRules.of(contract);
        Days newest = counting.stream()
                .flatMap(version -> rules.isSnapshots()
                        ? Stream.of(rules.day(version))
                        : version.facts().span().map(span -> span.last().toLocalDate()).stream())
                .max(Comparator.naturalOrder())
                .map(day -> CalendarPeriod.on(CalendarPeriod.Length.MONTH, day))
                .map(month -> new Days(month.first(), month.last()))
                .orElse(Days.ALL);
        return new FormExample(Optional.empty(), newest);
    }

    /** Its days, unless it has all. */
    public Optional<Days> period() {
        return Optional.of(days).filter(any -> !days.equals(Days.ALL));
    }
}
