package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.History;
import io.landfall.contract.layout.FileRef;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files are put back, deleted and renamed, under a contract with a series and one without. Each test has a month of its own. */
@SuppressWarnings("NullAway.Init") // start() sets the fields
class FolderChangesTest {
    private static final Duration SETTLE = Duration.ofMillis(200);
    private static final long RANGE_BYTES = 1 << 20;

    @TempDir
    Path folder;

    private RunningJob job;
    private Hdfs hdfs;

    @BeforeEach
    void start(TestInfo test) throws Exception {
        contract("folder-series", "{property: landfall.series, value: additions}");
        contract("folder-plain", "");
        contract("folder-cleared", "{property: landfall.after, value: delete}");
        job = RunningJob.start(test, folder, folder.resolve("datasets"), SETTLE, RANGE_BYTES);
        hdfs = job.store();
    }

    @AfterEach
    void stop() {
        job.close();
    }

    private void contract(String dataset, String property) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("datasets")).resolve(dataset + ".odcs.yaml"),
                """
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties: [{name: day, logicalType: date}, {name: item, logicalType: string}, {name: amount, logicalType: integer}]
                customProperties: [%s]
                """.formatted(dataset, property));
    }

    private Path send(String dataset, String name, int month, int amount) throws Exception {
        String before = counting(dataset, name);
        job.drop(
                dataset,
                name,
                "day,item,amount\n2026-0%d-01,tea,10\n2026-0%<d-02,jam,11\n2026-0%<d-03,oil,%d\n"
                        .formatted(month, amount)
                        .getBytes(StandardCharsets.UTF_8));
        job.runUntil(
                "the rows of " + name, () -> !Set.copyOf(List.of(before, "")).contains(counting(dataset, name)));
        return job.inbox().resolve(dataset).resolve(name);
    }

    /** The hashes of the contents that count under a name. */
    private String counting(String dataset, String name) throws IOException {
        return History.read(hdfs, dataset).state().counting().stream()
                .filter(version -> version.name().equals(name))
                .map(version -> version.stored().sha256())
                .collect(Collectors.joining());
    }

    private boolean isGone(String dataset, String name) throws IOException {
        return History.read(hdfs, dataset)
                .state()
                .place(FileRef.idOf(dataset, name))
                .orElseThrow()
                .gone();
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder-series", "folder-plain"})
    void anEarlierVersionThatIsPutBackCountsAgain(String dataset) throws Exception {
        Path file = send(dataset, "may.csv", 5, 12);
        String first = counting(dataset, "may.csv");
        Path kept = Files.createLink(folder.resolve(dataset + "-may"), file);
        send(dataset, "may.csv", 5, 13);

        Files.move(kept, file, StandardCopyOption.ATOMIC_MOVE);

        job.runUntil("the first version", () -> counting(dataset, "may.csv").equals(first));
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder-series", "folder-plain"})
    void aDeletedFileCountsWithAMarkUntilItIsBack(String dataset) throws Exception {
        Path file = send(dataset, "feb.csv", 2, 12);

        Path away = Files.move(file, folder.resolve(dataset + "-feb"));
        job.runUntil("the mark", () -> isGone(dataset, "feb.csv"));
        assertThat(counting(dataset, "feb.csv")).hasSize(64);

        Files.move(away, file);
        job.runUntil("the end of the mark", () -> !isGone(dataset, "feb.csv"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder-series", "folder-plain"})
    void aRenamedFileIsEditedWithoutAQuestion(String dataset) throws Exception {
        Path file = send(dataset, "b.csv", 6, 12);
        Files.move(file, file.resolveSibling("june.csv"));
        job.runUntil("the new name", () -> !counting(dataset, "june.csv").isEmpty());

        send(dataset, "june.csv", 6, 13);

        assertThat(counting(dataset, "june.csv") + counting(dataset, "b.csv")).hasSize(64);
        assertThat(History.read(hdfs, dataset).state().doubted()).isEmpty();
    }

    @Test
    @Tag("heavy")
    void marksWhatLeftWhileTheJobWasDownButNotWhatLandfallRemoved() throws Exception {
        String dataset = "folder-cleared";
        Path cleared = send(dataset, "cleared.csv", 1, 12);
        job.runUntil("its removal", () -> Files.notExists(cleared));
        contract(dataset, "");
        job.startAnew(folder.resolve("datasets"));
        send(dataset, "deleted.csv", 3, 12);

        // The running job only sees that the inbox is away, and the next one knows nothing of the file.
        Path away = Files.move(job.inbox(), folder.resolve("away"));
        Files.delete(away.resolve(dataset).resolve("deleted.csv"));
        job.startAnew(folder.resolve("datasets"));
        Files.move(away, job.inbox(), StandardCopyOption.ATOMIC_MOVE);

        job.runUntil("the mark", () -> isGone(dataset, "deleted.csv"));
        assertThat(isGone(dataset, "cleared.csv")).isFalse();
    }
}
