package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.LedgerEvents;
import io.landfall.job.event.WorkSignal;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.QueuePointer;
import io.landfall.job.landing.RecentManifests;
import io.landfall.job.landing.copy.AllInputs;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.copy.CopyFile;
import io.landfall.job.landing.copy.CopyFiles;
import io.landfall.job.landing.copy.InboxReader;
import io.landfall.job.landing.copy.Inputs;
import io.landfall.job.landing.copy.OpenProofs;
import io.landfall.job.landing.copy.RawCopies;
import io.landfall.job.ledger.WriteLedger;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.LastUsed;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.manifest.Manifest.Split;
import io.landfall.rows.manifest.SqlInputs;
import io.landfall.rows.validation.RuleScreen;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lands a claimed unit: reads each of its files once, keeps their untouched bytes, and writes down in one manifest what each
 * is made of. The manifest's rename is the commit; a pointer in the queue hands the unit over to parsing. A file that can't
 * be processed does not hold up the others. Doing it again finds the manifest and changes nothing.
 */
public final class LandUnit {
    private static final String STAGE = "landing";
    private static final int UNITS_REMEMBERED = 1_000;

    /** The tasks of a process share its heap. */
    private static final Semaphore IN_MEMORY = new Semaphore(Math.max(2, StoreWhileProving.MAX_UNITS), true);

    /** By the hash of a unit. After a restore, two tasks may have the same one. */
    private static final List<Object> MANIFEST_LOCKS =
            Stream.generate(Object::new).limit(64).toList();

    /** After a unit was stored in vain, so many further ones of its dataset are proven first. They are likely to have its layout. */
    private static final int UNITS_AFTER_FAILED_PROOF = 8;

    private final long rangeBytes;
    private final PinnedContracts contracts;
    private final Hdfs hdfs;
    private final Clock clock;
    private final Inputs inputs;
    private final CopyFiles copies;
    private final ExamineFile examining;

    private final WriteLedger ledger;
    private final boolean storesRows;
    private final Map<String, Integer> toProveFirst = new ConcurrentHashMap<>();

    private final Map<UnitRef, Boolean> done = new LastUsed<>(UNITS_REMEMBERED);

    /** Lands files of the inbox, and what the collector fetched, on this file system. */
    public LandUnit(JobSettings settings, Hdfs hdfs, Clock clock) {
        this(settings, hdfs, clock, new AllInputs(new InboxReader(settings.inbox(), hdfs), hdfs));
    }

    /** Reads other inputs than those of the inbox. */
    public LandUnit(JobSettings settings, Hdfs hdfs, Clock clock, Inputs inputs) {
        this(settings, hdfs, clock, inputs, false);
    }

    private LandUnit(JobSettings settings, Hdfs hdfs, Clock clock, Inputs inputs, boolean storesRows) {
        this.storesRows = storesRows;
        this.inputs = inputs;
        CopyFile copy = new CopyFile(inputs, hdfs);
        this.rangeBytes = settings.rangeBytes();
        this.contracts = new PinnedContracts(hdfs);
        this.hdfs = hdfs;
        this.clock = clock;
        this.copies = new CopyFiles(hdfs, inputs, copy, settings.rangeBytes());
        this.examining = new ExamineFile(hdfs, copies, new LandCompanions(copy, hdfs), rangeBytes);
        this.ledger = new WriteLedger(hdfs, clock);
    }

    /** One that also stores the rows that it validates, where it can; see {@link StoreWhileProving}. */
    public static LandUnit storingRows(JobSettings settings, Hdfs hdfs, Clock clock) {
        return new LandUnit(settings, hdfs, clock, new AllInputs(new InboxReader(settings.inbox(), hdfs), hdfs), true);
    }

    /**
     * Lands the unit, unless this very object has.
     *
     * @return the events of its files; also of those that are sealed already, since nothing else may publish them
     * @throws IOException if HDFS fails; nothing is known of its files then
     */
    public List<StageEvent> land(Claim claim) throws IOException {
        Optional<List<LedgerEntry>> sealed = hdfs.ledger().entries(claim.unit());
        if (sealed.isPresent()) {
            inputs.remove(claim);
            return ledger.again(claim, sealed.get());
        }
        synchronized (done) {
            if (claim.unit().isOfMany() && done.containsKey(claim.unit())) {
                return List.of(); // several batches of arrivals may find the same open unit
            }
        }
        Optional<Manifest> landed = landedBefore(claim);
        Manifest manifest = landed.isPresent() ? landed.get() : landNow(claim);
        List<StageEvent> events = handOver(manifest);
        inputs.remove(claim);
        synchronized (done) {
            done.put(claim.unit(), true);
        }
        return events;
    }

    /** Lands the claims that follow from a change; returns its events and theirs. */
    public List<StageEvent> landAll(Claims following) throws IOException {
        List<StageEvent> events = new ArrayList<>(following.events());
        for (Claim claim : following.claims()) {
            events.addAll(land(claim));
        }
        return events;
    }

    private Optional<Manifest> landedBefore(Claim claim) throws IOException {
        return hdfs.read(Layout.manifest(claim.unit(), claim.date())).flatMap(LostFile.unlessDamaged(Manifest::read));
    }

    private Manifest landNow(Claim claim) throws IOException {
        DatasetContract contract;
        try {
            contract = contracts.of(claim.unit().dataset(), claim.contract());
        } catch (InvalidContractException | FileNotFoundException e) {
            Failure failure = LostFile.failure(STAGE, e);
            List<LandedFile> files = claim.files().stream()
                    .map(file -> ExaminedFile.stopped(
                                    CopiedFile.failed(file, "", failure), Optional.of(failure), List.of())
                            .landed(Optional.empty(), Optional.empty()))
                    .toList();
            return new Manifest(
                    claim.unit(), claim.date(), "", "", clock.instant(), files, List.of(), Optional.empty());
        }
        if (!claim.unit().isOfMany()) {
            return landUnder(claim, contract);
        }
        try {
            IN_MEMORY.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException(
                    "the job ended before unit " + claim.unit().id() + " landed");
        }
        try {
            return landUnder(claim, contract);
        } finally {
            IN_MEMORY.release();
        }
    }

    private Manifest landUnder(Claim claim, DatasetContract contract) throws IOException {
        boolean isWanted = storesRows
                && toProveFirst.computeIfPresent(claim.about(), (dataset, left) -> left == 0 ? null : left - 1) == null;
        try (StoreWhileProving storing = new StoreWhileProving(hdfs, claim, contract, rangeBytes, isWanted)) {
            RawCopies copied = copies.copy(claim, contract, Layout.raw(claim.unit(), claim.date()), storing.proofs());
            Examined unit = examinedOnce(claim, contract, copied, storing.proofs());
            Optional<RawCopies> again = storing.prove(copied, unit.files(), examining);
            if (again.isPresent()) {
                unit = examinedOnce(claim, contract, again.get(), OpenProofs.NONE);
            }
            // Several batches of arrivals may land the same unit of many. Of one file, the second landing finds no
            // content.
            boolean mayBeLanded = claim.unit().isOfMany()
                    || copied.files().get(0).failure().map(Failure::reason).equals(Optional.of(AllInputs.GONE));
            Manifest manifest;
            synchronized (claim.unit().isOfMany() ? lockOf(claim.unit()) : storing) {
                Optional<Manifest> meanwhile = mayBeLanded ? landedBefore(claim) : Optional.empty();
                if (meanwhile.isPresent()) {
                    return meanwhile.get();
                }
                unit = grown(claim, unit);
                manifest = manifestOf(claim, unit);
                meanwhile = commit(claim, manifest);
                if (meanwhile.isPresent()) {
                    return meanwhile.get();
                }
            }
            if (!storing.publish(manifest, unit.files())) {
                toProveFirst.put(claim.about(), UNITS_AFTER_FAILED_PROOF);
            }
            return manifest;
        }
    }

    private static Object lockOf(UnitRef unit) {
        return MANIFEST_LOCKS.get(Math.floorMod(unit.hashCode(), MANIFEST_LOCKS.size()));
    }

    /** A unit's files under one contract, before their copies are kept. */
    private record Examined(
            DatasetContract contract,
            RawCopies copied,
            List<ExaminedFile> files,
            Map<FileRef, LedgerEntry> older,
            Map<FileRef, FileRef> repeated) {}

    /** Examines the files until the contract has the columns and types that they need. */
    private Examined grown(Claim claim, Examined first) throws IOException {
        GrowContract growing = new GrowContract(hdfs, contracts, clock);
        RawCopies copied = first.copied();
        Examined unit = first;
        Optional<DatasetContract> next = growing.next(unit.contract(), unit.files());
        while (next.isPresent()) {
            RawCopies again = claim.unit().isOfMany()
                    ? copies.copy(claim, next.get(), Layout.raw(claim.unit(), claim.date()), OpenProofs.NONE)
                    : new RawCopies(List.of(copied.files().get(0).unread()), copied.single(), copied.keeper());
            unit = examinedOnce(claim, next.get(), again, OpenProofs.NONE);
            next = growing.next(unit.contract(), unit.files());
        }
        return new Examined(
                unit.contract(),
                unit.copied(),
                unit.files().stream().map(growing::noted).toList(),
                unit.older(),
                unit.repeated());
    }

    private Manifest manifestOf(Claim claim, Examined unit) throws IOException {
        DatasetContract contract = unit.contract();
        List<LandedFile> files = landed(unit);
        // After a rollback, release 1.1 would not compare the keys of different splits.
        boolean wholeFiles = !contract.fileRules().keys().isEmpty() && !Upgrade.isFinished(hdfs);
        List<Split> splits = PlanSplits.of(files, rangeBytes, contract, wholeFiles);
        Optional<SqlInputs> sql = RuleScreen.needsSql(contract)
                ? Optional.of(SqlInputs.now(contract.sql().orElseThrow(), hdfs))
                : Optional.empty();
        return new Manifest(
                claim.unit(),
                claim.date(),
                contract.version(),
                contract.sha256(),
                clock.instant(),
                files,
                splits,
                sql,
                claim.ownAnswers());
    }

    /** Writes the manifest, or returns the one that another TaskManager has written first. */
    private Optional<Manifest> commit(Claim claim, Manifest manifest) throws IOException {
        if (manifest.splits().isEmpty()) {
            return Optional.empty(); // all that is to be known of it stands in the ledger
        }
        if (!claim.unit().isOfMany()
                && !Upgrade.isFinished(hdfs)) { // by this, release 1.1 recognises copies after a rollback
            LandedFile file = manifest.files().get(0);
            hdfs.write(
                    Layout.content(claim.about(), file.sha256()),
                    Json.bytes(Map.of("file", file.file(), "raw", file.raw())));
        }
        String path = Layout.manifest(claim.unit(), claim.date());
        if (hdfs.writeNew(path, manifest.bytes())) {
            if (claim.unit().isOfMany()) {
                RecentManifests.written(hdfs, path, manifest);
            }
            return Optional.empty();
        }
        Optional<Manifest> first = landedBefore(claim);
        if (first.isEmpty()) {
            hdfs.write(path, manifest.bytes()); // in place of a damaged one
        }
        return first;
    }

    /** Only a file that goes on makes later ones with its content duplicates. */
    private Examined examinedOnce(Claim claim, DatasetContract contract, RawCopies copied, OpenProofs proofs)
            throws IOException {
        Neighbours neighbours = examining.neighbours(claim, contract, copied.files());
        Map<FileRef, ExaminedFile> early = new HashMap<>();
        for (CopiedFile file : contract.arrival().companions().isEmpty() ? List.<CopiedFile>of() : copied.files()) {
            // Companions are part of the content.
            early.put(file.file(), examining.examine(claim, contract, file, copied.single(), proofs, neighbours));
        }
        Function<CopiedFile, List<KeptCompanion>> companions = file -> Optional.ofNullable(early.get(file.file()))
                .map(examined -> examined.companions().companions())
                .orElse(file.companions());
        KnownBytes known = new KnownBytes(hdfs, claim, contract);
        Map<FileRef, LedgerEntry> older = known.inDataset(copied.files(), companions);
        Map<FileRef, FileRef> repeated = new HashMap<>();
        List<ExaminedFile> files = new ArrayList<>();
        for (CopiedFile file : copied.files()) {
            Optional<FileRef> holder = Optional.ofNullable(older.get(file.file()))
                    .map(LedgerEntry::file)
                    .or(() -> known.inUnit(file));
            if (holder.isPresent()) {
                repeated.put(file.file(), holder.get());
                files.add(ExaminedFile.stopped(file, Optional.empty(), companions.apply(file)));
                continue;
            }
            ExaminedFile examined = early.containsKey(file.file())
                    ? early.get(file.file())
                    : examining.examine(claim, contract, file, copied.single(), proofs, neighbours);
            files.add(examined);
            if (examined.failure().isEmpty()) {
                known.goesOn(file);
            }
        }
        return new Examined(contract, copied, files, older, repeated);
    }

    /** Keeps the copies of the files. */
    private static List<LandedFile> landed(Examined unit) throws IOException {
        RawCopies copied = unit.copied();
        Map<FileRef, FileRef> repeated = unit.repeated();
        Map<String, RawCopy> raw = new HashMap<>(copied.keeper()
                .keep(copied.files().stream()
                        .filter(file -> file.isCopied() && !repeated.containsKey(file.file()))
                        .map(file -> file.file().key())
                        .collect(Collectors.toSet())));
        unit.older()
                .values()
                .forEach(holder ->
                        holder.raw().ifPresent(copy -> raw.put(holder.file().key(), copy)));
        List<LandedFile> landed = new ArrayList<>();
        for (ExaminedFile file : unit.files()) {
            Optional<FileRef> holder =
                    Optional.ofNullable(repeated.get(file.copied().file()));
            LandedFile one = file.landed(
                    Optional.ofNullable(
                            raw.get(holder.orElse(file.copied().file()).key())),
                    holder);
            // A file that was never read still has a folder and a name.
            landed.add(
                    one.goesOn() || one.sender().isPresent()
                            ? one
                            : one.withSender(
                                    unit.contract().senders().ofPath(one.file().name())));
        }
        return landed;
    }

    /** Queues the unit for parsing; one of which no file goes on is closed at once. */
    private List<StageEvent> handOver(Manifest manifest) throws IOException {
        if (manifest.splits().isEmpty()) {
            return landAll(ledger.seal(
                    manifest.unit(),
                    manifest.files().stream().map(manifest::entry).toList(),
                    Map.of()));
        }
        QueuePointer pointer = new QueuePointer(
                Layout.manifest(manifest.unit(), manifest.date()),
                Optional.of(manifest.splits().size()));
        hdfs.write(Layout.queue(manifest.unit()), Json.bytes(pointer));
        WorkSignal.raise();
        if (hdfs.exists(Layout.ledger(manifest.unit()))) {
            // sealed while it was landed a second time: a pointer behind the seal would stand in the queue for ever
            WriteLedger.leaveQueue(
                    hdfs,
                    manifest.unit(),
                    hdfs.ledger().entries(manifest.unit()).orElse(List.of()));
        }
        return manifest.files().stream()
                .filter(LandedFile::goesOn)
                .map(file -> LedgerEvents.landed(
                        file.file(),
                        manifest.landedAt(),
                        file.bytes(),
                        file.sha256(),
                        file.raw(),
                        file.ranges().size()))
                .toList();
    }
}
