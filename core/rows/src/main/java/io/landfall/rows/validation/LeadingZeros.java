package io.landfall.rows.validation;

import io.landfall.reading.layout.Findings;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.SliceBatch;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;

/** Finds values such as {@code 007} in columns of numbers, where they may be codes. */
final class LeadingZeros {
    /** A column with a fraction among so many first rows of a batch holds amounts, and costs no more. */
    private static final int FIRST_ROWS = 16;

    private static final int MAX_DIGITS = 30;

    private LeadingZeros() {}

    /** By the indexes of the columns of whole numbers; another batch may have the leading zeros. */
    static Map<Integer, Findings.Zeros> in(SliceBatch batch, TypedBatch typed) {
        Map<Integer, Findings.Zeros> found = new HashMap<>();
        boolean[] present = batch.context().present();
        for (int column = 0; column < present.length; column++) {
            if (present[column]
                    && batch.context().contract().columns().get(column).type().isNumber()
                    && !hasFractions(batch, typed, column)) {
                found.put(column, of(batch, typed, column));
            }
        }
        return found;
    }

    private static boolean hasFractions(SliceBatch batch, TypedBatch typed, int column) {
        byte[] data = batch.data();
        for (int n = 0; n < Math.min(FIRST_ROWS, typed.selected()); n++) {
            int start = batch.start(column, typed.selectedRow(n));
            for (int at = start; at < start + batch.length(column, typed.selectedRow(n)); at++) {
                if ((data[at] == '.' || data[at] == ',') && at > start && isDigit(data[at - 1])) {
                    return true;
                }
            }
        }
        return false;
    }

    private static Findings.Zeros of(SliceBatch batch, TypedBatch typed, int column) {
        byte[] data = batch.data();
        long[] slices = batch.slices(column);
        int[] rows = typed.selection();
        int selected = typed.selected();
        long padded = 0;
        int longest = 1;
        int shortest = MAX_DIGITS;
        for (int n = 0; n < selected; n++) {
            long slice = slices[rows[n]];
            int length = SliceBatch.length(slice);
            // One branch for both conditions, since each alone would often be mispredicted.
            boolean isLonger =
                    length > 0 && ((data[SliceBatch.start(slice)] ^ '0') | Math.max(0, longest + 1 - length)) == 0;
            if (isLonger && !typed.column(column).isMissing(rows[n]) && areDigits(data, slice)) {
                padded = slice;
                longest = length;
            }
            if (length < shortest && !typed.column(column).isMissing(rows[n])) {
                shortest = length;
            }
        }
        return new Findings.Zeros(
                new String(data, SliceBatch.start(padded), SliceBatch.length(padded), StandardCharsets.US_ASCII),
                shortest);
    }

    private static boolean areDigits(byte[] data, long slice) {
        int end = SliceBatch.start(slice) + SliceBatch.length(slice);
        int at = SliceBatch.start(slice);
        while (at < end && isDigit(data[at])) {
            at++;
        }
        return at == end && SliceBatch.length(slice) <= MAX_DIGITS;
    }

    private static boolean isDigit(byte sign) {
        return sign >= '0' && sign <= '9';
    }
}
