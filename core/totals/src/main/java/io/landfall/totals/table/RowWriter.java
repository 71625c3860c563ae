package io.landfall.totals.table;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Takes the rows of a table, in their order. */
public interface RowWriter {
    /** Infinity comes as a year beyond this one. */
    int MAX_FINITE_YEAR = 290_000;

    /** A value is a text, a number, a Boolean, a local date or time, or an OffsetDateTime; null if it is missing. */
    void add(@Nullable Object[] row) throws IOException;

    /** The ending of a file's name, which says how it is written. */
    static String kind(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }
}
