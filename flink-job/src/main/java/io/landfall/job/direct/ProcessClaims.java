package io.landfall.job.direct;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.FileRef;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.RecentManifests;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.copy.AllInputs;
import io.landfall.job.landing.copy.InboxReader;
import io.landfall.job.landing.unit.LandUnit;
import io.landfall.job.parsing.LandedFiles;
import io.landfall.job.parsing.LandedFiles.QueuedUnit;
import io.landfall.job.sealing.SealFiles;
import io.landfall.job.storage.SplitDone;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.export.RowLines;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.stored.RowSummary;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Takes claims through landing, storing and sealing. Units are landed and stored on all cores, and sealed in the order of their files'
 * modification, so that the result does not depend on which thread is faster.
 */
final class ProcessClaims implements AutoCloseable {
    private static final long LOOK_AGAIN_MILLIS = 10;

    private final JobSettings settings;
    private final JobContracts contracts;
    private final Hdfs hdfs;
    private final ExecutorService threads;
    private final Progress progress;
    private final LandUnit landing;
    private final SealFiles sealing;
    private final Queue<StoreSplit> idle = new ConcurrentLinkedQueue<>();
    private final Map<String, RowLines> lines = new HashMap<>();
    private final Map<String, RowSummary> summaries = new HashMap<>();
    private final Map<String, UnstoredRows> unstored = new HashMap<>();

    ProcessClaims(
            JobSettings settings,
            JobContracts contracts,
            Hdfs hdfs,
            InboxReader inbox,
            ExecutorService threads,
            Progress progress) {
        this.settings = settings;
        this.contracts = contracts;
        this.hdfs = hdfs;
        this.threads = threads;
        this.progress = progress;
        this.landing =
                new LandUnit(settings, hdfs, Clock.systemUTC(), new AllInputs(inbox, hdfs), SplitHandOver.IN_ONE_RUN);
        this.sealing = new SealFiles(settings, hdfs, Clock.systemUTC(), this::keepSummary);
    }

    private void keepSummary(FileResult file) {
        file.summary().ifPresent(summary -> summaries.put(file.file().key(), summary));
        file.findings()
                .flatMap(Findings::unstored)
                .ifPresent(rows -> unstored.put(file.file().key(), rows));
    }

    /** Returns when these claims, and all that follow from them, are closed. */
    void process(List<Claim> claims) throws IOException, InterruptedException {
        List<Claim> open = claims;
        while (!open.isEmpty()) {
            land(open.stream().distinct().toList());
            open = storeAndSeal();
        }
    }

    private void land(List<Claim> claims) throws IOException, InterruptedException {
        progress.begin(
                claims.stream().mapToInt(claim -> claim.files().size()).sum(),
                claims.stream().mapToLong(ProcessClaims::bytes).sum());
        List<Future<?>> landed = new ArrayList<>();
        for (Claim claim : claims) {
            landed.add(threads.submit(() -> {
                List<StageEvent> events = landing.land(claim);
                progress.advance(bytes(claim));
                return events;
            }));
            if (contracts
                    .of(claim.about())
                    .filter(ProcessClaims::learnsFromFirstFile)
                    .isPresent()) {
                await(landed.get(landed.size() - 1));
            }
        }
        for (Future<?> each : landed) {
            await(each);
        }
    }

    /** The first file decides the spelling of a sender and the lines of a form, so such files land in turns. */
    private static boolean learnsFromFirstFile(DatasetContract contract) {
        return !contract.reading().fromTitle().isEmpty()
                || TotalRules.of(contract).form().isPresent();
    }

    private static long bytes(Claim claim) {
        return claim.files().stream().mapToLong(ClaimedFile::bytes).sum();
    }

    /** A unit in the queue, with the first of its files. */
    record Landed(QueuedUnit queued, int generation, Instant modified, String name, long bytes) {}

    private List<Claim> storeAndSeal() throws IOException, InterruptedException {
        Queue<List<Future<StoreSplit.Stored>>> units = new ArrayDeque<>();
        for (Landed unit : queue()) {
            units.add(IntStream.range(0, unit.queued().splits())
                    .mapToObj(index -> threads.submit(() -> store(unit, index)))
                    .toList());
        }
        List<Claim> following = new ArrayList<>();
        while (!units.isEmpty()) {
            List<SplitDone> splits = new ArrayList<>();
            for (Future<StoreSplit.Stored> each : units.remove()) {
                StoreSplit.Stored split = await(each);
                splits.add(split.done());
                split.lines().forEach((file, more) -> lines.merge(file, more, RowLines::followedBy));
            }
            following.addAll(seal(splits).claims());
        }
        return following;
    }

    List<Landed> queue() throws IOException {
        List<Landed> units = new ArrayList<>();
        for (QueuedUnit unit : new LandedFiles(settings).units()) {
            List<LandedFile> files = RecentManifests.read(hdfs, unit.manifest()).files();
            LandedFile first = files.get(0);
            units.add(new Landed(
                    unit,
                    first.file().generation(),
                    first.modified(),
                    first.file().name(),
                    files.stream().mapToLong(LandedFile::bytes).sum()));
        }
        // A generation can't be sealed before the earlier ones of its file.
        units.sort(Comparator.comparingInt(Landed::generation)
                .thenComparing(Landed::modified)
                .thenComparing(Landed::name));
        return units;
    }

    StoreSplit.Stored store(Landed unit, int index) throws IOException {
        StoreSplit task = idle.poll();
        task = task == null ? new StoreSplit(settings, hdfs) : task;
        try {
            return task.store(unit.queued(), index);
        } finally {
            idle.add(task);
            progress.advance(unit.bytes() / unit.queued().splits());
        }
    }

    Claims seal(List<SplitDone> splits) throws IOException, InterruptedException {
        for (SplitDone split : splits) {
            if (split.failure().isPresent()) {
                return sealing.fail(split.unit(), split.failure().get());
            }
        }
        while (true) {
            Optional<Claims> sealed = sealing.seal(splits.get(0), splits);
            if (sealed.isPresent()) {
                return sealed.get();
            }
            Thread.sleep(LOOK_AGAIN_MILLIS); // its keys are compared, or its SQL runs in another process
        }
    }

    private static <T> T await(Future<T> work) throws IOException, InterruptedException {
        try {
            return work.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException(e.getCause());
        }
    }

    RowLines lines(FileRef file) {
        return lines.getOrDefault(file.key(), new RowLines());
    }

    UnstoredRows unstored(FileRef file) {
        return unstored.getOrDefault(file.key(), UnstoredRows.NONE);
    }

    Optional<RowSummary> summary(FileRef file) {
        return Optional.ofNullable(summaries.get(file.key()));
    }

    @Override
    public void close() {
        idle.forEach(StoreSplit::close);
        sealing.close();
    }
}
