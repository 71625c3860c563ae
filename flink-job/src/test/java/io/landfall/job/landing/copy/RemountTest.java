package io.landfall.job.landing.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemountTest {
    @TempDir
    private Path folder;

    @Test
    void aFileHasNotVanishedIfTheMountComesBackRightAfterTheAttempt() throws Exception {
        Path inbox = folder.resolve("inbox");
        Path cloud = Files.createDirectory(folder.resolve("cloud"));
        Files.writeString(cloud.resolve("a.csv"), "rows");
        InboxReader reader = new InboxReader(inbox.toString());

        String read = reader.patiently(() -> {
            try {
                return Files.readString(inbox.resolve("a.csv"));
            } catch (NoSuchFileException e) {
                Files.move(cloud, inbox);
                throw e;
            }
        });

        assertThat(read).isEqualTo("rows");
        assertThatThrownBy(() -> reader.patiently(() -> Files.readString(inbox.resolve("b.csv"))))
                .hasMessageContaining("vanished");
    }
}
