package io.landfall.job.landing.unit;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.Original;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.correction.CarriedCorrections;
import io.landfall.rows.correction.CarriedCorrections.Reading;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.rows.inspection.LocalInspection;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.manifest.Manifest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a new generation takes over from the way in which its raw copy was read before. */
final class EarlierReading {
    private final Hdfs hdfs;
    private final FileHistory history;
    private final PinnedContracts contracts;

    EarlierReading(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.contracts = new PinnedContracts(hdfs);
    }

    /** Reads by the layout of the generation that a claim goes back to, with its notes and parameters. */
    Inspection again(Claim claim, InspectContent content, Original original) throws IOException {
        LedgerEntry earlier = history.source(claim).orElseThrow();
        // The entry also has what sealing noted and checked, which it will do again.
        Optional<LandedFile> landed = hdfs.read(
                        Layout.manifest(new UnitRef(claim.about(), earlier.unit()), claim.date()))
                .flatMap(LostFile.unlessDamaged(Manifest::read))
                .flatMap(manifest -> manifest.files().stream()
                        .filter(file -> file.file().key().equals(earlier.file().key()))
                        .findFirst());
        Inspection found =
                content.again(original, landed.map(LandedFile::layout).orElse(earlier.layout()));
        return new Inspection(
                found.charset(),
                found.header(),
                found.entries(),
                found.ranges(),
                landed.map(LandedFile::codedNotes).orElse(earlier.codedNotes()),
                found.companions(),
                found.layout(),
                earlier.parameters());
    }

    /** The file with corrections that fit the layout that was found anew. */
    ExaminedFile carryCorrections(Claim claim, DatasetContract contract, ExaminedFile file, RawCopy raw)
            throws IOException {
        Optional<KeptCompanion> kept =
                KeptCompanion.corrections(file.companions().companions());
        if (kept.isEmpty()) {
            return file;
        }
        LandedFile now = file.landed(Optional.of(raw), Optional.empty());
        LedgerEntry base = madeFor(claim.reprocess().orElseThrow().source(now.file()), kept);
        if (base.layout().equals(now.layout().map(TableLayout::withoutChecks))
                && base.contractSha256().equals(contract.sha256())) {
            return file;
        }
        Original original = hdfs.original(raw, now.bytes());
        DatasetContract old = contracts.of(claim.about(), base.contractSha256());
        LandedFile before = LocalInspection.again(
                old, now.file().name(), original, now.arrivedAt(), base.parameters(), base.layout());
        CarriedCorrections carried = CarriedCorrections.of(
                Corrections.read(hdfs, kept), original, new Reading(old, before), new Reading(contract, now));

        String path = Layout.raw(claim.unit(), claim.date()) + "/corrections.json";

        List<KeptCompanion> companions = new ArrayList<>(now.companions());
        companions.remove(kept.get());
        companions.add(carried.corrections()
                .write(hdfs, path, kept.get().fileName(), kept.get().modified()));
        Inspection noted = file.inspection().orElseThrow();
        for (Message note : carried.notes()) {
            noted = noted.withNote(note);
        }
        return new ExaminedFile(
                file.copied(),
                Optional.of(noted),
                Optional.empty(),
                new LandCompanions.Kept(companions, file.companions().parameters()));
    }

    /** The generation by whose row numbers corrections are stored: the first that was read with them, or else the last sealed one. */
    private LedgerEntry madeFor(FileRef file, Optional<KeptCompanion> corrections) throws IOException {
        List<LedgerEntry> closed = history.of(file.dataset(), file.fileId()).closed();
        return closed.stream()
                .filter(entry -> entry.corrections().equals(corrections)
                        && entry.timings().containsKey(LedgerEntry.LANDED))
                .findFirst()
                .or(() -> closed.stream()
                        .filter(entry -> entry.status() == Status.SEALED)
                        .reduce((older, newer) -> newer))
                .orElseThrow(() -> hdfs.notFound(Layout.ledger(file.dataset())));
    }
}
