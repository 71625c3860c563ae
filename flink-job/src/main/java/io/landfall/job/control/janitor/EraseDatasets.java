package io.landfall.job.control.janitor;

import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.form.saved.FormVersion;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.contract.store.ContractStore;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.Hdfs.Child;
import io.landfall.totals.mark.FormMistakes;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Erases the deleted datasets whose time is over. The mark becomes final first, so an undo never finds a part missing. Each sweep looks
 * at all erased datasets again, and so completes one that was interrupted.
 */
final class EraseDatasets {
    /** Each has a folder named after a dataset, or files with that name and a dot. What makes others work on it comes first. */
    private static final List<String> FOLDERS = List.of(
            Layout.QUEUE,
            "flink/taken",
            Layout.WITHDRAWN,
            Layout.LEDGER,
            HistoryLayout.FOLDER,
            Layout.RAW,
            "curated",
            "quarantine",
            Layout.TABLES,
            "content",
            "index",
            "collected",
            "flink/windows",
            Layout.PAUSED,
            Layout.FULL,
            Layout.SHOWN,
            Layout.DRAFTS,
            Layout.TOPIC_IDS,
            Layout.SOURCE_WARNINGS,
            "control/answers",
            "control/compared",
            "control/excused",
            "control/kept",
            "control/reports",
            FormMistakes.FOLDER,
            "contracts");

    private final Hdfs hdfs;
    private final Clock clock;

    EraseDatasets(Hdfs hdfs, Clock clock) {
        this.hdfs = hdfs;
        this.clock = clock;
    }

    /** A dataset waits for the next sweep while it has a unit that was queued after {@code idleSince}. */
    void erase(Instant idleSince, Sweep sweep) throws IOException {
        Set<String> due = new HashSet<>();
        for (Map.Entry<String, Deletion> each :
                new ContractStore(hdfs).deleted().entrySet()) {
            String dataset = each.getKey();
            if (each.getValue().canBeUndone(clock.instant()) || isBusy(dataset, idleSince)) {
                continue;
            }
            if (each.getValue().erased()
                    || sweep.isDryRun()
                    || new ApplyContracts(hdfs, clock).markErased(dataset, "the janitor")) {
                due.add(dataset);
            }
        }
        if (due.isEmpty()) {
            return;
        }
        for (String folder : FOLDERS) {
            for (Child child : hdfs.list(folder)) {
                if (due.contains(child.name().split("\\.", 2)[0])) {
                    remove(child, sweep);
                }
            }
        }
        templates(due, sweep);
    }

    private boolean isBusy(String dataset, Instant idleSince) throws IOException {
        return Stream.concat(hdfs.list(Layout.queue(dataset)).stream(), hdfs.list(Layout.queueOfMany(dataset)).stream())
                .anyMatch(child -> !child.folder() && child.modified().isAfter(idleSince));
    }

    /** Equal forms of several datasets share an archive. */
    private void templates(Set<String> due, Sweep sweep) throws IOException {
        Map<String, Boolean> isUnused = new HashMap<>();
        for (FormVersion form : new FormStore(hdfs).log()) {
            isUnused.merge(FormStore.archivePath(form.archive()), due.contains(form.dataset()), Boolean::logicalAnd);
        }
        for (Child archive : hdfs.list("forms/archives")) {
            if (isUnused.getOrDefault(archive.path(), false)) {
                remove(archive, sweep);
            }
        }
    }

    private void remove(Child child, Sweep sweep) throws IOException {
        count(child, sweep);
        if (!sweep.isDryRun()) {
            hdfs.deleteFolder(child.path());
        }
    }

    private void count(Child child, Sweep sweep) throws IOException {
        if (child.folder()) {
            hdfs.each(child.path(), below -> count(below, sweep));
        } else {
            sweep.count(child, Sweep.Kind.DELETED);
        }
    }
}
