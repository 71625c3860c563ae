package io.landfall.samples;

import java.util.List;
import java.util.Optional;

/**
 * A generated row, and what must come of it.
 *
 * @param number from 1, the header not counted
 * @param line in which it starts, from 1
 * @param raw its text without the line end
 * @param values what must be stored of a good row, in the order of the file's columns; {@link #MISSING} where there is no
 *     value
 * @param reject what must be reported of a bad row
 */
public record SampleRow(long number, long line, String raw, List<String> values, Optional<SampleError.Reject> reject) {
    /** Stands for a missing value; no value is equal to it. */
    public static final String MISSING = "∅";
}
