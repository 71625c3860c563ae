package io.landfall.contract.current;

import io.landfall.contract.ledger.LedgerEntry;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;

/**
 * The place of a file among those of its dataset, which gives "first" and "last" their meaning. A correction of rejected
 * rows and reprocessing change neither value.
 *
 * @param modified when the file was last changed; rounded to microseconds, as PostgreSQL stores it
 * @param name decides between files of the same time, by its bytes in UTF-8
 */
public record FileOrder(Instant modified, String name) implements Comparable<FileOrder> {
    private static final int HALF_MICROSECOND_NANOS = 500;

    /** Rounds the time. */
    public FileOrder {
        modified = modified.plusNanos(HALF_MICROSECOND_NANOS).truncatedTo(ChronoUnit.MICROS);
    }

    public static FileOrder of(LedgerEntry entry) {
        return new FileOrder(entry.modified(), entry.file().name());
    }

    @Override
    public int compareTo(FileOrder other) {
        int byTime = modified.compareTo(other.modified);
        return byTime != 0
                ? byTime
                : Arrays.compareUnsigned(
                        name.getBytes(StandardCharsets.UTF_8), other.name.getBytes(StandardCharsets.UTF_8));
    }
}
