package io.landfall.audit.folder;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The rows of one file, column by column. A cell is a hash of its value. All files of a folder have the same columns.
 *
 * @param days since 1970, or {@link #NO_DAY}
 * @param keys the columns that identify a row, if there are any
 * @param times the column that dates a row, if there is one
 * @param labels its other texts, codes and dates
 * @param integers the indexes of the labels that may be counts as well as codes
 * @param amounts of the first total; 0 where there is none
 * @param ended the indexes of the rows that don't count
 */
@SuppressWarnings("ArrayRecordComponent") // never compared, and there may be millions of rows
public record FolderRows(
        long[] days,
        List<long[]> keys,
        List<long[]> times,
        List<long[]> labels,
        BitSet integers,
        List<long[]> figures,
        double[] amounts,
        BitSet ended) {
    public static final long NO_DAY = Long.MIN_VALUE;

    public int size() {
        return days.length;
    }

    boolean counts() {
        return ended.cardinality() < size();
    }

    /** For each row one hash of a text and of its cells in some columns. */
    long[] hashes(String scope, List<List<long[]>> columns) {
        long[] hashes = new long[size()];
        long seed = scope.chars().asLongStream().reduce(0, FolderRows::mix);
        Arrays.fill(hashes, seed);
        columns.stream().flatMap(List::stream).forEach(cells -> {
            for (int row = 0; row < hashes.length; row++) {
                hashes[row] = mix(hashes[row], cells[row]);
            }
        });
        return hashes;
    }

    long[] values(String scope) {
        return hashes(scope, List.of(times, labels, figures));
    }

    /** The finalizer of SplitMix64, over a hash and one more value. */
    private static long mix(long hash, long value) {
        long mixed = (hash + 0x9E3779B97F4A7C15L) * 31 + value;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}
