package io.landfall.contract.internal.sheet;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.RowPlace;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One row of a version with its history. Valid values are plain numbers, ISO dates or texts. All texts are external input.
 *
 * @param file the generation that has the row
 * @param problem why it is rejected or was left out
 * @param history the earliest first
 */
public record RowView(
        FileRef file, long number, RowPlace place, State state, Message problem, List<Cell> cells, List<Edit> history) {

    /** Whether a row counts. */
    public enum State {
        COUNTS,
        REJECTED,
        LEFT_OUT,
        /** Its version does not count, or a row of another one counts instead. */
        ENDED,
        /** A correction of its file waits for an answer. */
        HELD
    }

    /**
     * A cell as it is read.
     *
     * @param isText whether its value is shown as it is in all languages
     * @param original its value in the file
     */
    public record Cell(
            String column, String title, boolean isText, String value, String original, boolean isCorrected) {}

    /**
     * A cell got another value.
     *
     * @param file the file that brought the value, or the earlier one in which it was corrected; otherwise empty
     */
    public record Edit(
            Kind kind,
            String column,
            String from,
            String to,
            String by,
            Optional<Instant> at,
            String reason,
            String file) {}

    /** What gave a cell another value. */
    public enum Kind {
        CORRECTED,
        UNDONE,
        REPLACED,
        VERSION
    }

    public boolean canBeCorrected() {
        return state == State.COUNTS || state == State.REJECTED;
    }

    public Optional<Cell> cell(String column) {
        return cells.stream().filter(cell -> cell.column().equals(column)).findFirst();
    }
}
