package io.landfall.format.record;

import io.landfall.contract.message.Message;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/**
 * Receives the records of a {@link RecordReader}: for each readable record {@link #begin}, {@link #value} for each
 * field with a value, and {@link #end}; for each unreadable record {@link #malformed}.
 */
public interface RecordSink {
    /** Whether the reader must pause. */
    boolean isFull();

    /**
     * Starts a record.
     *
     * @param line its position for people, from 1: line, row of the sheet, or number of the record
     */
    void begin(long line);

    /**
     * Receives the value of a field as UTF-8 text in the column's declared format. Not called for missing values.
     *
     * @param field index in {@link RecordReader#fields()}
     */
    void value(int field, byte[] utf8, int offset, int length);

    /** Ends the record. The bytes are its raw text in UTF-8, which quarantine keeps if the record is rejected. */
    void end(byte[] raw, int offset, int length);

    /** Ends a record whose raw text is made only if it is needed. */
    default void end(Supplier<String> raw) {
        byte[] utf8 = raw.get().getBytes(StandardCharsets.UTF_8);
        end(utf8, 0, utf8.length);
    }

    /** Says that the text of a field stands for no value, so that its record is rejected. */
    default void fault(int field, Message reason) {
        // Only validation needs to know.
    }

    /**
     * Receives an unreadable record, which goes to quarantine.
     *
     * @param line as in {@link #begin}
     * @param rule name of the broken rule of the format, such as {@code json}
     * @param reason what is wrong and how to correct it, for people
     * @param raw its raw text in UTF-8
     */
    void malformed(long line, String rule, Message reason, byte[] raw, int offset, int length);
}
