package io.landfall.job.landing.commit;

import io.landfall.contract.internal.event.Endings;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds where the ledger differs from a state. For the ledger, a path counts by its newest entry that is sealed or withdrawn; it
 * can name neither single rows nor a second version of a path.
 */
final class LedgerGaps {
    private final Hdfs hdfs;
    private final String dataset;
    private final StateAfter state;
    private final Map<String, LedgerEntry> own = new HashMap<>();
    private final Map<String, FileHistory.OfFile> known = new HashMap<>();

    /** Takes the entries that are about to be written as written. */
    LedgerGaps(Hdfs hdfs, String dataset, StateAfter state, List<LedgerEntry> entries) {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.state = state;
        entries.forEach(entry -> own.put(entry.file().fileId(), entry));
    }

    FileHistory.OfFile generations(String path) throws IOException {
        FileHistory.OfFile found = known.get(path);
        if (found == null) {
            found = new FileHistory(hdfs).of(dataset, path);
            LedgerEntry entry = own.get(path);
            if (entry != null) {
                int number = entry.file().generation();
                found = new FileHistory.OfFile(
                        Stream.concat(found.closed().stream(), Stream.of(entry))
                                .sorted(Comparator.comparing(each -> each.file().generation()))
                                .toList(),
                        found.open().stream().filter(open -> open != number).toList(),
                        Math.max(found.next(), number + 1));
            }
            known.put(path, found);
        }
        return found;
    }

    /** An accepted version of a path that needs a sealed entry, and can get one. */
    Optional<Version> unsealed(String path) throws IOException {
        for (Version version : state.at(path)) {
            if (StateAfter.isAccepted(version) && needsEntry(version)) {
                return Optional.of(version);
            }
        }
        return Optional.empty();
    }

    private boolean needsEntry(Version version) throws IOException {
        FileRef stored = version.stored().file();
        FileHistory.OfFile home = generations(stored.fileId());
        Optional<LedgerEntry> entry = home.closed().stream()
                .filter(each -> each.file().generation() == stored.generation())
                .findFirst();
        if (entry.isEmpty()) {
            return false;
        }
        boolean isStated = home.newestSealed().equals(entry)
                ? version.decision().doubt().isPresent()
                        || entry.get().codedNotes().stream().noneMatch(Entries::isDoubt)
                : entry.get().status() == Status.SEALED
                        && generations(version.path())
                                .newestSealed()
                                .filter(this::counts)
                                .isPresent();
        return !isStated && canBeRead(version, entry.get());
    }

    /** A new generation must neither hide a question about reading, nor repeat an attempt that has failed. */
    private boolean canBeRead(Version version, LedgerEntry entry) throws IOException {
        Place.Outcome outcome = state.place(version.path()).map(Place::outcome).orElse(Place.Outcome.READ);
        boolean hasFailed = outcome == Place.Outcome.FAILED
                && generations(version.path())
                        .newest()
                        .filter(newest -> newest.bytes() == entry.bytes()
                                || newest.sha256().isEmpty())
                        .isPresent();
        return outcome != Place.Outcome.ASKS
                && !hasFailed
                && entry.raw().isPresent()
                && hdfs.exists(entry.raw().get().path());
    }

    private boolean counts(LedgerEntry entry) {
        return state.storedIn(entry).filter(StateAfter::isAccepted).isPresent();
    }

    /** The sealed entry of a path whose rows no longer count. Expiry needs no entry. */
    private Optional<LedgerEntry> ended(String path) throws IOException {
        return generations(path)
                .newestSealed()
                .filter(entry -> !counts(entry))
                .filter(entry -> state.of(entry)
                        .filter(version -> version.status() != Decision.Status.EXPIRED)
                        .isPresent());
    }

    /** Whether a path is to end together with the sealed entry of its successor, so that the ledger never has both or neither. */
    boolean awaitsSuccessor(String path) throws IOException {
        Optional<Version> successor = ended(path).flatMap(state::of).flatMap(state::inPlaceOf);
        return successor.isPresent() && needsEntry(successor.get());
    }

    /** Makes the entry without rows that a path lacks, given its generation. */
    Optional<Function<FileRef, LedgerEntry.Builder>> missing(String path) throws IOException {
        Optional<LedgerEntry> newest = generations(path).newest();
        Optional<LedgerEntry> ended = ended(path);
        if (ended.isPresent()) {
            return Optional.of(file -> end(file, ended.get(), newest.orElseThrow()));
        }
        Optional<String> asked = newest.flatMap(LedgerEntry::question).map(Question::id);
        if (asked.isPresent()) {
            return asked.flatMap(Doubt::versionOf)
                    .flatMap(state::version)
                    .filter(version -> !StateAfter.isAccepted(version) && version.status() != Decision.Status.WAITING)
                    .map(any -> file -> Entries.withoutRows(newest.orElseThrow(), UnitRef.of(file), file)
                            .failed(Entries.refused()));
        }
        Optional<Version> waiting = state.held(path)
                .filter(version -> version.status() == Decision.Status.WAITING
                        && version.path().equals(path))
                .filter(any -> state.place(path).orElseThrow().outcome() == Place.Outcome.READ);
        Optional<Doubt> doubt = waiting.flatMap(version -> version.decision().doubt());
        if (doubt.isEmpty()) {
            return Optional.empty();
        }
        return new FileHistory(hdfs)
                .entry(waiting.orElseThrow().stored().file())
                .map(read -> file -> Entries.withoutRows(read, UnitRef.of(file), file)
                        .failed(Entries.asking(doubt.get().question())));
    }

    private LedgerEntry.Builder end(FileRef file, LedgerEntry ended, LedgerEntry newest) {
        LedgerEntry.Builder entry = Entries.withoutRows(newest, UnitRef.of(file), file)
                .sender(ended.sender())
                .content(Optional.empty(), ended.sha256())
                .companions(KeptCompanion.seen(newest.companions()), Map.of())
                .layout(Optional.empty())
                .answers(Map.of())
                .supersedes(Optional.of(ended.file().generation()));
        Message reason = state.of(ended)
                        .filter(version -> version.status() == Decision.Status.WITHDRAWN)
                        .isPresent()
                ? Message.of("commit.withdrawn")
                : Endings.KEPT;
        return state.of(ended)
                .flatMap(state::inPlaceOf)
                .filter(next -> !next.stored().file().fileId().equals(file.fileId()))
                .map(next -> entry.replacedBy(Entries.successor(next)))
                .orElseGet(() -> entry.withdrawn().codedNotes(List.of(reason)));
    }
}
