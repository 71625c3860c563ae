package io.landfall.totals.changes;

import io.landfall.contract.ledger.LedgerEntry;

/** How many cells of a version people have corrected by hand, according to the notes of its entry. */
public final class CorrectedCells {
    private CorrectedCells() {}

    /** A row that was corrected by release 1.1 or in a table counts as one cell. */
    public static long in(LedgerEntry entry) {
        return Math.max(count(entry, "correction.note.edited", "rows"), count(entry, "cell.count", "cells"));
    }

    private static long count(LedgerEntry entry, String code, String name) {
        return entry.codedNotes().stream()
                .filter(note -> note.code().equals(code))
                .mapToLong(note -> note.values().get(name) instanceof Long count ? count : 0)
                .max()
                .orElse(0);
    }
}
