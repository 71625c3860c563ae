package io.landfall.job.upgrade.audit;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.audit.AuditLayout;
import io.landfall.contract.internal.upgrade.audit.AuditProgress;
import io.landfall.contract.internal.upgrade.audit.LateAudit;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.LostFile;
import io.landfall.job.ledger.Commits;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The late audit of one dataset. It writes only the files of {@link AuditLayout}, and continues from them after a restart. It holds the
 * lock of the history only to read the state. Not safe for several threads.
 */
final class AuditDataset {
    /** A file that ends the process, as by a lack of memory, must not end it at each start. */
    private static final int MAX_ATTEMPTS = 3;

    /** A DataNode may come back, or an admin may restore a raw copy. */
    private static final Duration RETRY_AFTER = Duration.ofHours(6);

    /** The list of passed generations may be long, so it is written once for so many. */
    private static final int MAX_UNSAVED = 200;

    private static final Logger LOG = LoggerFactory.getLogger(AuditDataset.class);

    private record Passed(Set<String> generations) {}

    private final Hdfs hdfs;
    private final String dataset;
    private final Auditor auditor;
    private final Clock clock;
    private final Set<String> passed = new TreeSet<>();
    private final List<String> unsaved = new ArrayList<>();
    private final Set<String> failed = new HashSet<>();
    private final Deque<Version> due = new ArrayDeque<>();
    private AuditProgress progress;
    private long plannedChange = -1;
    private Instant nextRetry = Instant.MAX;
    private String unit = "";
    private Map<String, LedgerEntry> entriesOfUnit = Map.of();

    /** Reads how far an earlier process came. If that is damaged, files are audited again. */
    AuditDataset(Hdfs hdfs, String dataset, Auditor auditor, Clock clock) throws IOException {
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.auditor = auditor;
        this.clock = clock;
        progress = LostFile.read(hdfs, path(AuditLayout.PROGRESS), AuditProgress.class)
                .orElse(AuditProgress.NONE);
        LostFile.read(hdfs, path(AuditLayout.PASSED), Passed.class)
                .ifPresent(saved -> passed.addAll(saved.generations()));
        progress.passed().forEach(this::pass);
    }

    /** Finds the files that are due, and removes the results of those that no longer count. Cheap if no change was committed. */
    void plan() throws IOException {
        long change = Commits.of(hdfs).read(dataset, DatasetState::number);
        if (!clock.instant().isBefore(nextRetry)) {
            failed.clear();
            nextRetry = Instant.MAX;
        } else if (change == plannedChange) {
            return;
        }
        List<Version> counting = Commits.of(hdfs).read(dataset, DatasetState::counting);
        Set<String> names = withoutOutdatedResults(counting);
        List<Version> unknown = counting.stream()
                .filter(version -> !version.stored().file().wasCollected())
                .filter(version -> !passed.contains(key(version)) && !failed.contains(key(version)))
                .filter(version ->
                        !names.contains(AuditLayout.finding(version.stored().file())))
                // The interrupted audit is first, so that no other one takes its place in the progress.
                .sorted(Comparator.comparing((Version version) -> !key(version).equals(progress.current()))
                        .thenComparing(version -> version.stored().unit())
                        .thenComparing(AuditDataset::key))
                .toList();
        due.clear();
        for (Version version : unknown) {
            if (entry(version).map(AuditDataset::needsAudit).orElse(true)
                    || names.contains(AuditLayout.failure(version.stored().file()))) {
                due.add(version);
            } else {
                pass(key(version));
            }
        }
        if (!due.isEmpty()) {
            note(progress.current(), progress.attempts());
        } else if (names.contains(AuditLayout.PROGRESS) || unsaved.size() >= MAX_UNSAVED) {
            finish();
        }
        forgetEntries();
        plannedChange = change;
    }

    /** Without a layout each line is a row, as under a strict contract. */
    private static boolean needsAudit(LedgerEntry entry) {
        return entry.statement().isEmpty() && entry.layout().isPresent();
    }

    /** Returns the names that the folder had. */
    private Set<String> withoutOutdatedResults(List<Version> counting) throws IOException {
        Set<String> keys = counting.stream().map(AuditDataset::key).collect(Collectors.toSet());
        failed.retainAll(keys);
        Set<String> names = new HashSet<>(hdfs.names(AuditLayout.folder(dataset)));
        for (String name : names) {
            if (AuditLayout.generation(name).filter(key -> !keys.contains(key)).isPresent()) {
                hdfs.delete(path(name));
            }
        }
        return names;
    }

    boolean hasNext() {
        return !due.isEmpty();
    }

    /** Audits the next file that is due. */
    void auditNext() throws IOException {
        Version version = due.element();
        FileRef file = version.stored().file();
        if (counts(version)) {
            int attempts = file.key().equals(progress.current()) ? progress.attempts() : 0;
            if (attempts >= MAX_ATTEMPTS) {
                // As a finding it is final, while a failure is tried again.
                Message problem = Message.of("late-audit.interrupted").with("attempts", attempts);
                report(version, AuditLayout.finding(file), LateAudit.failed(problem));
            } else {
                note(file.key(), attempts + 1);
                // Only the end of the job counts as an attempt, and not an outage of HDFS that this process survives.
                progress = new AuditProgress(due.size(), List.of(), file.key(), attempts);
                keep(version, audit(version));
            }
        }
        due.remove();
        if (due.isEmpty()) {
            finish();
        }
    }

    private Optional<LateAudit> audit(Version version) throws IOException {
        Optional<LedgerEntry> entry = entry(version);
        if (entry.isEmpty()) {
            return Optional.of(LateAudit.failed(Message.of("late-audit.no-entry")
                    .with(
                            "path",
                            Layout.ledger(new UnitRef(dataset, version.stored().unit())))));
        }
        return needsAudit(entry.get()) ? auditor.audit(entry.get()) : Optional.empty();
    }

    private void keep(Version version, Optional<LateAudit> result) throws IOException {
        FileRef file = version.stored().file();
        if (result.isPresent() && result.get().group() == LateAudit.Group.UNAUDITED) {
            report(version, AuditLayout.failure(file), result.get());
            if (failed.isEmpty()) {
                nextRetry = clock.instant().plus(RETRY_AFTER);
            }
            failed.add(file.key());
            return;
        }
        if (result.isPresent()) {
            report(version, AuditLayout.finding(file), result.get());
        }
        hdfs.delete(path(AuditLayout.failure(file)));
        if (result.isEmpty()) {
            pass(file.key());
        }
    }

    /** An erasure ends the version first, and then removes its results. So one of the two removes what is written meanwhile. */
    private void report(Version version, String name, LateAudit audit) throws IOException {
        hdfs.write(path(name), Json.bytes(audit));
        if (counts(version)) {
            LOG.info("the audit lists {} of {} as {}", key(version), dataset, audit.group());
        } else {
            hdfs.delete(path(name));
        }
    }

    private boolean counts(Version version) throws IOException {
        return Commits.of(hdfs)
                .read(
                        dataset,
                        state -> state.version(version.id())
                                .filter(now -> state.counts(now) && key(now).equals(key(version)))
                                .isPresent());
    }

    /** Empty if it is missing or damaged. Files of one unit follow each other, so their ledger file is read once. */
    private Optional<LedgerEntry> entry(Version version) throws IOException {
        String wanted = version.stored().unit();
        if (!wanted.equals(unit)) {
            Map<String, LedgerEntry> entries = new HashMap<>();
            try {
                hdfs.ledger()
                        .entries(new UnitRef(dataset, wanted))
                        .orElse(List.of())
                        .forEach(entry -> entries.put(entry.file().key(), entry));
            } catch (UncheckedIOException e) {
                LOG.warn("the ledger file of the unit {} of {} is damaged, so its files are listed", wanted, dataset);
            }
            entriesOfUnit = entries;
            unit = wanted;
        }
        return Optional.ofNullable(entriesOfUnit.get(key(version)));
    }

    private void forgetEntries() {
        unit = "";
        entriesOfUnit = Map.of();
    }

    private void pass(String key) {
        if (passed.add(key)) {
            unsaved.add(key);
        }
    }

    private void note(String current, int attempts) throws IOException {
        if (unsaved.size() >= MAX_UNSAVED) {
            savePassed();
        }
        hdfs.write(path(AuditLayout.PROGRESS), Json.bytes(new AuditProgress(due.size(), unsaved, current, attempts)));
    }

    private void finish() throws IOException {
        savePassed();
        hdfs.delete(path(AuditLayout.PROGRESS));
        progress = AuditProgress.NONE;
        forgetEntries();
    }

    private void savePassed() throws IOException {
        if (!unsaved.isEmpty()) {
            passed.retainAll(Commits.of(hdfs)
                    .read(
                            dataset,
                            state -> state.versions().stream()
                                    .map(AuditDataset::key)
                                    .collect(Collectors.toSet())));
            hdfs.write(path(AuditLayout.PASSED), Json.bytes(new Passed(passed)));
            unsaved.clear();
        }
    }

    private String path(String name) {
        return AuditLayout.path(dataset, name);
    }

    private static String key(Version version) {
        return version.stored().file().key();
    }
}
