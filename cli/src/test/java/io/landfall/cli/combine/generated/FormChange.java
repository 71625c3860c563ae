package io.landfall.cli.combine.generated;

/** What a sender does to one form of the last month. */
enum FormChange {
    NONE,
    /** A further part, which the total's formula includes. The following codes may be numbered anew. */
    INSERT,
    RENAME,
    MOVE,
    DELETE,
    /** The sender has another spelling in its only form of the month. */
    RESPELL,
    /** A corrected form follows the first one, under another spelling. */
    RESEND,
    /** The amounts of one section are in thousands, as its header says. */
    THOUSANDS,
    /** A wrong figure replaces the formula of a total. */
    TYPE_OVER_SUM,
    TYPE_OVER_RATIO
}
