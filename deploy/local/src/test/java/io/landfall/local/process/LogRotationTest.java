package io.landfall.local.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogRotationTest {
    @Test
    void keepsThreeCopiesWhileTheWriterKeepsItsFileOpen(@TempDir Path folder) throws IOException {
        Path log = folder.resolve("a.log");
        try (OutputStream writer = Files.newOutputStream(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            for (int line = 1; line <= 9; line++) {
                writer.write((line + "\n").getBytes(StandardCharsets.UTF_8));
                LogRotation.rotate(log, 3);
            }
        }

        assertThat(log).hasContent("9");
        assertThat(folder.resolve("a.log.1")).hasContent("7\n8");
        assertThat(folder.resolve("a.log.3")).hasContent("3\n4");
        assertThat(folder.resolve("a.log.4")).doesNotExist();
        assertThat(LogTail.since(log, 4)).containsExactly("9");
    }
}
