package io.landfall.bot.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {
    @TempDir
    private Path folder;

    /** Reports its space in megabytes. */
    private static final class Disk extends File {
        private static final long serialVersionUID = 1L;

        private final long size;
        private final long free;

        Disk(long size, long free) {
            super("disk");
            this.size = size;
            this.free = free;
        }

        @Override
        public long getTotalSpace() {
            return size << 20;
        }

        @Override
        public long getUsableSpace() {
            return free << 20;
        }
    }

    private InboxFolder inbox(File... disks) {
        return new InboxFolder(folder, "", name -> name, new FreeSpace(List.of(disks)), (path, staged) -> {});
    }

    private static InputStream megabytes(int count) {
        return new ByteArrayInputStream(new byte[count << 20]);
    }

    @Test
    void aFileNeedsTwiceItsSizeBesideTheReserveOfEachDiskThatHasASize() throws IOException {
        for (Disk disk : List.of(new Disk(1_000, 20 + 8), new Disk(900_000, 1024 + 8))) {
            InboxFolder inbox = inbox(new Disk(0, 0), disk, new Disk(1_000, 900));
            inbox.checkRoom(4 << 20);
            assertThatThrownBy(() -> inbox.checkRoom((4 << 20) + 1)).hasMessage("FULL");
        }
    }

    @Test
    void aFileOfUnknownLengthIsRefusedOnTheWayAndTheOldOneStays() throws IOException {
        InboxFolder inbox = inbox(new Disk(1_000, 23));
        inbox.put("a.csv", new RequestBody(megabytes(1), 1));
        assertThatThrownBy(() -> inbox.put("a.csv", megabytes(5))).hasMessage("FULL");
        assertThatThrownBy(() -> inbox.put("a.csv", new RequestBody(megabytes(2), 1)))
                .hasMessage("LARGE");
        assertThat(folder.toFile().list()).containsExactly("a.csv");
        assertThat(folder.resolve("a.csv")).hasSize(1 << 20);
    }
}
