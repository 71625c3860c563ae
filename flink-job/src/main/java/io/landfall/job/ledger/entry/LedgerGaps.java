package io.landfall.job.ledger.entry;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.event.Endings;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.KeptCompanion;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.hdfs.Hdfs;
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
 * can name neither single rows nor a second version of a path, so it names the one that was modified last.
 */
public final class LedgerGaps {
    private static final Comparator<Version> BY_AGE = Comparator.comparing(Version::modified)
            .thenComparingInt(version -> version.id().length())
            .thenComparing(Version::id);

    private final Hdfs hdfs;
    private final DatasetContract contract;
    private final StateAfter state;
    private final Map<String, LedgerEntry> own = new HashMap<>();
    private final Map<String, FileHistory.OfFile> known = new HashMap<>();

    /** Takes the entries that are about to be written as written. */
    public LedgerGaps(Hdfs hdfs, DatasetContract contract, StateAfter state, List<LedgerEntry> entries) {
        this.hdfs = hdfs;
        this.contract = contract;
        this.state = state;
        entries.forEach(entry -> own.put(entry.file().fileId(), entry));
    }

    public FileHistory.OfFile generations(String path) throws IOException {
        FileHistory.OfFile found = known.get(path);
        if (found == null) {
            found = new FileHistory(hdfs).of(contract.dataset(), path);
            LedgerEntry entry = own.get(path);
            if (entry != null) {
                int number = entry.file().generation();
                found = new FileHistory.OfFile(
                        Stream.concat(found.closed().stream(), Stream.of(entry))
                                .sorted(Comparator.comparingInt(
                                        each -> each.file().generation()))
                                .toList(),
                        found.open().stream().filter(open -> open != number).toList(),
                        Math.max(found.next(), number + 1));
            }
            known.put(path, found);
        }
        return found;
    }

    /** The version of a path that needs a sealed entry, and can get one. */
    public Optional<Version> unsealed(String path) throws IOException {
        Optional<Version> latest = latest(path);
        return latest.isPresent() && needsEntry(latest.get()) ? latest : Optional.empty();
    }

    private Optional<Version> latest(String path) {
        return state.at(path).stream().filter(this::counts).max(BY_AGE);
    }

    /**
     * Readers of the ledger apply {@code sameKey} themselves. The ranges of a topic displace single rows of each other all the time,
     * which the ledger can't follow anyway.
     */
    private boolean counts(Version version) {
        return StateAfter.isAccepted(version)
                && (!state.isDisplaced(version.id())
                        || contract.arrival().publish().sameKey().isPresent()
                        || version.name().startsWith(FileRef.TOPIC));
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
                && (version.decision().doubt().isPresent()
                        || entry.get().codedNotes().stream().noneMatch(Entries::isDoubt));
        return !isStated && canBeRead(version, entry.get());
    }

    /** A new generation must not repeat an attempt that has failed. */
    private boolean canBeRead(Version version, LedgerEntry entry) throws IOException {
        boolean hasFailed = state.place(version.path())
                        .filter(place -> place.outcome().isUnread())
                        .isPresent()
                && generations(version.path())
                        .newest()
                        .filter(newest -> isAttemptAt(entry, newest))
                        .isPresent();
        // SQL may give other rows each time, which wait for a closed period.
        boolean gaveOtherRows = state.at(version.path()).stream()
                .anyMatch(other -> other.rereads(version)
                        && other.stored().sealedAt().isAfter(version.stored().sealedAt())
                        && other.sender().equals(version.sender())
                        && other.stored().contract().equals(version.stored().contract())
                        && other.stored().corrections().equals(version.stored().corrections()));
        return !hasFailed
                && !gaveOtherRows
                && entry.raw().isPresent()
                && hdfs.exists(entry.raw().get().path());
    }

    private static boolean isAttemptAt(LedgerEntry entry, LedgerEntry failed) {
        return failed.contractSha256().equals(entry.contractSha256())
                && (failed.sha256().isEmpty()
                        ? failed.bytes() == entry.bytes() && failed.modified().equals(entry.modified())
                        : failed.sha256().equals(entry.sha256()));
    }

    private boolean counts(LedgerEntry entry) {
        return state.storedIn(entry).filter(this::counts).isPresent();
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
    public boolean awaitsSuccessor(String path) throws IOException {
        Optional<Version> successor = ended(path).flatMap(state::of).flatMap(state::inPlaceOf);
        return successor.isPresent() && unsealed(successor.get().path()).equals(successor);
    }

    /** Makes the entry without rows that a path lacks, given its generation. */
    public Optional<Function<FileRef, LedgerEntry.Builder>> missing(String path) throws IOException {
        Optional<LedgerEntry> newest = generations(path).newest();
        Optional<LedgerEntry> ended = ended(path);
        if (ended.isPresent()) {
            Message reason = reason(ended.get());
            return Optional.of(file -> end(file, ended.get(), newest.orElseThrow(), reason));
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

    private Message reason(LedgerEntry ended) throws IOException {
        if (state.of(ended)
                .filter(version -> version.status() == Decision.Status.WITHDRAWN)
                .isPresent()) {
            return Message.of("commit.withdrawn");
        }
        return Upgrade.isFinished(hdfs) ? Endings.KEPT : Endings.KEPT_DURING_UPGRADE;
    }

    private LedgerEntry.Builder end(FileRef file, LedgerEntry ended, LedgerEntry newest, Message reason) {
        LedgerEntry.Builder entry = Entries.withoutRows(newest, UnitRef.of(file), file)
                .sender(ended.sender())
                .content(Optional.empty(), ended.sha256())
                .companions(KeptCompanion.seen(newest.companions()), Map.of())
                .layout(Optional.empty())
                .answers(Map.of())
                .supersedes(Optional.of(ended.file().generation()));
        return state.of(ended)
                .flatMap(state::inPlaceOf)
                .filter(this::counts)
                .filter(next -> !next.stored().file().fileId().equals(file.fileId()))
                .map(next -> entry.replacedBy(Entries.successor(next)))
                .orElseGet(() -> entry.withdrawn().codedNotes(List.of(reason)));
    }
}
