package io.landfall.contract.internal.disk;

import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.regex.Pattern;

/** On Windows, a file that a thread or a virus scanner has open can't be replaced, and often can't be moved or deleted. */
public final class Windows {
    public static final boolean IS_HOST = File.separatorChar == '\\';

    /** Matches before each name in a path that means a device there, such as {@code aux.csv}; also after any underscores. */
    public static final Pattern BEFORE_DEVICE =
            Pattern.compile("(?i)(?<![^/])(?=_*(con|prn|aux|nul|com\\d|lpt\\d)([./]|$))");

    private static final int ATTEMPTS = 150;
    private static final long PAUSE_MILLIS = 20;

    private Windows() {}

    /** Makes a call. On Windows, it is repeated for some seconds while the file may be in use. */
    public static <T> T patiently(IoSupplier<T> call) throws IOException {
        for (int attempt = 1; ; attempt++) {
            try {
                return call.get();
            } catch (FileSystemException e) {
                if (!IS_HOST || e instanceof NoSuchFileException || attempt == ATTEMPTS) {
                    throw e;
                }
            }
            try {
                Thread.sleep(PAUSE_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while a file was in use");
            }
        }
    }
}
