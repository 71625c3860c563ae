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
import io.landfall.rows.inspection.ScanInPassing;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.parsing.UnitSplit;
import io.landfall.rows.validation.RowScreen;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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
import java.util.concurrent.TimeUnit;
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

    /** The megabytes that single files may hold together. {@link LandUnit} limits the units of many. */
    private static final int MAX_MEGABYTES =
            (int) Math.min(Integer.MAX_VALUE, (Runtime.getRuntime().maxMemory() / 3) >> 20);

    private static final Semaphore MEGABYTES = new Semaphore(MAX_MEGABYTES, true);

    /** What a file needs beside its bytes and its row groups. */
    private static final int MEGABYTES_OF_BUFFERS = 16;

    /** The files that hold the memory mostly keep the cores busy. After this time, they rather wait for a slow mount. */
    private static final Duration MEMORY_TIMEOUT = Duration.ofSeconds(10);

    private static final int THREADS = 4;

    private final Hdfs hdfs;
    private final Claim claim;
    private final DatasetContract contract;
    private final long rangeBytes;
    private final SplitHandOver handOver;
    private final int megabytes;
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
        boolean mayPay = handOver.hasRoom()
                && bytes >= MIN_BYTES
                && (claim.unit().isOfMany() || bytes <= Math.min(ScanInPassing.LARGE_BYTES, MAX_SPLITS * rangeBytes))
                && claim.reprocess().isEmpty()
                && !contract.readsOnlyDeclared()
                && !contract.senders().haveMarks()
                && LayoutProof.canUseStoredRows(contract)
                && !hdfs.exists(Layout.pause(claim.about()));
        this.megabytes = mayPay && !claim.unit().isOfMany() ? reserve(bytes) : 0;
        boolean isActive = claim.unit().isOfMany() ? mayPay && MAX_UNITS > 1 : megabytes > 0;
        this.proofs = isActive ? OpenProofs.postponed() : OpenProofs.NONE;
    }

    /** Returns the megabytes that a single file has got, or 0. Its row groups are rarely larger than its text. */
    private static int reserve(long bytes) throws InterruptedIOException {
        int wanted = (int) ((2 * bytes) >> 20) + MEGABYTES_OF_BUFFERS;
        try {
            return wanted <= MAX_MEGABYTES && MEGABYTES.tryAcquire(wanted, MEMORY_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                    ? wanted
                    : 0;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the job ended while a file waited for memory");
        }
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
        List<Callable<Boolean>> work = new ArrayList<>();
        int from = 0;
        for (int index = 0; index < Math.min(plan.size(), MAX_SPLITS); index++) {
            int end = plan.get(index).to();
            if (end < ranges.size() && ranges.get(end).range().index() > 0) {
                continue; // its last file goes on in the next split
            }
            if (ranges.subList(plan.get(from).from(), end).stream()
                    .anyMatch(range -> proofs.of(range.file().file()).isPresent())) {
                work.add(inTurn(plan, from, index, ranges, fallback));
            }
            from = index + 1;
        }
        inParallel(work);
    }

    /** A proof sees the rows of its file in order, so the splits of one file are stored one after the other. */
    private Callable<Boolean> inTurn(
            List<Manifest.Split> plan,
            int first,
            int last,
            List<Manifest.FileRange> ranges,
            ProvingSplit.Fallback fallback) {
        Map<String, RowScreen> screens = new HashMap<>();
        List<ProvingSplit> own = new ArrayList<>();
        for (int index = first; index <= last; index++) {
            List<Manifest.FileRange> read =
                    ranges.subList(plan.get(index).from(), plan.get(index).to());
            boolean isOfMany = !read.get(0)
                    .file()
                    .file()
                    .equals(read.get(read.size() - 1).file().file());
            UnitSplit place = new UnitSplit(
                    claim.unit(), claim.date(), index, plan.size(), isOfMany, RuleScreen.needsSql(contract));
            own.add(new ProvingSplit(hdfs, place, read, contract, proofs, screens));
        }
        splits.addAll(own);
        return () -> {
            for (ProvingSplit split : own) {
                if (!split.store(fallback)) {
                    return false;
                }
            }
            return true;
        };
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
            MEGABYTES.release(megabytes);
        }
    }
}
