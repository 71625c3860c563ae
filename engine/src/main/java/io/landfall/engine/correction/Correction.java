package io.landfall.engine.correction;

import io.landfall.contract.message.Message;
import io.landfall.engine.manifest.Corrections;
import java.io.IOException;
import java.util.Optional;

/** One action of a person on the rejected rows of a file. It sees each of them once, and then gives its result. */
public interface Correction {
    /** Looks at the next rejected row. */
    void see(Reject reject);

    /** What comes of it, in addition to earlier corrections. */
    Result result(Corrections earlier);

    /** Shows it all rejected rows of a file. */
    default Result applyTo(RejectedRecords rejects) throws IOException {
        rejects.each(this::see);
        return result(rejects.corrections());
    }

    /**
     * What was done, or why nothing was.
     *
     * @param corrections all corrections of the file; empty if the action is refused
     */
    record Result(Optional<Corrections> corrections, Message message) {
        static Result done(Corrections corrections, Message message) {
            return new Result(Optional.of(corrections), message);
        }

        static Result refused(Message message) {
            return new Result(Optional.empty(), message);
        }
    }
}
