package io.landfall.bench.measure;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** The operating system's cache of unwritten data. */
public final class DiskCache {
    private DiskCache() {}

    /** Writes it to the disk, so that the next measurement does not pay for the writes of the one before. */
    public static void flush() throws InterruptedException {
        try {
            new ProcessBuilder("sync").start().waitFor(60, TimeUnit.SECONDS);
        } catch (IOException e) {
            return; // not every system has this command
        }
    }
}
