package io.landfall.contract.internal.columns;

import io.landfall.contract.message.Message;

/**
 * A change that a contract needs to hold all values of a file, and that changes no stored value.
 *
 * @param subject the header of a new column, or else the name of a column
 * @param value a type as an edit names it, or a format; empty for a new column that has no type yet
 * @param note what people read about the file after the change
 */
public record Growth(Kind kind, String subject, String value, Message note) {
    /** What changes. */
    public enum Kind {
        NEW_COLUMN,
        TYPE,
        FORMAT,
        /** The title names a sender who is not listed. The subject is the name, the value its column. */
        SENDER,
        /** A fixed form has no lines yet. They are the lines of the value. */
        FORM_LINES,
        /** The order of day and month is no longer only assumed. It has neither subject nor value. */
        PROVEN_ORDER
    }
}
