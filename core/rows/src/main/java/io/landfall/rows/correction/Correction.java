package io.landfall.rows.correction;

import io.landfall.contract.message.Message;
import io.landfall.rows.manifest.Corrections;
import java.io.IOException;
import java.util.Optional;

/** One action of a person on the rows of a file. */
public interface Correction {
    /** What comes of it, in addition to the file's earlier corrections. Call it once. */
    Result applyTo(RejectedRecords rejects) throws IOException;

    /**
     * What was done, or why nothing was.
     *
     * @param corrections all corrections of the file; empty if the action is refused
     */
    record Result(Optional<Corrections> corrections, Message message) {
        public static Result done(Corrections corrections, Message message) {
            return new Result(Optional.of(corrections), message);
        }

        public static Result refused(Message message) {
            return new Result(Optional.empty(), message);
        }
    }
}
