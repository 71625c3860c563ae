package io.landfall.job.parsing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.QueuePointer;
import io.landfall.job.landing.RecentManifests;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.SplitHandOver.StoredAtLanding;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.manifest.Manifest.Split;
import io.landfall.rows.parsing.BatchPool;
import io.landfall.rows.parsing.BatchReader;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.parsing.SplitReader;
import io.landfall.rows.parsing.UnitSplit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What landing left on HDFS, as parsing reads it. One for each thread. */
public final class LandedFiles {
    private static final String STAGE = "parsing";
    private static final String POINTER = ".json";

    private final Hdfs hdfs;
    private final BatchPool pool = new BatchPool();
    private final PinnedContracts contracts;

    public LandedFiles(JobSettings settings) throws IOException {
        this.hdfs = Hdfs.connect(settings.hdfs());
        this.contracts = new PinnedContracts(hdfs);
    }

    /** Where the batches of all that is opened here come from, and go back to. */
    public BatchPool pool() {
        return pool;
    }

    /** A unit in the queue: where its manifest lies below the HDFS root, and how many splits it has. */
    public record QueuedUnit(UnitRef unit, String manifest, int splits) {}

    /**
     * A pointer that stands in the queue.
     *
     * @param unit what it names
     * @param sinceMillis when it was put there
     */
    record Pointer(UnitRef unit, long sinceMillis) {
        String path() {
            return Layout.queue(unit);
        }

        String dataset() {
            return unit.dataset();
        }
    }

    /** What stands in the queue, oldest first. */
    List<Pointer> queue() throws IOException {
        List<Pointer> pointers = new ArrayList<>();
        for (Hdfs.Child dataset : hdfs.list(Layout.QUEUE)) {
            for (String folder : List.of(Layout.queue(dataset.name()), Layout.queueOfMany(dataset.name()))) {
                hdfs.each(folder, child -> {
                    String id = child.name().replace(POINTER, "");
                    if (child.name().endsWith(POINTER) && UnitRef.isId(id)) {
                        pointers.add(new Pointer(
                                new UnitRef(dataset.name(), id),
                                child.modified().toEpochMilli()));
                    }
                });
            }
        }
        pointers.sort(Comparator.comparingLong(Pointer::sinceMillis).thenComparing(Pointer::path));
        return pointers;
    }

    public List<QueuedUnit> units() throws IOException {
        List<QueuedUnit> units = new ArrayList<>();
        for (Pointer pointer : queue()) {
            queued(pointer).ifPresent(units::add);
        }
        return units;
    }

    /** Datasets whose files are not handed out now. */
    Set<String> paused() throws IOException {
        Set<String> paused = new HashSet<>();
        for (String name : hdfs.names(Layout.PAUSED)) {
            if (name.endsWith(POINTER) && !name.startsWith(".")) {
                paused.add(name.substring(0, name.length() - POINTER.length()));
            }
        }
        return paused;
    }

    /**
     * What a pointer names; empty if the pointer was removed meanwhile. A unit whose splits can't be counted has one:
     * opening it gives the reason.
     */
    Optional<QueuedUnit> queued(Pointer pointer) throws IOException {
        Optional<byte[]> json = hdfs.read(pointer.path());
        if (json.isEmpty()) {
            return Optional.empty();
        }
        String path = "";
        try {
            QueuePointer read = Json.read(json.get(), QueuePointer.class);
            path = read.manifest();
            int splits =
                    read.splits().isPresent() ? read.splits().get() : Manifest.countSplits(hdfs.readExisting(path));
            return Optional.of(new QueuedUnit(pointer.unit(), path, splits));
        } catch (IOException | RuntimeException e) {
            LostFile.failure(STAGE, e);
            return Optional.of(new QueuedUnit(pointer.unit(), path, 1));
        }
    }

    /** Opens a split. If landing has handed it over, or its unit is sealed or can't be read, there is one empty batch. */
    public BatchReader open(UnitRef unit, String path, int index, SplitHandOver handOver) throws IOException {
        try {
            Manifest manifest = RecentManifests.read(hdfs, path);
            Split ranges = manifest.splits().get(index);
            List<Manifest.FileRange> toRead = manifest.ranges(ranges);
            boolean ofManyFiles = !toRead.get(0)
                    .file()
                    .file()
                    .equals(toRead.get(toRead.size() - 1).file().file());
            boolean awaitsSql = manifest.sql().isPresent();
            UnitSplit of = new UnitSplit(
                    manifest.unit(), manifest.date(), index, manifest.splits().size(), ofManyFiles, awaitsSql);
            if (hdfs.exists(Layout.ledger(manifest.unit()))) {
                return BatchReader.nothing(RangeContext.nothing(of, Optional.empty()));
            }
            Optional<StoredAtLanding> stored = handOver.take(hdfs, manifest, index);
            if (stored.isPresent()) {
                return BatchReader.nothing(RangeContext.ofStored(of, stored.get()));
            }
            DatasetContract contract = contracts.of(manifest.unit().dataset(), manifest.contractSha256());
            return new SplitReader(hdfs, pool, of, toRead, contract);
        } catch (IOException | RuntimeException e) {
            return BatchReader.nothing(lost(unit, e));
        }
    }

    /** The next batch of a split; an empty last one if its unit turns out to be unreadable. */
    public static SliceBatch next(UnitRef unit, BatchReader batches) throws IOException {
        try {
            return batches.next();
        } catch (IOException e) {
            return BatchReader.nothing(lost(unit, e)).next();
        }
    }

    /** The context of a unit that can't be read; throws the exception itself if HDFS does not answer. */
    private static RangeContext lost(UnitRef unit, Exception why) throws IOException {
        return RangeContext.nothing(UnitSplit.unknown(unit), Optional.of(LostFile.failure(STAGE, why)));
    }
}
