package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.job.arrival.FaultyUploads;
import io.landfall.job.arrival.FaultyUploads.Proof;
import io.landfall.job.arrival.FaultyUploads.Step;
import io.landfall.job.arrival.FaultyUploads.Upload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** 200 uploads that are slow, cut, overwritten or renamed midway, through the whole graph, in real time. */
@Tag("long")
class UploadsThroughTheJobTest {
    private static final long SEED = 20261121;
    private static final long SETTLE_MILLIS = 1_000;
    private static final Duration DEADLINE = Duration.ofMinutes(5);

    @TempDir
    static Path folder;

    private static RunningJob job;
    private static Path inbox;

    /** A step at its time. */
    private record Timed(long atMillis, Upload upload, Step step) {}

    @BeforeAll
    static void startsTheJob() throws Exception {
        job = RunningJob.on(SharedFlink.cluster(), folder, contracts(), Duration.ofMillis(SETTLE_MILLIS), 4 << 10);
        inbox = job.inbox();
    }

    @AfterAll
    static void stopsTheJob() throws Exception {
        job.close();
    }

    private static Path contracts() throws IOException {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        for (Proof proof : Proof.values()) {
            String columns = proof == Proof.PARQUET
                    ? "      - {name: n, logicalType: integer, required: true}\n"
                    : "      - {name: station, logicalType: string}\n      - {name: value, logicalType: integer}\n";
            String form = proof == Proof.PARQUET
                    ? "  - {property: landfall.format, value: parquet}\n"
                    : "  - {property: landfall.csv, value: {delimiter: ;"
                            + (proof == Proof.TRAILER ? ", trailer: {prefix: ИТОГО, rowsField: 2}" : "") + "}}\n";
            Files.writeString(
                    datasets.resolve(proof.dataset() + ".odcs.yaml"),
                    "apiVersion: v3.1.0\nkind: DataContract\nid: " + proof.dataset()
                            + "\nversion: 1.0.0\nstatus: active\nschema:\n  - name: rows\n    properties:\n" + columns
                            + "customProperties:\n  - {property: landfall.filePattern, value: '*'}\n" + form
                            + (proof == Proof.CHECKSUM ? "  - {property: landfall.checksum, value: sha256}\n" : ""));
        }
        return datasets;
    }

    @Test
    void noneIsAcceptedInPartAndEachIsAcceptedInTheEnd() throws Exception {
        List<Upload> uploads = FaultyUploads.plan(SEED, 200, SETTLE_MILLIS);
        Set<String> statesThatWere = perform(uploads);
        Instant deadline = Instant.now().plus(DEADLINE);
        for (Upload upload : uploads) {
            if (!upload.whole().isEmpty()) {
                String last =
                        FaultyUploads.sha256(upload.whole().get(upload.whole().size() - 1));
                while (newest(upload)
                        .filter(entry -> entry.sha256().equals(last))
                        .isEmpty()) {
                    assertThat(Instant.now())
                            .as("seed %d: %s %s", SEED, upload.course(), upload.name())
                            .isBefore(deadline);
                    LockSupport.parkNanos(100_000_000);
                }
            }
        }
        int sealed = 0;
        for (Proof proof : Proof.values()) {
            Set<String> whole = new HashSet<>();
            uploads.stream()
                    .filter(upload -> upload.proof() == proof)
                    .flatMap(upload -> upload.whole().stream())
                    .forEach(content -> whole.add(FaultyUploads.sha256(content)));
            for (LedgerEntry entry : entries(proof.dataset())) {
                if (entry.status() == Status.SEALED) {
                    sealed++;
                    assertThat(proof == Proof.NONE ? statesThatWere : whole)
                            .as("seed %d: %s", SEED, entry.file())
                            .contains(entry.sha256());
                }
            }
        }
        System.out.printf("200 uploads through the job, seed %d: %d generations sealed, 0 in part%n", SEED, sealed);
    }

    /** Performs all steps at their times; gives the hash of each content that a file ever had. */
    private static Set<String> perform(List<Upload> uploads) throws IOException {
        List<Timed> steps = new ArrayList<>();
        for (Upload upload : uploads) {
            long at = upload.startMillis();
            for (Step step : upload.steps()) {
                at += step.afterMillis();
                steps.add(new Timed(at, upload, step));
            }
        }
        steps.sort(Comparator.comparingLong(Timed::atMillis));
        Set<String> states = new HashSet<>();
        long start = System.nanoTime();
        for (Timed timed : steps) {
            long due = start + timed.atMillis() * 1_000_000;
            for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            Path dataset =
                    Files.createDirectories(inbox.resolve(timed.upload().proof().dataset()));
            timed.step().perform(dataset);
            Path changed = dataset.resolve(timed.step().changes());
            if (Files.exists(changed)) {
                states.add(FaultyUploads.sha256(Files.readAllBytes(changed)));
            }
        }
        return states;
    }

    private static Optional<LedgerEntry> newest(Upload upload) throws IOException {
        Optional<LedgerEntry> newest = Optional.empty();
        for (int generation = 1; ; generation++) {
            Optional<LedgerEntry> next = job.entry(upload.proof().dataset(), upload.name(), generation);
            if (next.isEmpty()) {
                return newest;
            }
            newest = next;
        }
    }

    private static List<LedgerEntry> entries(String dataset) throws IOException {
        return ReadLedger.all(job.store(), dataset);
    }
}
