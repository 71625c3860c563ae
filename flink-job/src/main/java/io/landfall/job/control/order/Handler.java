package io.landfall.job.control.order;

import io.landfall.contract.internal.refusal.RefusedException;
import java.io.IOException;

/** Carries out the commands of one verb. Carried out again, a command does nothing new. */
public interface Handler {
    /**
     * Does it.
     *
     * @throws RefusedException if it can't be done
     * @throws IOException if HDFS fails; it is done again later then
     */
    Answer carryOut(Order order) throws IOException, RefusedException;
}
