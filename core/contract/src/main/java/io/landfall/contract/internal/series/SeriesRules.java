package io.landfall.contract.internal.series;

import java.util.Optional;

/**
 * How the files of a dataset relate ({@code landfall.series}).
 *
 * @param complete whether each file of an overlapping series has all rows of its sender for its span
 * @param keyScope within what a key is unique
 * @param date where a file says what it is "as of"
 * @param dateColumn the column that takes this date, if any
 * @param dateOrder of day and month in paths that can be read in both ways
 */
public record SeriesRules(
        Kind kind,
        boolean complete,
        KeyScope keyScope,
        DateSource date,
        Optional<String> dateColumn,
        Optional<NameOrder> dateOrder) {
    /** Its name in contracts. */
    public static final String PROPERTY = "landfall.series";

    /** The kinds of series. */
    public enum Kind {
        ADDITIONS,
        OVERLAPPING,
        CUMULATIVE,
        SNAPSHOTS;

        /** The scope of a key, unless one is declared. */
        public KeyScope defaultScope() {
            return this == SNAPSHOTS ? KeyScope.SNAPSHOT : KeyScope.DATASET;
        }
    }

    /** Within what a key is unique. */
    public enum KeyScope {
        DATASET,
        SENDER,
        YEAR,
        SNAPSHOT
    }

    /** Whether the day or the month comes first in a path. */
    public enum NameOrder {
        DMY,
        MDY
    }

    /** Where the date of a file stands. */
    public enum DateSource {
        ROWS,
        TITLE,
        SHEET,
        FILE,
        FOLDER,
        MODIFIED
    }
}
