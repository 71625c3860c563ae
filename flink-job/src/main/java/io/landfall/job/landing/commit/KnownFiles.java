package io.landfall.job.landing.commit;

import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.job.landing.history.FileHistory;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Looks files up in the state of their dataset, and reads the ledger entries that it names. */
public final class KnownFiles {
    private final Hdfs hdfs;
    private final Commits commits;
    private final FileHistory history;

    public KnownFiles(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.commits = Commits.of(hdfs);
        this.history = new FileHistory(hdfs);
    }

    public Optional<KnownFile> of(String dataset, String path) throws IOException {
        return commits.read(dataset, state -> state.place(path).map(place -> KnownFile.of(state, place)));
    }

    /** The file at a path, or all files in the order of their arrival. */
    public List<KnownFile> all(String dataset, Optional<String> path) throws IOException {
        return path.isPresent()
                ? of(dataset, path.get()).stream().toList()
                : commits.read(
                        dataset,
                        state -> state.places().stream()
                                .map(place -> KnownFile.of(state, place))
                                .toList());
    }

    /** The entry of a generation that the state names. */
    public LedgerEntry entry(FileRef file) throws IOException {
        return history.entry(file).orElseThrow(() -> hdfs.notFound(Layout.ledger(UnitRef.of(file))));
    }

    /** The entry of a generation that a person names. */
    public Optional<LedgerEntry> entry(String dataset, String path, long generation) throws IOException {
        return generation < 1
                ? Optional.empty()
                : history.entry(new FileRef(dataset, path, Math.toIntExact(generation), ""));
    }

    /**
     * The wanted entries from which files can be processed again: that of each active version, and a newest one that is unread. The latter stands for a version with its bytes.
     *
     * @param among the versions whose entries are read
     */
    public List<LedgerEntry> sources(
            String dataset, Optional<String> path, Predicate<Version> among, Predicate<LedgerEntry> wanted)
            throws IOException {
        List<LedgerEntry> found = new ArrayList<>();
        for (KnownFile file : all(dataset, path)) {
            Optional<LedgerEntry> unread =
                    file.isUnread() ? Optional.of(entry(file.place().file())) : Optional.empty();
            for (Version version : file.active()) {
                if (among.test(version)
                        && !unread.map(LedgerEntry::sha256)
                                .equals(Optional.of(version.stored().sha256()))) {
                    Optional.of(entry(version.stored().file())).filter(wanted).ifPresent(found::add);
                }
            }
            unread.filter(wanted).ifPresent(found::add);
        }
        return found;
    }

    /** The version that a generation brought, processed again or saw again, wherever it is now. */
    public Optional<Version> versionOf(LedgerEntry entry) throws IOException {
        String path = entry.file().fileId();
        String key = entry.file().key();
        return commits.read(
                entry.file().dataset(),
                state -> state.versionsWith(entry.sha256()).stream()
                        .filter(version -> version.path().equals(path)
                                || version.id().startsWith(path)
                                || version.stored().file().fileId().equals(path)
                                || state.place(path)
                                        .filter(place ->
                                                place.gone() && place.version().equals(version.id()))
                                        .isPresent())
                        .max(Comparator.comparing(
                                        (Version version) -> version.id().equals(key)
                                                || version.stored().file().key().equals(key))
                                .thenComparing(version -> version.status() == Decision.Status.ACCEPTED)));
    }

    /** The accepted version of a generation, or else the current one of the path if that has the same sender. */
    public Optional<Version> accepted(String dataset, String path, Optional<Long> generation) throws IOException {
        Optional<LedgerEntry> seen = entry(dataset, path, generation.orElse(0L));
        Optional<Version> named = seen.isEmpty() ? Optional.empty() : versionOf(seen.get());
        if (named.filter(version -> version.status() == Decision.Status.ACCEPTED)
                .isPresent()) {
            return named;
        }
        return of(dataset, path)
                .flatMap(KnownFile::current)
                .filter(current -> named.isEmpty() || named.get().sender().equals(current.sender()));
    }

    /** The entry whose rejected rows can be corrected: the newest if it failed for their number, or else that of an accepted version. */
    public Optional<LedgerEntry> correctable(String dataset, String path, Optional<Long> generation)
            throws IOException {
        Optional<Version> version = accepted(dataset, path, generation);
        Optional<KnownFile> unread = of(dataset, path).filter(KnownFile::isUnread);
        if (unread.isPresent()) {
            LedgerEntry newest = entry(unread.get().place().file());
            if (newest.failure()
                            .filter(failure -> failure.reason().equals("too-many-rejected"))
                            .isPresent()
                    && (generation.isEmpty() || version.isEmpty() || hasSameRecords(path, generation.get(), newest))) {
                return Optional.of(newest);
            }
        }
        return version.isEmpty()
                ? Optional.empty()
                : Optional.of(entry(version.get().stored().file()));
    }

    /** Whether a generation has the records of an entry, under the same numbers. */
    public boolean hasSameRecords(String path, long generation, LedgerEntry entry) throws IOException {
        String dataset = entry.file().dataset();
        Optional<LedgerEntry> seen = entry(dataset, path, generation);
        Optional<String> repeated = seen.flatMap(LedgerEntry::duplicateOf);
        return (repeated.isPresent() ? history.entry(new UnitRef(dataset, repeated.get()).file()) : seen)
                .filter(other -> other.sha256().equals(entry.sha256())
                        && other.layout().equals(entry.layout())
                        && other.rows().read() == entry.rows().read())
                .isPresent();
    }
}
