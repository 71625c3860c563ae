package io.landfall.job.landing;

import io.landfall.contract.dataset.ArrivalRules.Checksum;
import io.landfall.contract.dataset.ArrivalRules.Duplicates;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.FileRules;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.inspection.InspectContent;
import io.landfall.engine.inspection.Inspection;
import io.landfall.engine.inspection.LandedFile;
import io.landfall.engine.inspection.Manifest;
import io.landfall.engine.inspection.Manifest.Split;
import io.landfall.engine.inspection.SqlInputs;
import io.landfall.format.csv.RecordRange;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.config.JobSettings;
import io.landfall.job.event.LedgerEvents;
import io.landfall.job.landing.InboxReader.InaccessibleException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;

/**
 * Lands a claimed unit: reads each of its files once, keeps their untouched bytes, and writes down in one manifest what each
 * is made of. The manifest's rename is the commit; a pointer in the queue hands the unit over to parsing. A file that can't
 * be processed does not hold up the others. Doing it again finds the manifest and changes nothing.
 */
public final class LandUnit {
    private static final String STAGE = "landing";
    private static final int UNITS_REMEMBERED = 1_000;
    private static final int UNITS_IN_MEMORY = 2;

    private final long rangeBytes;
    private final PinnedContracts contracts;
    private final Hdfs hdfs;
    private final Clock clock;
    private final Inputs inputs;
    private final CopyFiles copies;
    private final LandCompanions companions;
    private final ContentHolders contents;
    private final FileHistory history;
    private final WriteLedger ledger;
    private final Semaphore inMemory = new Semaphore(UNITS_IN_MEMORY);
    private final Map<UnitRef, Boolean> done = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<UnitRef, Boolean> eldest) {
            return size() > UNITS_REMEMBERED;
        }
    };

    /** Lands files of the inbox, and what the collector fetched, on this file system. */
    public LandUnit(JobSettings settings, Hdfs hdfs, Clock clock) {
        this(settings, hdfs, clock, new AllInputs(new InboxReader(settings.inbox()), hdfs));
    }

    LandUnit(JobSettings settings, Hdfs hdfs, Clock clock, Inputs inputs) {
        this.inputs = inputs;
        CopyFile copy = new CopyFile(inputs, hdfs);
        this.rangeBytes = settings.rangeBytes();
        this.contracts = new PinnedContracts(hdfs);
        this.hdfs = hdfs;
        this.clock = clock;
        this.copies = new CopyFiles(hdfs, inputs, copy, settings.rangeBytes());
        this.companions = new LandCompanions(copy, hdfs);
        this.contents = new ContentHolders(hdfs);
        this.history = new FileHistory(hdfs);
        this.ledger = new WriteLedger(hdfs, clock);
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
                    .map(file -> stopped(CopiedFile.refused(file, "", Message.NONE), Optional.empty(), failure))
                    .toList();
            return new Manifest(
                    claim.unit(), claim.date(), "", "", clock.instant(), files, List.of(), Optional.empty());
        }
        String folder = Layout.raw(claim.unit(), claim.date());
        if (!claim.unit().isOfMany()) {
            RawCopies copied = copies.copy(claim, contract, folder);
            boolean isGone =
                    copied.files().get(0).failure().map(Failure::reason).equals(Optional.of(AllInputs.GONE));
            // Landed twice at the same time, the second finds no content, but what the first has made of it.
            Optional<Manifest> meanwhile = isGone ? landedBefore(claim) : Optional.empty();
            return meanwhile.isPresent() ? meanwhile.get() : commit(claim, contract, folder, copied);
        }
        inMemory.acquireUninterruptibly();
        try {
            RawCopies copied = copies.copy(claim, contract, folder);
            synchronized (history.contentLock(claim.unit().dataset())) { // the manifest enters the files' contents
                Optional<Manifest> meanwhile = landedBefore(claim);
                return meanwhile.isPresent() ? meanwhile.get() : commit(claim, contract, folder, copied);
            }
        } finally {
            inMemory.release();
        }
    }

    private Manifest commit(Claim claim, DatasetContract contract, String folder, RawCopies copied) throws IOException {
        Map<String, RawCopy> raw = new HashMap<>();
        Map<String, FileRef> repeated = repeated(claim, contract, folder, copied.files(), raw);
        Set<String> kept = copied.files().stream()
                .filter(CopiedFile::isCopied)
                .map(file -> file.file().key())
                .filter(key -> !repeated.containsKey(key))
                .collect(Collectors.toSet());
        raw.putAll(copied.keeper().keep(kept));
        List<LandedFile> files = new ArrayList<>();
        for (CopiedFile file : copied.files()) {
            FileRef holder = repeated.get(file.file().key());
            files.add(
                    holder == null
                            ? landed(
                                    claim,
                                    contract,
                                    folder,
                                    file,
                                    Optional.ofNullable(raw.get(file.file().key())))
                            : duplicate(file, holder, Optional.ofNullable(raw.get(holder.key()))));
        }
        boolean hasKeys = !contract.fileRules().keys().isEmpty();
        List<Split> splits = PlanSplits.of(files, rangeBytes, contract.format() == FileFormat.CSV, hasKeys);
        Optional<SqlInputs> sql = contract.sql().isPresent()
                ? Optional.of(SqlInputs.now(contract.sql().get(), hdfs))
                : Optional.empty();
        Manifest manifest = new Manifest(
                claim.unit(), claim.date(), contract.version(), contract.sha256(), clock.instant(), files, splits, sql);
        if (splits.isEmpty()) {
            return manifest; // all that is to be known of it stands in the ledger
        }
        hdfs.write(Layout.manifest(claim.unit(), claim.date()), manifest.bytes());
        if (claim.unit().isOfMany()) {
            history.landed(manifest);
        }
        return manifest;
    }

    private Map<String, FileRef> repeated(
            Claim claim, DatasetContract contract, String folder, List<CopiedFile> files, Map<String, RawCopy> raw)
            throws IOException {
        if (contract.arrival().duplicates() != Duplicates.SKIP
                || claim.reprocess().isPresent()) {
            return Map.of();
        }
        List<CopiedFile> readable = files.stream()
                .filter(file -> file.isCopied() && file.failure().isEmpty())
                .toList();
        synchronized (history.contentLock(claim.unit().dataset())) {
            return contents.repeated(claim.unit(), readable, folder, raw);
        }
    }

    private LandedFile landed(
            Claim claim, DatasetContract contract, String folder, CopiedFile copied, Optional<RawCopy> raw)
            throws IOException {
        if (copied.failure().isPresent() || raw.isEmpty()) {
            return stopped(copied, raw, copied.failure().orElseThrow());
        }
        try {
            if (claim.reprocess().isEmpty()) {
                checkChecksum(copied, contract);
            }
            Inspection inspection = copied.inspection().isPresent()
                    ? copied.inspection().get()
                    : new InspectContent(contract, rangeBytes)
                            .inspect(hdfs.original(raw.get(), copied.claimed().bytes()));
            checkRows(inspection, contract);
            return landed(copied, raw.get(), inspection, companions(contract, folder, copied, inspection));
        } catch (UnreadableFileException e) {
            return stopped(copied, raw, e.failure(STAGE));
        } catch (InaccessibleException e) {
            return stopped(copied, raw, new Failure(STAGE, e.reason(), e.coded()));
        } catch (IOException e) {
            if (claim.reprocess().isEmpty()) {
                throw e;
            }
            return stopped(copied, raw, LostFile.ofReprocess(raw.get(), e));
        }
    }

    private static void checkRows(Inspection inspection, DatasetContract contract) throws UnreadableFileException {
        long rows = inspection.ranges().stream().mapToLong(RecordRange::rows).sum();
        if (rows > FileRules.MOST_ROWS_WITH_KEYS && !contract.fileRules().keys().isEmpty()) {
            throw new UnreadableFileException(
                    "too-many-rows",
                    Message.of("file.many-keys").with("rows", rows).with("max", FileRules.MOST_ROWS_WITH_KEYS));
        }
    }

    private static void checkChecksum(CopiedFile copied, DatasetContract contract) throws UnreadableFileException {
        Optional<String> checksum = copied.claimed().checksum();
        if (checksum.isPresent() && !copied.agrees(checksum.get())) {
            throw new UnreadableFileException(
                    "checksum",
                    Message.of("file.checksum").with("expected", checksum.get()).with("sha256", copied.sha256()));
        }
        Checksum wanted = contract.arrival().checksum();
        if (wanted != Checksum.OPTIONAL && checksum.isEmpty()) {
            throw new UnreadableFileException(
                    "no-checksum",
                    Message.of("file.no-checksum")
                            .with("file", copied.file().name())
                            .with("kind", wanted.name().toLowerCase(Locale.ROOT)));
        }
    }

    private LandCompanions.Kept companions(
            DatasetContract contract, String folder, CopiedFile copied, Inspection inspection)
            throws IOException, InaccessibleException {
        List<KeptCompanion> came = new ArrayList<>(copied.companions());
        came.addAll(companions.fromInbox(copied.claimed(), folder));
        for (Inspection.EntryCompanion inside : inspection.companions()) {
            came.removeIf(
                    companion -> companion.name().equals(inside.companion().name()));
            came.add(companions.fromEntry(
                    folder,
                    inside.companion(),
                    inside.entryName(),
                    inside.content(),
                    copied.claimed().modified()));
        }
        return companions.complete(came, contract, inspection.charset());
    }

    private static LandedFile landed(
            CopiedFile copied, RawCopy raw, Inspection inspection, LandCompanions.Kept companions) {
        ClaimedFile claimed = copied.claimed();
        return new LandedFile(
                        claimed.file(),
                        claimed.bytes(),
                        claimed.modified(),
                        claimed.arrivedAt(),
                        copied.sha256(),
                        Optional.of(raw),
                        Optional.empty(),
                        Optional.empty(),
                        inspection.charset(),
                        inspection.header(),
                        inspection.entries(),
                        inspection.ranges(),
                        inspection.notes(),
                        companions.companions(),
                        companions.parameters())
                .withLayoutOf(inspection);
    }

    private static LandedFile stopped(CopiedFile copied, Optional<RawCopy> raw, Failure failure) {
        return stopped(copied, raw, Optional.of(failure), Optional.empty(), List.of());
    }

    private static LandedFile duplicate(CopiedFile copied, FileRef holder, Optional<RawCopy> raw) {
        Message note = Message.of("note.same-content").with("file", holder.name());
        return stopped(copied, raw, Optional.empty(), Optional.of(holder.key()), List.of(note));
    }

    private static LandedFile stopped(
            CopiedFile copied,
            Optional<RawCopy> raw,
            Optional<Failure> failure,
            Optional<String> duplicateOf,
            List<Message> notes) {
        ClaimedFile claimed = copied.claimed();
        return new LandedFile(
                claimed.file(),
                claimed.bytes(),
                claimed.modified(),
                claimed.arrivedAt(),
                copied.sha256(),
                raw,
                failure,
                duplicateOf,
                "",
                List.of(),
                List.of(),
                List.of(),
                notes,
                claimed.companionsSeen(),
                Map.of());
    }

    /** Queues the unit for parsing; one of which no file goes on is closed at once. */
    private List<StageEvent> handOver(Manifest manifest) throws IOException {
        if (manifest.splits().isEmpty()) {
            return ledger.close(
                    manifest.unit(),
                    manifest.files().stream().map(manifest::entry).toList());
        }
        QueuePointer pointer = new QueuePointer(Layout.manifest(manifest.unit(), manifest.date()));
        hdfs.write(Layout.queue(manifest.unit()), Json.bytes(pointer));
        if (hdfs.exists(Layout.ledger(manifest.unit()))) {
            // sealed while it was landed a second time: a pointer behind the seal would stand in the queue for ever
            ledger.leaveQueue(manifest.unit());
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
