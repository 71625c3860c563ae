package io.landfall.job.landing.history;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.LostFile;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the next generation of a file free for the entry that ends it, while the unit that replaces it is being sealed.
 * A reservation is a claim that is never landed.
 */
public final class Reservations {
    /** Stands before the id of the unit, in place of a command's id. */
    private static final String PREFIX = "replaced by ";

    private final Hdfs hdfs;
    private final FileHistory history;

    public Reservations(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
    }

    /** The unit that a claim reserves a generation for, if it does. */
    public static Optional<UnitRef> owner(Claim claim) {
        return claim.reprocess()
                .map(Claim.Reprocess::command)
                .filter(command -> command.startsWith(PREFIX) && UnitRef.isId(command.substring(PREFIX.length())))
                .map(command -> new UnitRef(claim.about(), command.substring(PREFIX.length())));
    }

    /**
     * Reserves a generation after all others, also after one that is being processed again; the same one if it is repeated.
     *
     * @return empty if the file no longer counts with this content, or soon may not
     */
    public Optional<FileRef> reserve(LedgerEntry old, UnitRef owner) throws IOException {
        FileRef file = old.file();
        releaseUnused(file.dataset(), file.fileId());
        while (true) {
            FileHistory.OfFile known = history.of(file.dataset(), file.fileId());
            boolean isStable = old.unit().equals(owner.id())
                    || known.newestSealed()
                            .filter(entry -> entry.sha256().equals(old.sha256()))
                            .isPresent();
            for (int generation : known.open()) {
                FileRef open = new FileRef(file.dataset(), file.fileId(), generation, file.name());
                Optional<UnitRef> reserved = ownerOf(open);
                if (reserved.equals(Optional.of(owner))) {
                    return Optional.of(open);
                }
                isStable &= generation <= file.generation()
                        || (reserved.isEmpty() && history.keepsContent(open, old.sha256()));
            }
            if (!isStable) {
                return Optional.empty();
            }
            FileRef next = new FileRef(file.dataset(), file.fileId(), known.next(), file.name());
            if (hdfs.writeNew(Layout.claim(UnitRef.of(next)), Json.bytes(claim(next, old, owner)))) {
                if (history.entry(next).isEmpty()) {
                    return Optional.of(next);
                }
                hdfs.delete(Layout.claim(UnitRef.of(next))); // claimed and closed by others meanwhile
            }
        }
    }

    private static Claim claim(FileRef next, LedgerEntry old, UnitRef owner) {
        return new Claim(
                UnitRef.of(next),
                LocalDate.ofInstant(old.modified(), ZoneOffset.UTC),
                old.contractSha256(),
                List.of(new ClaimedFile(
                        next, old.bytes(), old.modified(), old.modified(), Optional.empty(), List.of())),
                Optional.of(new Claim.Reprocess(
                        PREFIX + owner.id(), old.file().generation(), Optional.empty(), Map.of(), true)));
    }

    /** Frees a file whose reservation outlived its unit: after a restart, that unit failed or was decided otherwise. */
    public boolean releaseUnused(String dataset, String fileId) throws IOException {
        FileRef last = new FileRef(
                dataset, fileId, Math.max(1, history.of(dataset, fileId).next() - 1), "");
        Optional<UnitRef> owner = ownerOf(last);
        boolean isUnused = owner.isPresent() && !history.isOpen(owner.get());
        if (isUnused) {
            hdfs.delete(Layout.claim(UnitRef.of(last)));
        }
        return isUnused;
    }

    private Optional<UnitRef> ownerOf(FileRef file) throws IOException {
        return LostFile.read(hdfs, Layout.claim(UnitRef.of(file)), Claim.class).flatMap(Reservations::owner);
    }
}
