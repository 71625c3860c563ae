package io.landfall.contract.ledger;

import io.landfall.contract.layout.FileRef;

/**
 * The file that took the place of another.
 *
 * @param unit id of the unit whose ledger file made the change
 * @param sha256 of its content
 */
public record Successor(FileRef file, String unit, String sha256) {
    public static Successor of(LedgerEntry entry) {
        return new Successor(entry.file(), entry.unit(), entry.sha256());
    }
}
