package io.landfall.job.event;

import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.event.EventData.FileCleared;
import io.landfall.contract.event.EventData.FileCorrected;
import io.landfall.contract.event.EventData.FileFailed;
import io.landfall.contract.event.EventData.FileLanded;
import io.landfall.contract.event.EventData.FileSealed;
import io.landfall.contract.event.EventData.FileValidated;
import io.landfall.contract.event.EventData.FileWithdrawn;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.RowCounts;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.flink.metrics.Counter;
import org.apache.flink.metrics.MetricGroup;

/**
 * Metrics from file events: files by dataset and stage, rows by dataset and outcome, landed bytes and oversized files. The
 * counters of a dataset are registered at 0 at the start, so that Prometheus sees the first file as an increase, or with
 * its first event if it is declared later.
 */
final class EventCounts {
    private static final Set<String> STAGES =
            Set.of("waiting", "asking", "arrived", "landed", "sealed", "corrected", "withdrawn", "failed", "cleared");
    private static final Set<String> OUTCOMES = Set.of("read", "stored", "quarantined", "skipped");

    private final Map<String, Of> datasets = new HashMap<>();
    private final MetricGroup group;
    private final Supplier<Set<String>> declared;

    /** Label for files without a contract. Folder names are untrusted and never used as labels. */
    private final Of none;

    /**
     * Registers the counters.
     *
     * @param declared names of the datasets that have a contract now
     */
    EventCounts(MetricGroup metrics, Supplier<Set<String>> declared) {
        this.group = metrics.addGroup("landfall");
        this.declared = declared;
        declared.get().forEach(dataset -> datasets.put(dataset, Of.dataset(group, dataset)));
        this.none = Of.dataset(group, Layout.NO_DATASET);
    }

    /** The counters of a dataset. */
    private record Of(Map<String, Counter> files, Map<String, Counter> rows, Counter landedBytes, Counter oversized) {
        static Of dataset(MetricGroup all, String dataset) {
            MetricGroup group = all.addGroup("dataset", dataset);
            Map<String, Counter> files = new HashMap<>();
            // Metric stage_files{dataset, stage}: Files by stage: waiting, asking, arrived, landed, sealed,
            // corrected, withdrawn, failed or cleared.
            STAGES.forEach(
                    stage -> files.put(stage, group.addGroup("stage", stage).counter("files")));
            Map<String, Counter> rows = new HashMap<>();
            // Metric outcome_rows{dataset, outcome}: Rows of sealed files: read, stored, quarantined or skipped.
            OUTCOMES.forEach(outcome ->
                    rows.put(outcome, group.addGroup("outcome", outcome).counter("rows")));
            // Metric landedBytes{dataset}: Bytes that were copied to HDFS.
            // Metric oversizedFiles{dataset}: Files that were larger than their contract expects.
            return new Of(files, rows, group.counter("landedBytes"), group.counter("oversizedFiles"));
        }

        void file(String stage) {
            Objects.requireNonNull(files.get(stage)).inc();
        }

        void rows(RowCounts counts) {
            count("read", counts.read());
            count("stored", counts.stored());
            count("quarantined", counts.quarantined());
            count("skipped", counts.skipped());
        }

        private void count(String outcome, long more) {
            Objects.requireNonNull(rows.get(outcome)).inc(more);
        }
    }

    /** Counts one event. Events without a file are ignored. */
    void count(EventData event) {
        if (event instanceof FileArrived arrived) {
            of(arrived.file().dataset()).file(arrived.state() == ArrivalState.WAITING ? "waiting" : "arrived");
        } else if (event instanceof FileLanded landed) {
            Of of = of(landed.file().dataset());
            of.file("landed");
            of.landedBytes().inc(landed.bytes());
        } else if (event instanceof FileValidated validated) {
            if (validated.codedNotes().stream().anyMatch(OversizedNote::matches)) {
                of(validated.file().dataset()).oversized().inc();
            }
        } else if (event instanceof FileSealed sealed) {
            Of of = of(sealed.file().dataset());
            of.file("sealed");
            of.rows(sealed.rows());
        } else if (event instanceof FileFailed failed) {
            of(failed.file().dataset()).file(failed.question().isPresent() ? "asking" : "failed");
        } else if (event instanceof FileCorrected corrected) {
            of(corrected.file().dataset()).file("corrected");
        } else if (event instanceof FileWithdrawn withdrawn) {
            of(withdrawn.file().dataset()).file("withdrawn");
        } else if (event instanceof FileCleared cleared) {
            of(cleared.file().dataset()).file("cleared");
        }
    }

    private Of of(String dataset) {
        Of known = datasets.get(dataset);
        if (known == null && declared.get().contains(dataset)) {
            known = Of.dataset(group, dataset);
            datasets.put(dataset, known);
        }
        return known == null ? none : known;
    }
}
