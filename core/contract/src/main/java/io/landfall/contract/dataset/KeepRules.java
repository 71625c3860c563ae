package io.landfall.contract.dataset;

import io.landfall.contract.internal.closing.Harmless;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long a dataset's files are kept, counted from the time when they were sealed, and how much space they may take
 * ({@code landfall.keep}). What is empty is not limited.
 *
 * @param rows after this time rows no longer count, and are removed
 * @param rawCopies after this time untouched copies are removed; then a file can't be processed again
 * @param rejects after this time rejected rows are removed
 * @param bytes most space on HDFS, without its replicas; new files wait while the dataset takes more
 */
public record KeepRules(
        Optional<Duration> rows,
        @Harmless Optional<Duration> rawCopies,
        @Harmless Optional<Duration> rejects,
        @Harmless Optional<Long> bytes) {
    /** Everything is kept. */
    public static final KeepRules ALL =
            new KeepRules(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** Whether everything is still kept of a file that was sealed at a time. */
    public boolean keepsAll(Instant sealed, Instant now) {
        return Stream.of(rows, rawCopies, rejects)
                .flatMap(Optional::stream)
                .allMatch(time -> sealed.plus(time).isAfter(now));
    }
}
