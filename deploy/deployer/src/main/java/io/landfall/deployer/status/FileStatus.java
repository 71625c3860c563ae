package io.landfall.deployer.status;

import io.landfall.contract.ledger.RowCounts;
import java.util.Optional;

/**
 * What became of the newest generation of a file.
 *
 * @param dataset its dataset; {@link io.landfall.contract.layout.Layout#NO_DATASET} if no contract claims it
 * @param generation which content under its name
 * @param name what its sender called it
 * @param stage {@code waiting} while it stands in the inbox and is not taken yet or while it needs an answer, {@code arrived} while it is copied, {@code landed} while its rows are worked on, then {@code sealed},
 *     {@code failed}, or {@code duplicate} if its content was stored before
 * @param rows all rows, once it is sealed
 * @param message what it waits for, why it failed, why nothing of it was stored, or which file holds the same content
 * @param current what the history of its dataset says; empty while it is on its way
 */
public record FileStatus(
        String dataset,
        String fileId,
        int generation,
        String name,
        String stage,
        Optional<RowCounts> rows,
        Optional<String> message,
        Optional<Current> current) {

    /** Of a file that its dataset's history does not have yet. */
    public FileStatus(
            String dataset,
            String fileId,
            int generation,
            String name,
            String stage,
            Optional<RowCounts> rows,
            Optional<String> message) {
        this(dataset, fileId, generation, name, stage, rows, message, Optional.empty());
    }

    /**
     * A file in the state of its dataset.
     *
     * @param rows how many rows of all its versions count
     * @param gone whether someone has taken it out of the folder
     */
    public record Current(io.landfall.contract.internal.history.FileStatus state, long rows, boolean gone) {}
}
