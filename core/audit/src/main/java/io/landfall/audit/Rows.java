package io.landfall.audit;

import java.io.IOException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Consecutive stored and rejected rows of a table, one for each line. Their values stand under the fields that they were read from. */
public interface Rows {

    /** Passes on all rows of a table, in order. A batch is valid until the consumer returns. */
    interface Source {
        void read(Consumer<Rows> batches) throws IOException;
    }

    int size();

    /** The line in which a row begins, from 1. */
    long line(int row);

    boolean isRejected(int row);

    /**
     * The stored numbers of a field by row, in the unit of the file, or its dates as days since 1970. NaN stands for a missing value and
     * for a rejected row. The array may be longer, and is read-only.
     */
    double[] numbers(int field);

    /** Whether a stored row has no value in a field. */
    boolean isMissing(int row, int field);

    /** The stored text of a field. Empty if it is missing, or of another type. */
    String text(int row, int field);

    /** What the file has in a field of a rejected row. Empty if that is not known. */
    default String rejectedCell(int row, int field) {
        return "";
    }

    /** The stored rows that have just this text in a field. */
    default IntStream rowsWith(int field, String text) {
        return IntStream.range(0, size()).filter(row -> text(row, field).equals(text));
    }

    /** The characters of a row in a delimited text, with the line ends inside it. Empty in other formats. */
    String record(int row);
}
