package io.landfall.job.landing.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.job.landing.copy.Inputs.Input;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.inspection.Witness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scanning host saw a file with a time that is one second before the one on this host. */
class TimesOfHostsTest {
    private static final Input SCANNED = new Input("notes", "a.csv", 3, Instant.ofEpochSecond(1_000));

    /** Of "abc", from FIPS 180. */
    private static final String SHA256 = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    @TempDir
    Path inbox;

    @TempDir
    Path root;

    private void write(String content, long second) {
        try {
            Path file = Files.createDirectories(inbox.resolve("notes")).resolve("a.csv");
            Files.setLastModifiedTime(Files.writeString(file, content), FileTime.fromMillis(second * 1_000));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private InboxReader mount() {
        return new InboxReader(inbox.toString(), Set.of());
    }

    private Optional<String> copy(InboxReader reader, Witness witness) throws Exception {
        Hdfs hdfs = Hdfs.connect("file://" + root);
        return new CopyFile(new AllInputs(reader, hdfs), hdfs)
                .copy(SCANNED, false, "raw/copy", () -> witness)
                .map(CopyFile.Copy::sha256);
    }

    @Test
    void copiesTheFileUnlessItChangesMeanwhile() throws Exception {
        write("abc", 1_001);
        assertThat(copy(mount(), Witness.NONE)).contains(SHA256);
        assertThat(copy(mount(), (block, length) -> write("abd", 1_002))).isEmpty();
        write("abcd", 1_001);
        assertThat(copy(mount(), Witness.NONE)).isEmpty();
    }

    @Test
    void takesAnotherTimeOnALocalDiskForAChange() throws Exception {
        write("abc", 1_001);
        InboxReader disk = new InboxReader(
                inbox.toString(), Set.of(Files.getFileStore(inbox).type()));
        assertThat(copy(disk, Witness.NONE)).isEmpty();
        assertThat(disk.isLanded(SCANNED, SHA256)).isFalse();
    }

    @Test
    void recognisesTheLandedFileButNoCorrectionOfTheSameSize() throws Exception {
        write("abc", 1_001);
        assertThat(mount().isLanded(SCANNED, SHA256)).isTrue();
        write("abd", 1_001);
        assertThat(mount().isLanded(SCANNED, SHA256)).isFalse();
    }
}
