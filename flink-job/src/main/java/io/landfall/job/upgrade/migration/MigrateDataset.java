package io.landfall.job.upgrade.migration;

import io.landfall.contract.event.StageEvent;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.claim.Landing;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.WriteLedger;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Migrates the archived files of one dataset. Sealed and queued generations land again under the contract that they had,
 * and wait in the queue. Failed ones and duplicates keep their verdict. Running it again changes nothing, and gives the
 * same events.
 */
final class MigrateDataset {
    private final JobSettings settings;
    private final Hdfs hdfs;
    private final LegacyArchive archive;
    private final String dataset;
    private final Consumer<StageEvent> events;

    MigrateDataset(JobSettings settings, Hdfs hdfs, String dataset, Consumer<StageEvent> events) {
        this.settings = settings;
        this.hdfs = hdfs;
        this.archive = new LegacyArchive(hdfs);
        this.dataset = dataset;
        this.events = events;
    }

    /** Returns lines for the admin. Records are read once for each step, so that only one is in memory. */
    List<String> run() throws IOException {
        List<String> summary = new ArrayList<>();
        Set<String> fileIds = new HashSet<>();
        Map<String, Instant> arrivals = new TreeMap<>();
        for (String record : archive.records(dataset)) {
            try {
                for (LegacyFile file : LegacyFile.read(record, hdfs.readExisting(record))) {
                    fileIds.add(file.file().fileId());
                    arrivals.putIfAbsent(record, file.arrivedAt());
                }
            } catch (UncheckedIOException e) {
                summary.add(record + " is damaged, and its files are left out; put them into the inbox again");
            }
        }
        List<String> records = arrivals.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
        Overlap overlap = Overlap.of(hdfs, dataset, fileIds);
        // All claims come first, so that no file becomes the duplicate of a generation that is superseded.
        for (String record : records) {
            claim(record, overlap);
        }
        for (String record : records) {
            land(record, overlap);
        }
        summary.add("%s: %d of %d files migrated%s"
                .formatted(
                        dataset,
                        fileIds.size() - overlap.decided().size(),
                        fileIds.size(),
                        overlap.decided().isEmpty() ? "" : "; 1.0 has processed the others since"));
        return summary;
    }

    private void claim(String record, Overlap overlap) throws IOException {
        List<LegacyFile> files = read(record, overlap);
        for (Claim claim : claims(record, files, overlap)) {
            hdfs.writeNew(Layout.claim(claim.unit()), Json.bytes(claim));
        }
        for (LegacyFile file : files) {
            events.accept(Landing.arrived(file.claimedAs(overlap.target(file))));
            if (file.status() != Status.SEALED) {
                keepVerdict(file, overlap.target(file));
            }
        }
    }

    private void land(String record, Overlap overlap) throws IOException {
        List<LegacyFile> files = read(record, overlap);
        for (LegacyFile file : files) {
            closeGapBefore(overlap.target(file));
        }
        StoredInputs inputs = archive.inputs(files);
        for (Claim claim : claims(record, files, overlap)) {
            inputs.land(claim, settings).forEach(events);
        }
    }

    private List<LegacyFile> read(String record, Overlap overlap) throws IOException {
        return LegacyFile.read(record, hdfs.readExisting(record)).stream()
                .filter(file -> !overlap.decided().contains(file.file().fileId()))
                .sorted(Comparator.comparing(file -> file.file().name()))
                .toList();
    }

    /** A bundle stays one unit, but only first generations can share one. */
    private List<Claim> claims(String record, List<LegacyFile> files, Overlap overlap) {
        List<Claim> claims = new ArrayList<>();
        List<ClaimedFile> together = new ArrayList<>();
        for (LegacyFile file : files) {
            if (file.status() != Status.SEALED) {
                continue;
            }
            ClaimedFile claimed = file.claimedAs(overlap.target(file));
            if (files.size() > 1 && claimed.file().generation() == 1) {
                together.add(claimed);
            } else {
                claims.add(new Claim(
                        UnitRef.of(claimed.file()),
                        file.date(),
                        file.contractSha256(),
                        List.of(claimed),
                        Optional.empty()));
            }
        }
        if (!together.isEmpty()) {
            UnitRef unit = new UnitRef(dataset, "u" + FileRef.idOf(dataset, record));
            claims.add(new Claim(unit, files.get(0).date(), files.get(0).contractSha256(), together, Optional.empty()));
        }
        return claims;
    }

    /** Processing would not repeat a wrong checksum or an admin's decision. The copies are kept for {@code reprocess}. */
    private void keepVerdict(LegacyFile old, FileRef file) throws IOException {
        UnitRef unit = UnitRef.of(file);
        StoredInputs inputs = archive.inputs(List.of(old));
        RawCopy raw = RawCopy.single(Layout.raw(unit, old.date()));
        boolean copied = old.status() == Status.FAILED && inputs.copyTo(raw.path(), file.name(), old.bytes());
        List<KeptCompanion> companions = new ArrayList<>();
        for (KeptCompanion each : old.companions()) {
            String path = raw.folder() + "/companion-" + each.name();
            String kept = inputs.copyTo(path, each.fileName(), each.bytes()) ? path : "";
            companions.add(new KeptCompanion(
                    each.name(), each.fileName(), kept, each.bytes(), each.modified(), each.sha256()));
        }
        LedgerEntry.Builder entry = LedgerEntry.of(unit, file)
                .version(old.bytes(), old.modified())
                .content(copied ? Optional.of(raw) : Optional.empty(), old.sha256())
                .contract(old.contractVersion(), old.contractSha256())
                .time(LedgerEntry.ARRIVED, old.arrivedAt())
                .notes(old.notes())
                .companions(companions, Map.of());
        old.failure().ifPresent(entry::failed);
        old.duplicateOf().ifPresent(entry::duplicateOf);
        new WriteLedger(hdfs, Clock.systemUTC()).close(unit, List.of(entry)).forEach(events);
    }

    /** Generations have no gaps. 0.1 may have stopped while it copied one, after a later one had landed. */
    private void closeGapBefore(FileRef file) throws IOException {
        FileHistory history = new FileHistory(hdfs);
        int first = file.generation();
        while (first > 1
                && !history.isOpen(generation(file, first - 1))
                && history.entry(generation(file, first - 1)).isEmpty()) {
            first--;
        }
        Failure failure = new Failure("landing", "missing-on-hdfs", Message.of("migration.no-record"));
        for (int number = first; number < file.generation(); number++) {
            FileRef missing = generation(file, number);
            UnitRef unit = UnitRef.of(missing);
            new WriteLedger(hdfs, Clock.systemUTC())
                    .write(unit, List.of(LedgerEntry.of(unit, missing).failed(failure)));
        }
    }

    private static FileRef generation(FileRef file, int number) {
        return new FileRef(file.dataset(), file.fileId(), number, file.name());
    }
}
