package io.landfall.publish.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.Layout;
import io.landfall.servers.FolderAsHdfs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerWatchTest {
    @Test
    void noticesEntriesChangesContractsAndALostHdfsAndNothingElse(@TempDir Path root) throws Exception {
        Path ledger = Files.createDirectories(root.resolve(Layout.ledger("sales")));
        Files.setLastModifiedTime(ledger, FileTime.fromMillis(0));
        LedgerWatch watch;
        try (FolderAsHdfs hdfs = new FolderAsHdfs(root)) {
            watch = new LedgerWatch(hdfs.client());
            watch.check();
            assertThat(notices(watch, 6)).isFalse();

            Files.createFile(ledger.resolve("unit.jsonl"));
            assertThat(notices(watch, 1)).isTrue();

            watch.expect("database", List.of("next.json", "other.json"));
            assertThat(notices(watch, 2)).isFalse();
            Files.createFile(root.resolve("next.json"));
            assertThat(notices(watch, 2)).isTrue();

            Files.createDirectories(root.resolve(Layout.CONTRACT_SETS));
            assertThat(notices(watch, 5)).isTrue();
            assertThat(notices(watch, 6)).isFalse();
        }
        assertThat(notices(watch, 1)).isTrue();
    }

    @Test
    void looksAtTheLedgerAsSoonAsTheJobIsNoLongerIdle(@TempDir Path root) throws Exception {
        Path idle = Files.createDirectories(root.resolve(Layout.JOB_IDLE));
        Files.createDirectories(root.resolve(Layout.ledger("sales")));
        try (FolderAsHdfs hdfs = new FolderAsHdfs(root)) {
            LedgerWatch watch = new LedgerWatch(hdfs.client());
            assertThat(notices(watch, 3)).isFalse();
            Files.delete(idle);
            assertThat(notices(watch, 1)).isTrue();
        }
    }

    private static boolean notices(LedgerWatch watch, int checks) throws InterruptedException {
        long seen = watch.changes();
        for (int check = 0; check < checks; check++) {
            watch.check();
        }
        return watch.awaitChange(seen, 0);
    }
}
