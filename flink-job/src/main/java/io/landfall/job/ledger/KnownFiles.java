package io.landfall.job.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.comparison.ChangedLookups;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.internal.upgrade.audit.LateAudits;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.history.file.FileLookup;
import io.landfall.history.file.KnownFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Looks files up in the state of their dataset, and reads the ledger entries that it names. */
public final class KnownFiles implements FileLookup {
    private final Hdfs hdfs;
    private final Commits commits;
    private final FileHistory history;

    public KnownFiles(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.commits = Commits.of(hdfs);
        this.history = new FileHistory(hdfs);
    }

    @Override
    public <T> T read(String dataset, Function<DatasetState, T> reader) throws IOException {
        return commits.read(dataset, reader);
    }

    @Override
    public Optional<LedgerEntry> find(FileRef file) throws IOException {
        return history.entry(file);
    }

    @Override
    public LedgerEntry entry(FileRef file) throws IOException {
        return history.entry(file).orElseThrow(() -> hdfs.notFound(Layout.ledger(UnitRef.of(file))));
    }

    /** Whether a version of some files looked values up in a dataset that has changed since. */
    public Predicate<Version> withChangedLookups(DatasetContract contract, List<KnownFile> files) throws IOException {
        ChangedLookups lookups = new ChangedLookups();
        lookups.read(
                hdfs,
                contract,
                files.stream().flatMap(file -> file.accepted().stream()).toList());
        return version -> lookups.outdate(version.stored(), contract);
    }

    /** Whether a version counts, and its late audit is in one of some groups. */
    public Predicate<Version> listedIn(String dataset, Set<LateAudit.Group> groups) throws IOException {
        LateAudits audits = LateAudits.read(hdfs, dataset);
        Set<String> ids = read(dataset, DatasetState::counting).stream()
                .filter(version -> audits.of(version)
                        .filter(audit -> groups.contains(audit.group()))
                        .isPresent())
                .map(Version::id)
                .collect(Collectors.toSet());
        return version -> ids.contains(version.id());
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
}
