package io.landfall.job.landing.generation;

import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.LostFile;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the next generation of a file free for the entry that ends it, while its change is being committed.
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

    /** A generation of a file that is reserved. Any writer may use it, since only one can commit the next change. */
    public Optional<FileRef> find(FileHistory.OfFile known) throws IOException {
        for (int generation : known.closed().isEmpty() ? List.<Integer>of() : known.open()) {
            FileRef open = generation(known, generation);
            if (ownerOf(open).isPresent()) {
                return Optional.of(open);
            }
        }
        return Optional.empty();
    }

    /**
     * Reserves the next generation of a closed file; empty if that is taken by now.
     *
     * @param owner the id of the unit that is being sealed, if one is
     */
    public Optional<FileRef> reserve(FileHistory.OfFile known, Optional<String> owner) throws IOException {
        FileRef next = generation(known, known.next());
        Claim claim = claim(next, known.newest().orElseThrow(), new UnitRef(next.dataset(), owner.orElse(next.key())));
        if (hdfs.writeNew(Layout.claim(claim.unit()), Json.bytes(claim))) {
            if (history.entry(next).isEmpty()) {
                return Optional.of(next);
            }
            hdfs.delete(Layout.claim(claim.unit())); // claimed and closed by others meanwhile
        }
        return Optional.empty();
    }

    private static FileRef generation(FileHistory.OfFile known, int number) {
        FileRef file = known.newest().orElseThrow().file();
        return new FileRef(file.dataset(), file.fileId(), number, file.name());
    }

    private static Claim claim(FileRef next, LedgerEntry old, UnitRef owner) {
        return new Claim(
                UnitRef.of(next),
                LocalDate.ofInstant(old.modified(), ZoneOffset.UTC),
                old.contractSha256(),
                List.of(new ClaimedFile(
                        next, old.bytes(), old.modified(), old.modified(), Optional.empty(), List.of(), Map.of())),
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
