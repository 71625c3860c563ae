package io.landfall.contract.internal.history;

/** The state of a file or a version, as people see it. Older versions of a file that waits or failed may still count. */
public enum FileStatus {
    COUNTS,
    /** Its rows count, and a person should answer its doubt or confirm it. */
    AMBER,
    /** It needs an answer. */
    WAITS,
    FAILED,
    /** Its content is known under another name. */
    COPY,
    /** Its content was withdrawn under another name. A person should restore it, or withdraw this file too. */
    COPY_OF_WITHDRAWN,
    /** It has another name now. */
    RENAMED,
    /** Other versions count in its place. */
    REPLACED,
    LEFT_OUT,
    WITHDRAWN,
    EXPIRED,
    CORRECTION
}
