package io.landfall.job.landing.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.text.Sha256;
import io.landfall.job.RunningJob;
import io.landfall.job.arrival.ArrivalNotice.SettlingFile;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyEarlyTest {
    private static final String CONTRACT = """
        apiVersion: v3.1.0
        kind: DataContract
        id: notes
        version: 1.0.0
        status: active
        schema:
          - name: rows
            properties:
              - {name: id, logicalType: integer}
        """;
    private static final String SHA256 = Sha256.hex(CONTRACT.getBytes(StandardCharsets.UTF_8));
    private static final Input INPUT = new Input("notes", "a.csv", 5, Instant.ofEpochSecond(1_000));

    private final ExecutorService thread = Executors.newSingleThreadExecutor();

    @TempDir
    Path inbox;

    @TempDir
    Path root;

    private Hdfs hdfs;
    private Path file;
    private Future<?> offered;

    @BeforeEach
    void copy() throws Exception {
        hdfs = Hdfs.connect("file://" + root);
        hdfs.write(Layout.contract("notes", SHA256), CONTRACT.getBytes(StandardCharsets.UTF_8));
        file = Files.createDirectory(inbox.resolve("notes")).resolve("a.csv");
        write("id\n1\n");
        CopyEarly early = new CopyEarly(
                new JobSettings(hdfs.root(), inbox.toString(), Duration.ofSeconds(1), Duration.ofHours(1), 1 << 20),
                hdfs);
        offered = thread.submit(() -> {
            early.offer(new SettlingFile("notes", SHA256, INPUT.name(), INPUT.bytes(), INPUT.modified()));
            return null;
        });
        RunningJob.await(
                "the copy", () -> hdfs.list(Layout.SETTLING).stream().anyMatch(copy -> copy.bytes() == INPUT.bytes()));
    }

    @AfterEach
    void stop() {
        thread.shutdownNow();
    }

    @Test
    void landingTakesTheCopyOfAnUnchangedFileOnce() throws Exception {
        EarlyCopy copy = take().orElseThrow();
        offered.get(1, TimeUnit.MINUTES);

        assertThat(root.resolve(copy.path())).hasSameBinaryContentAs(file).hasDigest("SHA-256", copy.sha256());
        assertThat(take()).isEmpty();
    }

    @Test
    void otherBytesOfTheSameSizeAndTimeAreNoticed() throws Exception {
        write("id\n2\n");

        assertThat(take()).isEmpty();
        offered.get(1, TimeUnit.MINUTES);
        assertThat(hdfs.list(Layout.SETTLING)).isEmpty();
    }

    @Test
    void nothingStaysOfAFileThatIsTakenBack() throws Exception {
        Files.delete(file);
        offered.get(1, TimeUnit.MINUTES);

        assertThat(hdfs.list(Layout.SETTLING)).isEmpty();
    }

    private void write(String text) throws IOException {
        Path next = Files.writeString(inbox.resolve("next"), text);
        Files.setLastModifiedTime(next, FileTime.from(INPUT.modified()));
        Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Optional<EarlyCopy> take() throws Exception {
        return EarlyCopy.take(hdfs, new InboxReader(inbox.toString()), SHA256, INPUT, new KeptBytes(0));
    }
}
