package io.landfall.format.csv;

/** Receives the fields that a {@link CsvParser} finds, as places in its own bytes. */
public interface FieldSink {
    byte[] data();

    /** Whether the parser must pause. */
    boolean isFull();

    /**
     * A field without its quotes; it is escaped if it holds doubled quotes or escape characters. Until a record ends, the parser may
     * start it again with its first field.
     */
    void field(int column, int start, int length, boolean escaped);

    /** Ends a record that starts in this line, from 1. */
    void endRow(int recordStart, int recordLength, int fields, long line);

    /** Ends a record with text behind a closing quote. */
    void endMisquoted(int recordStart, int recordLength, int fields, long line);
}
