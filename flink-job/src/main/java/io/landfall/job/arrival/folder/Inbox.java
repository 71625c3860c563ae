package io.landfall.job.arrival.folder;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;

/** The watched folder. Paths are relative to it, with {@code /} as separator; the empty path is the inbox itself. */
public interface Inbox {

    /**
     * State of the inbox's root folder.
     *
     * @param sentinel whether its sentinel file exists
     * @param empty whether the folder is empty
     */
    record Root(boolean sentinel, boolean empty) {}

    /**
     * Reads the state of the root folder.
     *
     * @throws IOException if it is missing or does not respond
     */
    Root root() throws IOException;

    /**
     * Passes every regular file and folder in a folder to the visitor, in any order. Links, hidden and temporary files
     * are skipped.
     *
     * @throws IOException if the folder can't be listed completely
     */
    void list(String folder, Visitor visitor) throws IOException;

    /**
     * Opens a file for reading. Links are not followed.
     *
     * @throws IOException if it can't be opened
     */
    SeekableByteChannel open(String path) throws IOException;

    /** A file with the attributes that the folder listing gives. */
    record Entry(String name, long bytes, long modifiedSeconds, int modifiedNanos) {}

    /** Receives the entries of a folder. */
    interface Visitor {
        /** Whether the attributes of an entry are worth a call. */
        default boolean wants(String name) {
            return true;
        }

        void file(Entry file);

        void folder(String name);

        /** An entry whose attributes can't be read. */
        void unclear(String name, IOException why);

        /** A link or a device, which is never read. */
        default void other(String name) {}

        /** A hidden or temporary entry. */
        default void ignored(String name) {}
    }
}
