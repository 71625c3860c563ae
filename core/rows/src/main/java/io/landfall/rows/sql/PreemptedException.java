package io.landfall.rows.sql;

import java.io.IOException;

/** The SQL of a file was ended to free its {@linkplain SqlSlots slot}. It has stored nothing, and can be repeated. */
public final class PreemptedException extends IOException {
    private static final long serialVersionUID = 1;

    PreemptedException() {
        super("the SQL of another dataset goes first");
    }
}
