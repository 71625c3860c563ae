package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * Rules for a file as a whole. A file that breaks one fails: none of its rows count, but its raw copy is kept.
 *
 * @param unexpected what happens to undeclared columns ({@code landfall.unexpectedColumns})
 * @param minRows fewest rows, inclusive ({@code quality: rowCount}); 0: any
 * @param maxRows most rows, inclusive; {@link Long#MAX_VALUE}: any
 * @param rejected limit of quarantined rows
 * @param empty what happens to a file without rows ({@code landfall.emptyFile})
 * @param keys names of columns whose values no two rows of a file share ({@code unique}, {@code primaryKey})
 * @param unusual what happens to a file that differs a lot from earlier ones ({@code landfall.unusual})
 * @param delivery names of the columns that identify a delivery, of which only the newest file counts ({@code landfall.delivery})
 */
public record FileRules(
        @Harmless UnexpectedColumns unexpected,
        @Harmless long minRows,
        @Harmless long maxRows,
        @Harmless Optional<RejectLimit> rejected,
        @Harmless EmptyFile empty,
        List<List<String>> keys,
        @Harmless UnusualFile unusual,
        List<String> delivery) {

    /** The most rows of a file with keys in releases 1.0 and 1.1. It no longer applies. */
    public static final long MOST_ROWS_WITH_KEYS = 5_000_000;

    public static final FileRules NONE =
            new FileRules(UnexpectedColumns.IGNORE, 0, Long.MAX_VALUE, Optional.empty(), EmptyFile.SEAL);

    public FileRules {
        delivery = List.copyOf(delivery);
        keys = keys.stream().map(List::copyOf).toList();
    }

    /** The rules of release 1.0. */
    public FileRules(
            UnexpectedColumns unexpected,
            long minRows,
            long maxRows,
            Optional<RejectLimit> rejected,
            EmptyFile empty,
            List<List<String>> keys) {
        this(unexpected, minRows, maxRows, rejected, empty, keys, UnusualFile.WARN, List.of());
    }

    /** Rules without keys. */
    public FileRules(
            UnexpectedColumns unexpected, long minRows, long maxRows, Optional<RejectLimit> rejected, EmptyFile empty) {
        this(unexpected, minRows, maxRows, rejected, empty, List.of());
    }

    /**
     * Whether a file is within all limits.
     *
     * @param read rows of the file
     * @param quarantined how many of them are rejected
     */
    public boolean permit(long read, long quarantined) {
        return (read > 0 || empty == EmptyFile.SEAL)
                && read >= minRows
                && read <= maxRows
                && rejected.map(limit -> limit.holds(quarantined, read)).orElse(true);
    }

    /** Whether every file with at least one row is within all limits. */
    public boolean permitAnyRows() {
        return minRows == 0 && maxRows == Long.MAX_VALUE && rejected.isEmpty();
    }

    /** What happens to undeclared columns. */
    public enum UnexpectedColumns {
        /** They are ignored. */
        IGNORE,
        /** They are ignored, and a note is published. */
        WARN,
        /** The file fails. */
        REJECT
    }

    /** What happens to a file that looks unusual. */
    public enum UnusualFile {
        /** Its rows count, and it needs attention until someone confirms or withdraws it. */
        WARN,
        /** It waits with a question. */
        HOLD,
        /** Files are not compared. */
        IGNORE
    }

    /** What happens to a file without rows. */
    public enum EmptyFile {
        /** It is sealed with no rows. It still fails if its header is missing. */
        SEAL,
        /** It fails. */
        FAIL
    }

    /**
     * Limit of quarantined rows.
     *
     * @param limit rows, or percent of the rows read
     * @param percent whether it is percent
     * @param inclusive whether the limit itself is permitted
     */
    public record RejectLimit(BigDecimal limit, boolean percent, boolean inclusive) {

        /** Whether the number of rejected rows is within the limit. Always true for a file without rows. */
        public boolean holds(long rejected, long read) {
            if (read == 0) {
                return true;
            }
            BigDecimal measured = BigDecimal.valueOf(rejected);
            BigDecimal bound = limit;
            if (percent) {
                measured = measured.movePointRight(2);
                bound = limit.multiply(BigDecimal.valueOf(read));
            }
            int order = measured.compareTo(bound);
            return inclusive ? order <= 0 : order < 0;
        }
    }
}
