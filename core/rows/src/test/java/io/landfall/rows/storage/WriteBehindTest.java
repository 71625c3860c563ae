package io.landfall.rows.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.storage.WriteBehind.PendingFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class WriteBehindTest {
    private static final long SEED = 20261226;

    private final CompletableFuture<Boolean> failed = new CompletableFuture<>();
    private final CompletableFuture<Boolean> diskIsBack = new CompletableFuture<>();
    private Path folder;
    private WriteBehind writes;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary;
        writes = WriteBehind.start(Hdfs.connect(folder.toUri().toString()), () -> failed.complete(true));
    }

    @AfterEach
    void end() {
        diskIsBack.complete(true);
        writes.close();
    }

    @Test
    void letsTheCallerGoOnWhileTheDiskStalls() throws IOException {
        byte[] content = new byte[1_000_000];
        new Random(SEED).nextBytes(content);
        writes.then(diskIsBack::join);

        PendingFile file = writes.create("part");
        file.write(content[0]);
        for (int from = 1; from < content.length; from += 70_000) {
            file.write(content, from, Math.min(70_000, content.length - from));
        }
        file.publish();

        assertThat(file.getPos()).isEqualTo(content.length);
        assertThat(folder).isEmptyDirectory();
        diskIsBack.complete(true);
        writes.await();
        assertThat(Files.readAllBytes(folder.resolve("part")))
                .as("seed %s", SEED)
                .isEqualTo(content);
    }

    @Test
    void makesTheCallerWaitWhenTooMuchIsNotWritten() throws Exception {
        writes.then(diskIsBack::join);
        PendingFile file = writes.create("part");
        file.write(new byte[WriteBehind.MOST_BYTES]);
        FutureTask<Boolean> publishing = new FutureTask<>(() -> {
            file.publish();
            return true;
        });
        Thread caller = new Thread(publishing);

        caller.start();
        while (caller.isAlive() && caller.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }

        assertThat(publishing).isNotDone();
        diskIsBack.complete(true);
        assertThat(publishing.get()).isTrue();
    }

    @Test
    void doesNothingAfterAFailure() throws Exception {
        writes.then(diskIsBack::join);
        writes.then(() -> {
            throw new IOException("the disk is full");
        });
        writes.create("part").publish();

        diskIsBack.complete(true);

        assertThatThrownBy(writes::await).isInstanceOf(IOException.class).hasMessageContaining("the disk is full");
        assertThatThrownBy(() -> writes.create("other")).hasMessageContaining("the disk is full");
        assertThat(failed.get()).isTrue();
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void leavesNothingOfFilesThatAreNotPublished() throws IOException {
        writes.create("discarded").discard();
        writes.await();
        assertThat(folder).isEmptyDirectory();

        writes.create("forgotten");
        writes.await();
        assertThat(folder).isNotEmptyDirectory();
        writes.close();

        assertThat(folder).isEmptyDirectory();
        assertThat(failed).isNotDone();
    }
}
