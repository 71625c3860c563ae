package io.landfall.rows.manifest;

import java.time.Instant;
import java.util.Optional;

/**
 * One correction of a cell, for the history of its row. Valid values are plain numbers, ISO dates or texts.
 *
 * @param undoes whether the cell got the text of the file again
 * @param origin the row of the version before, if the correction was carried over from there
 */
public record CellEdit(
        long row, String column, String from, String to, boolean undoes, Author author, Optional<Origin> origin) {

    /**
     * Who corrected a cell.
     *
     * @param by empty if that was not recorded
     * @param reason may be empty if the row was rejected
     */
    public record Author(String by, Optional<Instant> at, String reason) {
        public static final Author UNKNOWN = new Author("", Optional.empty(), "");
    }

    /** A row of another version, with the name of its file. */
    public record Origin(String version, long row, String file) {}

    /** The same correction in another row. */
    public CellEdit movedTo(long number, Optional<Origin> source) {
        return new CellEdit(number, column, from, to, undoes, author, source);
    }
}
