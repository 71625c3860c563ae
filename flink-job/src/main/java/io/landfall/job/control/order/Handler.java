package io.landfall.job.control.order;

import java.io.IOException;
import java.util.Map;

/** Carries out the commands of one verb. Carried out again, a command does nothing new. */
public interface Handler {
    /**
     * Does it.
     *
     * @throws RefusedException if it can't be done
     * @throws IOException if HDFS fails; it is done again later then
     */
    Answer carryOut(Order order) throws IOException, RefusedException;

    /** Whether it may take minutes, so that short ones must not wait behind it. */
    default boolean isLong() {
        return false;
    }

    /** The same for a verb of which only some commands take long. */
    default boolean isLong(Map<String, String> arguments) {
        return isLong();
    }

    /** Whether it claims or closes files, which has to be given again when it was answered before. */
    default boolean changesFiles() {
        return false;
    }

    /** The same for a verb of which only some commands do. */
    default boolean changesFiles(Map<String, String> arguments) {
        return changesFiles();
    }
}
