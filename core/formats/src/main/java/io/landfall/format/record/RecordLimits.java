package io.landfall.format.record;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;

/** Size limits of records. Larger records go to quarantine; if the format can't skip them, the file fails. */
public final class RecordLimits {
    /** Maximum length of a value in bytes, or in characters where bytes can't be counted. */
    public static final int VALUE = 16 << 20;

    /** Maximum length of a record in bytes. */
    public static final int RECORD = 64 << 20;

    /** How much of a record that is too long is kept in quarantine. */
    public static final int EXCERPT = 4 << 10;

    /** Maximum nesting depth of objects and arrays. */
    public static final int DEPTH = 200;

    /** Name of the rule that a record breaks if it is too large. */
    public static final String TOO_LONG = "too-long";

    private RecordLimits() {}

    public static Message valueTooLong(String field) {
        return Message.of("row.long-value")
                .with("column", UntrustedText.line(field, 100))
                .with("megabytes", VALUE >> 20);
    }

    public static Message recordTooLong() {
        return Message.of("row.long-record").with("megabytes", RECORD >> 20);
    }
}
