package io.landfall.rows.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.rows.process.ChildJvm.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class ChildJvmTest {
    private static final Duration LIMIT = Duration.ofMillis(200);

    @Test
    void reachesAJarWhosePathHasAColonAndLeavesItThere(@TempDir Path flink, @TempDir Path temporary)
            throws IOException {
        Path folder = Files.createDirectory(flink.resolve("tm_host:6122"));
        Path jar = Files.writeString(folder.resolve("blob"), "classes");
        Path home = Files.createDirectory(temporary.resolve("home"));

        Path entry = ChildJvm.entry(jar, home);

        assertThat(entry.toString()).doesNotContain(":");
        assertThat(entry).hasContent("classes");
        FolderTree.remove(home);
        assertThat(jar).exists();
    }

    @Test
    void countsNoWaitingButEndsAStandstill(@TempDir Path home) throws Exception {
        try (ChildJvm child = shell("read line", home)) {
            long end = System.nanoTime() + 3 * LIMIT.toNanos();

            assertThat(child.await(() -> System.nanoTime() > end, LIMIT)).isEqualTo(Outcome.DONE);
            assertThat(child.await(() -> false, LIMIT, Duration.ZERO)).isEqualTo(Outcome.STALLED);
            child.send("end");
            assertThat(child.await(() -> false, LIMIT)).isEqualTo(Outcome.EXITED);
        }
    }

    @Test
    void givesEachRequestItsOwnProcessorTime(@TempDir Path home) throws Exception {
        try (ChildJvm child = shell("while :; do :; done", home)) {
            for (int request = 1; request <= 2; request++) {
                assertThat(child.await(() -> false, LIMIT)).isEqualTo(Outcome.OVER_LIMIT);
                assertThat(child.process().info().totalCpuDuration().orElseThrow())
                        .isGreaterThan(LIMIT.multipliedBy(request));
            }
        }
    }

    private static ChildJvm shell(String script, Path home) throws IOException {
        return new ChildJvm(new ProcessBuilder("/bin/sh", "-c", script).start(), home);
    }
}
