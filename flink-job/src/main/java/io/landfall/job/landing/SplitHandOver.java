package io.landfall.job.landing;

import io.landfall.contract.layout.UnitRef;
import io.landfall.rows.export.RowLines;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.key.SplitKeys;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.storage.FileResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Passes the splits that landing has stored to the operator that would otherwise parse them. It only saves work: after a restart, or on
 * another TaskManager, that operator finds nothing and stores the split again, with the same result.
 *
 * <p>Flink gives each operator a serialised copy of its function. Only the copies of an enum constant are the same object.
 */
@SuppressWarnings("ImmutableEnumChecker")
public enum SplitHandOver {
    /** A split waits for a minute in the memory of this process, for one reader. */
    IN_MEMORY(64, Duration.ofMinutes(1)),
    /** For a run without Flink, which lands all its units before it takes the first split. */
    IN_ONE_RUN(Integer.MAX_VALUE, Duration.ofHours(1)),

    /** Has no room, so landing stores no rows. */
    NONE(0, Duration.ZERO);

    private final int maxWaiting;
    private final Duration timeout;
    private final Map<Place, StoredAtLanding> waiting = new ConcurrentHashMap<>();

    /**
     * The result of a split whose parts landing has published.
     *
     * @param keys its keys, if its file has further splits
     * @param lines those of its rows, by the keys of their files
     */
    public record StoredAtLanding(List<FileResult> files, Optional<SplitKeys> keys, Map<String, RowLines> lines)
            implements RangeContext.Stored {
        public StoredAtLanding {
            files = List.copyOf(files);
            lines = Map.copyOf(lines);
        }
    }

    private record Place(String root, UnitRef unit, long landedMillis, int split) {
        Place(Hdfs hdfs, Manifest manifest, int split) {
            this(hdfs.root(), manifest.unit(), manifest.landedAt().toEpochMilli(), split);
        }
    }

    SplitHandOver(int maxWaiting, Duration timeout) {
        this.timeout = timeout;
        this.maxWaiting = maxWaiting;
    }

    /** Whether readers take the results about as fast as they come. */
    public boolean hasRoom() {
        return waiting.size() < maxWaiting;
    }

    /** Leaves a result for the reader of a split. */
    public void offer(Hdfs hdfs, Manifest manifest, int split, StoredAtLanding result) {
        Place place = new Place(hdfs, manifest, split);
        waiting.put(place, result);
        CompletableFuture.delayedExecutor(timeout.toSeconds(), TimeUnit.SECONDS, Runnable::run)
                .execute(() -> waiting.remove(place));
    }

    /** Removes and returns the result of a split. */
    public Optional<StoredAtLanding> take(Hdfs hdfs, Manifest manifest, int split) {
        return Optional.ofNullable(waiting.remove(new Place(hdfs, manifest, split)));
    }
}
