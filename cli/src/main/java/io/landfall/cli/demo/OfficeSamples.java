package io.landfall.cli.demo;

import io.landfall.contract.event.EventData;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.store.ContractFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The offices of the demo: their monthly sales, a corrected copy that waits for a decision, and forms that are consolidated.
 * A file that the ledger has is neither sent nor awaited again, so a second run keeps what people have decided.
 */
final class OfficeSamples {
    static final String SALES = "demo-sales";
    static final String COSTS = "demo-costs";
    private static final String CORRECTED = "South 2026-03 corrected.csv";
    private static final String REPORT = "the report of " + COSTS;

    private final Path samples;
    private final Path inbox;
    private final Set<String> datasets = new HashSet<>();
    private final Set<String> sent = new HashSet<>();

    /** Paths below the inbox, and the report. */
    private final Set<String> awaited = new TreeSet<>();

    private final List<String> failures = new ArrayList<>();

    OfficeSamples(Path samples, Path inbox) {
        this.samples = samples.resolve("offices");
        this.inbox = inbox;
    }

    /** Adds the datasets and sends their files. Leaves out one that was deleted, or whose id another dataset has. */
    void begin(ContractFiles hdfs, List<? extends FileOutcome> ledger) throws IOException {
        ledger.forEach(entry -> sent.add(path(entry.file())));
        DemoDatasets.add(samples, hdfs).forEach(contract -> datasets.add(contract.dataset()));
        for (String dataset : datasets) {
            try (Stream<Path> files = Files.walk(samples.resolve(dataset))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    send(file, samples.relativize(file).toString());
                }
            }
        }
        if (awaitsFilesOf(COSTS)) {
            awaited.add(REPORT);
        }
        sendCorrectionIfDue();
    }

    void take(EventData event) throws IOException {
        if (event instanceof EventData.FileSealed sealed) {
            awaited.remove(path(sealed.file()));
        } else if (event instanceof EventData.FileFailed failed) {
            if (awaited.remove(path(failed.file())) && failed.question().isEmpty()) {
                failures.add(path(failed.file()) + " failed: " + failed.message());
            }
        } else if (event instanceof EventData.ReportFailed failed) {
            if (failed.dataset().equals(COSTS) && awaited.remove(REPORT)) {
                failures.add(REPORT + " failed: " + failed.message());
            }
        } else if (event instanceof EventData.ReportReady ready
                && ready.dataset().equals(COSTS)) {
            awaited.remove(REPORT); // not its delivery: a chat may have chosen other datasets
        }
        sendCorrectionIfDue();
    }

    boolean has(String dataset) {
        return datasets.contains(dataset);
    }

    boolean isOver() {
        return awaited.isEmpty() || !failures.isEmpty();
    }

    /** What has failed, or else what is still on its way. */
    List<String> problems() {
        return isOver() ? failures : List.of("not finished in time: " + String.join(", ", awaited));
    }

    /** If it came with its original, either of the two could be the one that waits. */
    private void sendCorrectionIfDue() throws IOException {
        if (has(SALES) && !awaitsFilesOf(SALES)) {
            send(samples.resolve(CORRECTED), SALES + "/South/" + CORRECTED);
        }
    }

    private void send(Path sample, String path) throws IOException {
        if (sent.add(path)) {
            DemoFiles.copy(sample, inbox.resolve(path));
            awaited.add(path);
        }
    }

    private boolean awaitsFilesOf(String dataset) {
        return awaited.stream().anyMatch(path -> path.startsWith(dataset + "/"));
    }

    private static String path(FileRef file) {
        return file.dataset() + "/" + file.name();
    }
}
