package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.copy.FindSender;
import io.landfall.job.landing.copy.OpenProofs;
import io.landfall.job.landing.copy.RawCopies;
import io.landfall.job.landing.unit.ExamineUnit.Examined;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.LayoutProof;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Stores the rows of one unit in the pass that proves its layouts, before its manifest is written. This only saves work: a file that is
 * not proven here is inspected again in full, and a split that is not published here is processed from the queue.
 */
final class StoreWhileProving implements AutoCloseable {
    /** For fewer bytes, new buffers and rules cost more than a second pass. */
    private static final long MIN_BYTES = 1 << 20;

    /** Each holds a row group in memory until the manifest is written. With the default size of ranges, no unit has more. */
    private static final int MAX_SPLITS = 3;

    private static final long HEAP_PER_UNIT = 256L << 20;
    static final int MAX_UNITS = (int) Math.min(64, Runtime.getRuntime().maxMemory() / HEAP_PER_UNIT);

    /** {@link LandUnit} limits the units of many. */
    private static final Semaphore SINGLE_FILES = new Semaphore(MAX_UNITS);

    private static final int THREADS = 4;

    private final Hdfs hdfs;
    private final Claim claim;
    private final DatasetContract contract;
    private final long rangeBytes;
    private final SplitHandOver handOver;
    private final boolean isActive;
    private final OpenProofs proofs;
    private final FindSender inFull;
    private final List<ProvingSplit> splits = new ArrayList<>();
    private final Map<FileRef, CopiedFile> inspectedAgain = new ConcurrentHashMap<>();

    /** Leaves no proof open, and stores nothing, unless the hand-over has room and storing is likely to pay. */
    StoreWhileProving(Hdfs hdfs, Claim claim, DatasetContract contract, long rangeBytes, SplitHandOver handOver)
            throws IOException {
        this.hdfs = hdfs;
        this.claim = claim;
        this.contract = contract;
        this.rangeBytes = rangeBytes;
        this.handOver = handOver;
        this.inFull = new FindSender(hdfs, claim, contract, rangeBytes);
        long bytes = claim.files().stream().mapToLong(ClaimedFile::bytes).sum();
        this.isActive = handOver.hasRoom()
                && bytes >= MIN_BYTES
                && (claim.unit().isOfMany() || bytes <= rangeBytes)
                && claim.reprocess().isEmpty()
                && !contract.senders().haveMarks()
                && LayoutProof.canUseStoredRows(contract)
                && !hdfs.exists(Layout.pause(claim.about()))
                && (claim.unit().isOfMany() ? MAX_UNITS > 1 : SINGLE_FILES.tryAcquire());
        this.proofs = isActive ? OpenProofs.postponed() : OpenProofs.NONE;
    }

    OpenProofs proofs() {
        return proofs;
    }

    /**
     * Stores and proves files that were examined with {@link #proofs}.
     *
     * @return the same unit if all proofs hold; otherwise the unit as it was examined again
     */
    Examined prove(Examined unit, ExamineUnit examining) throws IOException {
        if (proofs.isEmpty()) {
            return unit;
        }
        RawCopies copied = unit.copied();
        if (!claim.unit().isOfMany()) { // its examination includes the inspection
            store(unit.files(), file -> Optional.empty());
            return proofs.isEmpty() ? unit : examining.again(claim, contract, copied);
        }
        Map<FileRef, CopiedFile> copies =
                copied.files().stream().collect(Collectors.toMap(CopiedFile::file, file -> file));
        Neighbours neighbours = examining.files().neighbours(claim, contract, copied.files());
        store(unit.files(), file -> {
            CopiedFile again = inspectAgain(Objects.requireNonNull(copies.get(file)));
            return Optional.of(unplaced(
                    examining.files().examine(claim, contract, again, Optional.empty(), OpenProofs.NONE, neighbours)));
        });
        inParallel(copied.files().stream()
                .filter(file -> proofs.of(file.file()).isPresent())
                .<Callable<CopiedFile>>map(file -> () -> inspectAgain(file))
                .toList());
        List<CopiedFile> proven = copied.files().stream()
                .map(file -> inspectedAgain.getOrDefault(file.file(), file))
                .toList();
        return proven.equals(copied.files())
                ? unit
                : examining.again(claim, contract, new RawCopies(proven, copied.single(), copied.keeper()));
    }

    private CopiedFile inspectAgain(CopiedFile file) throws IOException {
        CopiedFile again = inFull.read(file.unread(), proofs.original(file.file()));
        inspectedAgain.put(file.file(), again);
        proofs.close(file.file());
        return again;
    }

    private void store(List<ExaminedFile> examined, ProvingSplit.Fallback fallback) throws IOException {
        List<LandedFile> files = readable(examined);
        List<Manifest.FileRange> ranges = ProvingSplit.ranges(files);
        List<Manifest.Split> plan = PlanSplits.of(files, rangeBytes, contract, false);
        List<Callable<ProvingSplit>> work = new ArrayList<>();
        for (int index = 0; index < Math.min(plan.size(), MAX_SPLITS); index++) {
            Manifest.Split planned = plan.get(index);
            List<LandedFile> own = ranges.subList(planned.from(), planned.to()).stream()
                    .map(Manifest.FileRange::file)
                    .toList();
            if (own.stream().allMatch(file -> file.ranges().size() == 1)
                    && own.stream().anyMatch(file -> proofs.of(file.file()).isPresent())) {
                UnitSplit place = new UnitSplit(
                        claim.unit(), claim.date(), index, plan.size(), own.size() > 1, RuleScreen.needsSql(contract));
                ProvingSplit split = new ProvingSplit(hdfs, place, contract, proofs);
                splits.add(split);
                work.add(() -> {
                    split.store(own, fallback);
                    return split;
                });
            }
        }
        inParallel(work);
    }

    /**
     * Publishes the splits that agree with a manifest that is written, and hands them over. Returns false if all that was stored was in vain.
     *
     * @param examined what the manifest was made of
     */
    boolean publish(Manifest manifest, List<ExaminedFile> examined) throws IOException {
        if (splits.isEmpty()) {
            return true;
        }
        Map<FileRef, LandedFile> files =
                readable(examined).stream().collect(Collectors.toMap(LandedFile::file, file -> file));
        return inParallel(splits.stream()
                        .<Callable<Boolean>>map(split -> () -> split.publish(hdfs, manifest, files, handOver))
                        .toList())
                .contains(true);
    }

    private static List<LandedFile> readable(List<ExaminedFile> files) {
        return files.stream()
                .filter(file -> file.inspection().isPresent())
                .map(StoreWhileProving::unplaced)
                .toList();
    }

    private static LandedFile unplaced(ExaminedFile file) {
        return file.landed(Optional.empty(), Optional.empty());
    }

    private <T> List<T> inParallel(List<Callable<T>> work) throws IOException {
        ExecutorService threads = Executors.newFixedThreadPool(THREADS, task -> new Thread(task, "prove and store"));
        try {
            List<T> results = new ArrayList<>();
            for (Future<T> each : threads.invokeAll(work)) {
                results.add(each.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException cause
                    ? cause
                    : new IOException("storing unit " + claim.unit().id() + " failed", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the job ended while a unit was stored", e);
        } finally {
            threads.shutdownNow();
        }
    }

    @Override
    public void close() {
        try {
            splits.forEach(ProvingSplit::close);
        } finally {
            if (isActive && !claim.unit().isOfMany()) {
                SINGLE_FILES.release();
            }
        }
    }
}
