package io.landfall.engine.question;

/** Which answer is recommended for lines or sheets that may be no data. */
public enum Advice {
    LEAVE_OUT,
    KEEP,
    NONE
}
