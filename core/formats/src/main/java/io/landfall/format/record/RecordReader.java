package io.landfall.format.record;

import io.landfall.format.source.UnreadableFileException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;

/**
 * Reads the records of a file in order, for all formats except CSV. Reading the same file again returns the same
 * records.
 */
public interface RecordReader extends Closeable {
    /** The names of the fields in {@link RecordSink#value}, in order: the sources of the contract's columns. */
    List<String> fields();

    /**
     * Names in the file that the contract doesn't declare, in the file's order: at most 100, or 10,000 if it declares no
     * column. Complete only after all records were read.
     */
    List<String> unexpected();

    /**
     * Names from {@link #fields()} that the schema or header of the file lacks. Always empty for JSON, which has no
     * schema.
     */
    List<String> missing();

    /**
     * Passes records to the sink until it is full or the file ends.
     *
     * @return whether there may be more
     * @throws UnreadableFileException if the rest of the file can't be read as what the contract says
     * @throws IOException if the file system fails
     */
    boolean read(RecordSink sink) throws IOException;
}
