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
 * The result of a split whose parts landing has published. It waits for a short time in the memory of this process, for one reader.
 * A reader that finds none stores the split again, with the same result.
 */
public record StoredAtLanding(List<FileResult> files) implements RangeContext.Stored {
    private static final int MAX_WAITING = 64;
    private static final int MAX_SECONDS = 60;
    private static final Map<Place, StoredAtLanding> WAITING = new ConcurrentHashMap<>();

    private record Place(String root, UnitRef unit, long landedMillis, int split) {
        Place(Hdfs hdfs, Manifest manifest, int split) {
            this(hdfs.root(), manifest.unit(), manifest.landedAt().toEpochMilli(), split);
        }
    }

    public StoredAtLanding {
        files = List.copyOf(files);
    }

    /** Whether readers take the results about as fast as they come. */
    public static boolean hasRoom() {
        return WAITING.size() < MAX_WAITING;
    }

    /** Leaves it for the reader of a split. */
    public void offer(Hdfs hdfs, Manifest manifest, int split) {
        Place place = new Place(hdfs, manifest, split);
        WAITING.put(place, this);
        CompletableFuture.delayedExecutor(MAX_SECONDS, TimeUnit.SECONDS, Runnable::run)
                .execute(() -> WAITING.remove(place));
    }

    /** Removes and returns the result of a split. */
    public static Optional<StoredAtLanding> take(Hdfs hdfs, Manifest manifest, int split) {
        return Optional.ofNullable(WAITING.remove(new Place(hdfs, manifest, split)));
    }
}
