package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventType;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.job.config.JobSettings;
import io.landfall.rows.hdfs.Hdfs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A job is lost between a seal and its next checkpoint, with events that had not reached Kafka. */
@Tag("heavy")
class LostEventsTest {
    private static final Duration SETTLE = Duration.ofMillis(200);
    private static final Duration NEVER = Duration.ofDays(1_000);
    private static final int RANGE_BYTES = 1 << 20;
    private static final FileRef FILE = new FileRef("counts", FileRef.idOf("counts", "a.csv"), 1, "a.csv");

    @Test
    void theNextJobPublishesThemAlthoughNeitherInboxNorQueueHasTheFile(@TempDir Path folder) throws Exception {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        Files.writeString(datasets.resolve("counts.odcs.yaml"), """
                apiVersion: v3.1.0
                kind: DataContract
                id: counts
                name: Counts
                version: 1.0.0
                status: active
                schema:
                  - name: counts
                    properties:
                      - {name: item, logicalType: string}
                      - {name: pieces, logicalType: integer}
                """);
        Path file = Files.createDirectories(folder.resolve("inbox/counts")).resolve(FILE.name());
        Files.writeString(file, "item,pieces\nbolt,3\n");
        try (RealHdfs hdfs = RealHdfs.shared()) {
            CollectedEvents.clear();
            Hdfs stored = Hdfs.connect(hdfs.root());
            AppliedContracts.apply(stored, datasets);
            JobSettings settings = RunningJob.settings(hdfs.root(), folder, SETTLE, RANGE_BYTES);
            FlinkDriver first = new FlinkDriver(SharedFlink.cluster(), settings, NEVER);
            StageEvent lost = awaitSealed();
            first.stop();
            Files.delete(file);
            CollectedEvents.all().remove(lost);

            FlinkDriver next = new FlinkDriver(SharedFlink.cluster(), settings);

            assertThat(awaitSealed()).isEqualTo(lost);
            RunningJob.await(
                    "the removal of its marker",
                    () -> stored.names("flink/taken").isEmpty());
            next.stop();
        }
    }

    private static StageEvent awaitSealed() throws Exception {
        RunningJob.await(
                "the seal", () -> RunningJob.event(FILE, EventType.FILE_SEALED).isPresent());
        return RunningJob.event(FILE, EventType.FILE_SEALED).orElseThrow();
    }
}
