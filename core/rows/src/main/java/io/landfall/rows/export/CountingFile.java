package io.landfall.rows.export;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.stored.RowSummary;
import java.util.Optional;

/**
 * A version whose rows count.
 *
 * @param entry names its parts
 * @param ended its rows that don't count
 */
public record CountingFile(
        Version version, LedgerEntry entry, RowSet ended, RowLines lines, Optional<RowSummary> summary) {}
