package io.landfall.job.arrival.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.job.arrival.FolderRulesBuilder;
import io.landfall.job.arrival.InboxWatchDriver;
import io.landfall.job.arrival.folder.MountedInbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DiskPaceTest {
    @TempDir
    Path root;

    @Test
    @EnabledOnOs(OS.LINUX)
    void aLargeInboxRestsAsSoonAsItsFilesHaveSettled() throws IOException {
        Path sales = Files.createDirectory(root.resolve("sales"));
        for (int n = 0; n < 2_000; n++) {
            Files.writeString(sales.resolve(n + ".csv"), "1");
        }
        List<ScanPace> pace = new ArrayList<>();
        InboxWatchDriver watch = new InboxWatchDriver(
                        new MountedInbox(root, ""), FolderRulesBuilder.of("sales", "**.csv"))
                .paced(clock -> {
                    pace.add(new DiskPace(root, Duration.ofSeconds(10), clock));
                    return pace.get(0);
                });

        assertThat(watch.names(0)).isEmpty();
        assertThat(watch.names(5)).isEmpty();
        assertThat(watch.names(10)).hasSize(2_000);
        assertThat(watch.names(11)).isEmpty();
        assertThat(pace.get(0).begin()).isEqualTo(ScanPace.Extent.NOTHING);
        watch.close();
    }

    /** The clock stands still meanwhile, so only the kernel's report can end the rest. */
    @ParameterizedTest
    @ValueSource(strings = {"sales/north/may.csv", "sales/north/june.csv", "sales/south/may.csv"})
    @EnabledOnOs(OS.LINUX)
    @Timeout(60)
    void restsUntilAFileIsWritten(String path) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("sales/north")).resolve("may.csv"), "1");
        List<ScanPace> pace = new ArrayList<>();
        InboxWatchDriver watch = new InboxWatchDriver(
                        new MountedInbox(root, ""), FolderRulesBuilder.of("sales", "**.csv"))
                .paced(clock -> {
                    pace.add(new DiskPace(root, Duration.ofSeconds(10), clock));
                    return pace.get(0);
                });
        for (int second = 0; second <= 100; second++) {
            watch.look(second);
        }
        assertThat(pace.get(0).begin()).isEqualTo(ScanPace.Extent.NOTHING);

        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), "22");
        while (pace.get(0).begin() == ScanPace.Extent.NOTHING
                && !Thread.currentThread().isInterrupted()) {
            Thread.onSpinWait();
        }

        assertThat(watch.names(100)).isEmpty();
        assertThat(watch.names(110)).containsExactly(path.substring("sales/".length()));
        watch.close();
    }
}
