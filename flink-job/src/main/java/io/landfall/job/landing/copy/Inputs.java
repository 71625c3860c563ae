package io.landfall.job.landing.copy;

import io.landfall.job.landing.Claim;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.rows.hdfs.LinkedFile;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Where data comes from. An input can be opened again and gives the same bytes as long as it is unchanged: a file of the
 * inbox, an answer of an API, a range of offsets of a topic.
 */
public interface Inputs {
    /**
     * A version of an input.
     *
     * @param name its name in the dataset
     * @param bytes length
     * @param modified time of last change
     */
    record Input(String dataset, String name, long bytes, Instant modified) {}

    /** Opens an input at its first byte. */
    InputStream open(Input input) throws IOException, InaccessibleException;

    /** The version with the time that this host shows now, to be compared after reading. Another host may have found it. */
    default Input onThisHost(Input input) throws IOException, InaccessibleException {
        return input;
    }

    /** Its file, if that stays where it is and may be read again in place of a copy. */
    default Optional<LinkedFile> link(Input input) throws IOException, InaccessibleException {
        return Optional.empty();
    }

    /** Whether it is still this version. */
    boolean isUnchanged(Input input) throws IOException, InaccessibleException;

    /**
     * Does a piece of work with an input, again and again while the source as a whole doesn't answer.
     *
     * @throws InaccessibleException if the input is gone or can't be read, while the source answers
     * @throws IOException if something other than the source fails
     */
    <T> T patiently(Input input, Callable<T> work) throws IOException, InaccessibleException;

    /** Removes inputs that were kept only until their unit has its own copies. */
    default void remove(Claim claim) throws IOException {}
}
