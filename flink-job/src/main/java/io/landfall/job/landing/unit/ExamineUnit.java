package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.copy.CopiedFile;
import io.landfall.job.landing.copy.CopyFile;
import io.landfall.job.landing.copy.CopyFiles;
import io.landfall.job.landing.copy.Inputs;
import io.landfall.job.landing.copy.OpenProofs;
import io.landfall.job.landing.copy.RawCopies;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Copies the files of a unit, finds those that repeat others, and examines the rest under one contract. */
final class ExamineUnit {
    private final Hdfs hdfs;
    private final CopyFiles copies;
    private final ExamineFile eachFile;

    /** A unit's files under one contract, before their copies are kept. */
    record Examined(
            DatasetContract contract,
            RawCopies copied,
            List<ExaminedFile> files,
            Map<FileRef, LedgerEntry> older,
            Map<FileRef, FileRef> repeated) {}

    ExamineUnit(Hdfs hdfs, Inputs inputs, long rangeBytes) {
        CopyFile copy = new CopyFile(inputs, hdfs);
        this.hdfs = hdfs;
        this.copies = new CopyFiles(hdfs, inputs, copy, rangeBytes);
        this.eachFile = new ExamineFile(hdfs, copies, new LandCompanions(copy, hdfs), rangeBytes);
    }

    ExamineFile files() {
        return eachFile;
    }

    Examined copyAndExamine(Claim claim, DatasetContract contract, OpenProofs proofs) throws IOException {
        return examine(
                claim, contract, copies.copy(claim, contract, Layout.raw(claim.unit(), claim.date()), proofs), proofs);
    }

    Examined again(Claim claim, DatasetContract contract, RawCopies copied) throws IOException {
        return examine(claim, contract, copied, OpenProofs.NONE);
    }

    /** Only a file that goes on makes later ones with its content duplicates. */
    private Examined examine(Claim claim, DatasetContract contract, RawCopies copied, OpenProofs proofs)
            throws IOException {
        Neighbours neighbours = eachFile.neighbours(claim, contract, copied.files());
        Map<FileRef, ExaminedFile> early = new HashMap<>();
        for (CopiedFile file : contract.arrival().companions().isEmpty() ? List.<CopiedFile>of() : copied.files()) {
            // Companions are part of the content.
            early.put(file.file(), eachFile.examine(claim, contract, file, copied.single(), proofs, neighbours));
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
                    : eachFile.examine(claim, contract, file, copied.single(), proofs, neighbours);
            files.add(examined);
            if (examined.failure().isEmpty()) {
                known.goesOn(file);
            }
        }
        return new Examined(contract, copied, files, older, repeated);
    }

    /** Keeps the copies of the files. */
    static List<LandedFile> keep(Examined unit) throws IOException {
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
}
