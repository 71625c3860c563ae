package io.landfall.job.landing;

import io.landfall.contract.layout.UnitRef;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.storage.FileResult;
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
    IN_MEMORY(64),

    /** Has no room, so landing stores no rows. */
    NONE(0);

    private static final int MAX_SECONDS = 60;

    private final int maxWaiting;
    private final Map<Place, StoredAtLanding> waiting = new ConcurrentHashMap<>();

    /** The result of a split whose parts landing has published. */
    public record StoredAtLanding(List<FileResult> files) implements RangeContext.Stored {
        public StoredAtLanding {
            files = List.copyOf(files);
        }
    }

    private record Place(String root, UnitRef unit, long landedMillis, int split) {
        Place(Hdfs hdfs, Manifest manifest, int split) {
            this(hdfs.root(), manifest.unit(), manifest.landedAt().toEpochMilli(), split);
        }
    }

    SplitHandOver(int maxWaiting) {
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
        CompletableFuture.delayedExecutor(MAX_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> waiting.remove(place));
    }

    /** Removes and returns the result of a split. */
    public Optional<StoredAtLanding> take(Hdfs hdfs, Manifest manifest, int split) {
        return Optional.ofNullable(waiting.remove(new Place(hdfs, manifest, split)));
    }
}
