package io.landfall.job.ledger;

import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.stored.RowSummary;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The files of a unit, each judged for itself and not yet compared with others.
 *
 * @param summaries of the stored rows, by file id; they only save reading
 */
public record ClosedUnit(UnitRef unit, List<LedgerEntry> entries, Map<String, RowSummary> summaries, Instant at) {
    public ClosedUnit {
        entries = List.copyOf(entries);
        summaries = Map.copyOf(summaries);
    }
}
