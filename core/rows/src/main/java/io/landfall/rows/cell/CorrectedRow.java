package io.landfall.rows.cell;

import io.landfall.contract.ledger.RowPlace;
import io.landfall.rows.manifest.Corrections;

/**
 * A corrected row of one version, and how another version relates to it.
 *
 * @param isKept whether the other one has the corrected values
 * @param carried what corrects the same record in the other one; no rows if that record is not certain
 * @param imposed the same if a person insists: also where the other one has a third value
 */
public record CorrectedRow(
        long number, RowPlace place, boolean hasReason, boolean isKept, Corrections carried, Corrections imposed) {
    public boolean canBeCarried() {
        return !carried.rows().isEmpty();
    }
}
