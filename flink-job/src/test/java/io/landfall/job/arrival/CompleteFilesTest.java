package io.landfall.job.arrival;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.job.arrival.folder.MountedInbox;
import io.landfall.job.arrival.pace.AnnouncedFiles;
import io.landfall.job.arrival.pace.DiskPace;
import io.landfall.job.arrival.pace.ScanPace;
import io.landfall.job.arrival.pace.UploadWatch;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Which files need not settle. */
class CompleteFilesTest {
    /** Of the text "abc", from RFC 1321 and FIPS 180. */
    private static final String MD5 = "900150983cd24fb0d6963f7d28e17f72";

    private static final String SHA256 = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    private final Path folder;
    private final Path sales;
    private final InboxWatchDriver watch;

    CompleteFilesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.sales = Files.createDirectories(folder.resolve("inbox/sales"));
        this.watch = new InboxWatchDriver(
                new MountedInbox(folder.resolve("inbox"), ""), FolderRulesBuilder.of("sales", "**"));
    }

    @Test
    void theFirstScanTakesExactlyTheAnnouncedVersions() throws IOException {
        String root = Hdfs.scratchRoot(Files.createDirectory(folder.resolve("store")));
        Announcements uploads = new Announcements(folder.resolve("inbox"), Hdfs.connect(root));
        Path single = Files.writeString(folder.resolve("single"), "abc");
        Path many = Files.createDirectory(folder.resolve("many"));
        for (String name : List.of("kept.csv", "grown.csv", "touched.csv")) {
            Files.writeString(many.resolve(name), "abc");
        }
        uploads.announce("sales/one.csv", single);
        uploads.announce("sales/may", many);
        Files.writeString(many.resolve("grown.csv"), "abcd");
        Files.setLastModifiedTime(many.resolve("touched.csv"), FileTime.fromMillis(1_000));
        Files.createLink(sales.resolve("other.csv"), single);
        Files.move(single, sales.resolve("one.csv"));
        Files.move(many, sales.resolve("may"));

        watch.announce(new AnnouncedFiles(root).get());

        assertThat(watch.names(0)).containsExactlyInAnyOrder("one.csv", "may/kept.csv");
        assertThat(watch.names(10)).containsExactlyInAnyOrder("other.csv", "may/grown.csv", "may/touched.csv");
        assertThat(Hdfs.connect(root).names(Announcements.COMPLETE)).isEmpty();
    }

    @Test
    void aFileIsTakenAsSoonAsItMatchesItsChecksumFile() throws IOException {
        put("early.csv", "abc");
        put("late.csv", "ab");
        put("late.csv.sha256", SHA256);
        put("wrong.csv", "abd");
        put("wrong.csv.md5", MD5);
        assertThat(watch.names(0)).isEmpty();

        put("early.csv.md5", MD5);
        put("late.csv", "abc");

        assertThat(watch.names(1)).containsExactlyInAnyOrder("early.csv", "late.csv");
        assertThat(watch.names(20)).containsExactly("wrong.csv");
    }

    @Test
    void aRenamedFileSettlesDespiteItsChecksumFile() throws IOException {
        put("old.csv", "abc");
        put("old.csv.md5", MD5);
        assertThat(watch.names(0)).containsExactly("old.csv");

        Files.move(sales.resolve("old.csv"), sales.resolve("new.csv"));
        Files.move(sales.resolve("old.csv.md5"), sales.resolve("new.csv.md5"));

        assertThat(watch.names(1)).isEmpty();
        assertThat(watch.names(2)).isEmpty();
        assertThat(watch.names(11)).containsExactly("new.csv");
    }

    @Test
    @Timeout(60)
    void onlyAnUploadEndsThePauseBetweenScans() throws IOException, InterruptedException {
        Assumptions.assumeTrue(DiskPace.WATCHABLE.contains(CloudFolder.fileSystemOf(folder)));
        AtomicBoolean isAnnounced = new AtomicBoolean();
        Duration pause = Duration.ofMillis(200);
        try (UploadWatch uploads = new UploadWatch(folder.resolve("inbox"), ScanPace.ALWAYS, isAnnounced::get)) {
            watch.paced(clock -> uploads).scan(0);
            put("copied.csv", "abc");
            long begin = System.nanoTime();
            uploads.pause(pause);
            assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(pause.dividedBy(2));

            isAnnounced.set(true);
            put("uploaded.csv", "abc");
            uploads.pause(Duration.ofHours(1));
        }
    }

    private void put(String name, String content) throws IOException {
        Files.writeString(sales.resolve(name), content);
    }
}
