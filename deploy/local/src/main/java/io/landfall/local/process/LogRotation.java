package io.landfall.local.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/**
 * Keeps logs small while they are written. The processes append to their logs directly, so that they depend on no other process;
 * therefore a log is copied and then emptied.
 */
public final class LogRotation {
    public static final long MAX_BYTES = 16L << 20;
    private static final int COPIES = 3;

    private LogRotation() {}

    /** If a log is longer than this, moves its content to {@code <log>.1}, and older copies up to {@code <log>.3}. */
    public static void rotate(Path log, long maxBytes) throws IOException {
        if (!Files.exists(log) || Files.size(log) <= maxBytes) {
            return;
        }
        for (int number = COPIES - 1; number > 0; number--) {
            if (Files.exists(copy(log, number))) {
                Files.move(copy(log, number), copy(log, number + 1), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        try (FileChannel source = FileChannel.open(log, StandardOpenOption.READ, StandardOpenOption.WRITE);
                FileChannel copy =
                        FileChannel.open(copy(log, 1), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            long copied = 0;
            while (copied < source.size()) {
                copied += source.transferTo(copied, MAX_BYTES, copy);
            }
            source.truncate(0);
        }
    }

    private static Path copy(Path log, int number) {
        return log.resolveSibling(log.getFileName() + "." + number);
    }
}
