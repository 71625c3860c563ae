package io.landfall.contract.internal.deletion;

import java.time.Instant;

/**
 * The mark of a deleted dataset. It is never removed, so that no other dataset gets the same id.
 *
 * @param title external text
 * @param folder in the inbox; external text
 * @param contract SHA-256 of its last contract
 * @param lastSet the last set of contracts that had it
 * @param until when the time to undo it ends
 * @param erased whether the janitor has begun to erase it
 */
public record Deletion(
        String title, String folder, String contract, int lastSet, Instant at, Instant until, boolean erased) {
    public boolean canBeUndone(Instant now) {
        return !erased && now.isBefore(until);
    }

    public Deletion asErased() {
        return new Deletion(title, folder, contract, lastSet, at, until, true);
    }
}
