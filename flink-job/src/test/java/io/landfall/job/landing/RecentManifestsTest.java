package io.landfall.job.landing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.layout.UnitRef;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.manifest.Manifest;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecentManifestsTest {
    private static final String PATH = "manifest.json";
    private static final Instant LANDED = Instant.parse("2026-03-02T10:00:00Z");

    @TempDir
    private Path folder;

    private Hdfs write(String root, String contractVersion, Instant modified) throws IOException {
        UnitRef unit = new UnitRef("days", "u0123456789abcdef");
        Manifest manifest = new Manifest(
                unit, LocalDate.of(2026, 3, 2), contractVersion, "", LANDED, List.of(), List.of(), Optional.empty());
        Path file = Files.write(Files.createDirectories(folder.resolve(root)).resolve(PATH), manifest.bytes());
        Files.setLastModifiedTime(file, FileTime.from(modified));
        return Hdfs.connect("file://" + folder.resolve(root));
    }

    @Test
    void parsesAManifestOnce() throws IOException {
        Hdfs hdfs = write("one", "1.0.0", LANDED);
        assertThat(RecentManifests.read(hdfs, PATH)).isSameAs(RecentManifests.read(hdfs, PATH));
    }

    @Test
    void readsAManifestAgainThatWasRewritten() throws IOException {
        RecentManifests.read(write("one", "1.0.0", LANDED), PATH);
        Hdfs hdfs = write("one", "2.0.0", LANDED.plusSeconds(1));
        assertThat(RecentManifests.read(hdfs, PATH).contractVersion()).isEqualTo("2.0.0");
    }

    @Test
    void keepsTheManifestsOfTwoRootsApart() throws IOException {
        RecentManifests.read(write("one", "1.0.0", LANDED), PATH);
        Hdfs other = write("other", "2.0.0", LANDED);
        assertThat(RecentManifests.read(other, PATH).contractVersion()).isEqualTo("2.0.0");
    }

    @Test
    void failsOnceAManifestIsRemoved() throws IOException {
        Hdfs hdfs = write("one", "1.0.0", LANDED);
        RecentManifests.read(hdfs, PATH);
        hdfs.delete(PATH);
        assertThatThrownBy(() -> RecentManifests.read(hdfs, PATH)).isInstanceOf(FileNotFoundException.class);
    }
}
