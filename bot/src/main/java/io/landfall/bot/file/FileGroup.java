package io.landfall.bot.file;

import java.util.Locale;

/** Which files a list shows. */
public enum FileGroup {
    /** All. */
    ALL("stage <> 'WENT_ON'"),
    /** Those that someone should look at: they wait, have failed, look unusual, or have rejected rows. */
    ATTENTION(
            "dismissed_in is distinct from stage and "
                    + "(stage in ('WAITING', 'ASKING', 'FAILED') or (stage = 'SEALED' and (unusual or rows_quarantined > 0 or rows_stored = 0)))"),
    /** Those that are being processed. */
    WORKING("stage in ('ARRIVED', 'LANDED', 'VALIDATED', 'PREPROCESSED')"),
    /** Those of which rows are stored. */
    STORED("stage = 'SEALED' and rows_stored > 0");

    private final String condition;

    FileGroup(String condition) {
        this.condition = condition;
    }

    /** The column of {@code landed_file} and {@code file_count} that stands for this list. */
    String column() {
        return "in_" + name().toLowerCase(Locale.ROOT);
    }

    /** Sets the column of a row of {@code landed_file} by the rest of the row. */
    String assignment() {
        return column() + " = newest and " + condition;
    }
}
