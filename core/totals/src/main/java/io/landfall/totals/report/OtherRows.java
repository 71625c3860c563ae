package io.landfall.totals.report;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.total.Days;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the figures of a report have read of another dataset.
 *
 * @param change the number of its last change
 * @param contract the SHA-256 of its contract
 * @param first with {@code last}, the days whose rows may be in the figures
 * @param versions see {@link #counted}
 */
public record OtherRows(
        String dataset,
        String title,
        long change,
        String contract,
        LocalDate first,
        LocalDate last,
        Map<String, String> versions) {
    /** The generation and the number of counting rows of each version that may have some days, by its id. */
    public static Map<String, String> counted(DatasetState state, Days days) {
        return state.counting().stream()
                .filter(version -> days.mayHave(version.facts().span()))
                .collect(Collectors.toMap(
                        Version::id, version -> version.stored().file().key() + " " + state.rows(version)));
    }

    /** Whether other rows count in a later state. Rows that expire leave the state, and make no difference. */
    public boolean differFrom(DatasetState state) {
        Map<String, String> kept = new HashMap<>(versions);
        kept.keySet().removeIf(id -> state.version(id).isEmpty());
        return state.number() > change && !kept.equals(counted(state, new Days(first, last)));
    }
}
