package io.landfall.local.supervision;

import io.landfall.deployer.health.DiskSpace;
import io.landfall.local.process.ClassArchives;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;

/** Writes the class archives once the processes have stopped loading classes, so that they are complete and delay no first report. */
final class ArchiveWhenQuiet {
    static final Duration INTERVAL = Duration.ofSeconds(30);

    /** About three hundred classes. */
    private static final long MAX_GROWTH_BYTES = 30_000;

    /** Longer than the minute after which the report service warms up, and so loads most of its classes. */
    private static final int QUIET_CHECKS = 3;

    private static final long MIN_FREE_BYTES = DiskSpace.LOW_BYTES + (1L << 30);

    private final ClassArchives archives;
    private final Consumer<String> log;
    private long listed;
    private int quietChecks;

    ArchiveWhenQuiet(ClassArchives archives, Consumer<String> log) {
        this.archives = archives;
        this.log = log;
    }

    void check() throws IOException, InterruptedException {
        long before = listed;
        listed = archives.listedBytes();
        quietChecks = before > 0 && listed > 0 && listed - before < MAX_GROWTH_BYTES ? quietChecks + 1 : 0;
        if (quietChecks >= QUIET_CHECKS && archives.folder().toFile().getUsableSpace() > MIN_FREE_BYTES) {
            archives.write();
            log.accept("wrote class archives, for quicker starts: " + archives.folder());
        }
    }
}
