package io.landfall.contract.internal.history;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;

/**
 * What is known of one path of a dataset's folder.
 *
 * @param file its newest generation that has a ledger entry
 * @param unit the id of the unit with that entry
 * @param version the id of the version that it held last; empty if it never held one
 * @param gone whether someone has taken it out of the folder
 */
public record Place(FileRef file, String unit, Outcome outcome, String version, boolean gone) {
    /** What came of the newest generation. */
    public enum Outcome {
        /** It is the version. */
        READ,
        /** It waits with the question in its entry, before it is compared with other files. */
        ASKS,
        FAILED,
        /** It corrected rows of other files. */
        CORRECTION,
        WITHDRAWN;

        /** Whether it failed, or asks how to read it. */
        public boolean isUnread() {
            return this == ASKS || this == FAILED;
        }

        public static Outcome of(LedgerEntry entry) {
            return switch (entry.status()) {
                case SEALED, DUPLICATE -> READ;
                case FAILED -> entry.question().isPresent() ? ASKS : FAILED;
                case CORRECTION -> CORRECTION;
                case WITHDRAWN -> entry.replacedBy().isPresent() ? READ : WITHDRAWN;
            };
        }
    }
}
