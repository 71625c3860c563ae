package io.landfall.reading.line;

/** What a line of a body is in one reading. */
enum Role {
    ROW,
    /** A total, a subtotal, or another figure that is derived from rows. */
    SUM,
    /** The name of a group, without figures. */
    HEADING,
    /** A remark, a footnote or a signature. */
    NOTE
}
