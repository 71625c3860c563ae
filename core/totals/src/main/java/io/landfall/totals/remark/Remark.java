package io.landfall.totals.remark;

import io.landfall.contract.message.Message;

/** What must stand beside a total. */
public record Remark(Kind kind, Message text) {

    /** Why a total may mislead. */
    public enum Kind {
        AMBER,
        WAITING,
        REJECTED,
        /** A file counts, but the target that was added up lacks it. */
        LACKING,
        OTHER_CONTRACT,
        OLD_LOOKUP,
        ABSENT,
        STALE,
        /** A sender's opening or closing balance is of another day than the others. */
        BALANCES,
        /** A figure is added over periods, and nothing shows that this is right. */
        ASSUMED,
        CORRECTED
    }
}
