package io.landfall.deployer.status;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.internal.history.OpenFiles;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads from HDFS what became of each file: the ledger for files that are done, the queue for those on their way. */
public final class LedgerReader {
    private static final String ARRIVED = "arrived";
    private static final String LANDED = "landed";

    private final WebHdfs hdfs;
    private final Ledger ledger;

    /** A reader below Landfall's root. */
    public LedgerReader(WebHdfs hdfs) {
        this.hdfs = hdfs;
        this.ledger = new Ledger(new WebHdfsFiles(hdfs));
    }

    /** The newest generation of every file, by dataset and name, from what was read before. */
    List<FileStatus> files(List<DatasetFiles> datasets) throws IOException, InterruptedException {
        Map<String, FileStatus> newest = new HashMap<>();
        for (DatasetFiles dataset : datasets) {
            dataset.entries().forEach(entry -> keep(newest, dataset.status(entry)));
        }
        for (String dataset : datasets(Layout.QUEUE)) {
            for (OpenFiles.OpenFile file : OpenFiles.of(new WebHdfsFiles(hdfs), dataset)) {
                keep(
                        newest,
                        new FileStatus(
                                dataset,
                                file.fileId(),
                                file.generation(),
                                file.name(),
                                file.landed() ? LANDED : ARRIVED,
                                Optional.empty(),
                                Optional.empty()));
            }
        }
        return newest.values().stream()
                .sorted(Comparator.comparing(FileStatus::dataset).thenComparing(FileStatus::name))
                .toList();
    }

    /** The newest ledger entry of every file. */
    public List<LedgerEntry> newestEntries() throws IOException, InterruptedException {
        List<LedgerEntry> entries = new ArrayList<>();
        for (String dataset : datasets(Layout.LEDGER)) {
            entries.addAll(ledger.newest(dataset));
        }
        return entries;
    }

    List<DatasetFiles> datasets() throws IOException, InterruptedException {
        List<DatasetFiles> all = new ArrayList<>();
        for (String dataset : datasets(Layout.LEDGER)) {
            all.add(DatasetFiles.of(new WebHdfsFiles(hdfs), dataset, ledger.newest(dataset)));
        }
        return all;
    }

    private List<String> datasets(String folder) throws IOException, InterruptedException {
        return hdfs.list(folder).stream()
                .map(WebHdfs.Entry::name)
                .filter(dataset -> !dataset.equals(Layout.PROBE))
                .toList();
    }

    /** What an entry says for people. */
    static FileStatus status(LedgerEntry entry) {
        return new FileStatus(
                entry.file().dataset(),
                entry.file().fileId(),
                entry.file().generation(),
                entry.file().name(),
                entry.question().isPresent() ? "waiting" : stage(entry.status()),
                entry.status() == LedgerEntry.Status.SEALED ? Optional.of(entry.rows()) : Optional.empty(),
                message(entry));
    }

    private static String stage(LedgerEntry.Status status) {
        return switch (status) {
            case SEALED -> "sealed";
            case FAILED -> "failed";
            case DUPLICATE -> "duplicate";
            case CORRECTION -> "correction";
            case WITHDRAWN -> "withdrawn";
        };
    }

    private static Optional<String> message(LedgerEntry entry) {
        if (entry.question().isPresent()) {
            return Optional.of("an answer: " + entry.question().get().text().english());
        }
        if (entry.status() == LedgerEntry.Status.CORRECTION || entry.status() == LedgerEntry.Status.WITHDRAWN) {
            return Optional.of(String.join("; ", entry.notes()));
        }
        if (entry.status() == LedgerEntry.Status.SEALED && entry.rows().read() == 0) {
            return Optional.of("the file has no rows");
        }
        if (entry.status() == LedgerEntry.Status.SEALED && entry.rows().stored() == 0) {
            return Optional.of(entry.rejectsByRule().entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(rule -> "none of its rows is stored; most broke the rule " + rule.getKey())
                    .orElse("none of its rows is stored"));
        }
        if (!Unusual.of(entry).isEmpty()) {
            return Optional.of("it looks unusual, so confirm or withdraw it: "
                    + Message.all(Unusual.of(entry)).english());
        }
        return entry.failure()
                .map(LedgerEntry.Failure::message)
                .or(() -> entry.duplicateOf().map(other -> String.join("; ", entry.notes())));
    }

    /** Keeps the newer generation, and of one generation the later stage. */
    private static void keep(Map<String, FileStatus> newest, FileStatus status) {
        newest.merge(status.fileId(), status, (known, other) -> {
            boolean isLater = other.generation() > known.generation()
                    || (other.generation() == known.generation()
                            && known.stage().equals(ARRIVED));
            return isLater ? other : known;
        });
    }

    static boolean isUnderway(FileStatus file) {
        return file.stage().equals(ARRIVED) || file.stage().equals(LANDED);
    }
}
