package io.landfall.contract.text;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Map;
import java.util.Objects;

/** Describes failed file operations for the command line. The messages of the JDK's most common ones are only a path. */
public final class FileErrors {
    private static final Map<Class<?>, String> REASONS = Map.of(
            NoSuchFileException.class, "No such file or folder",
            AccessDeniedException.class, "Permission denied",
            NotDirectoryException.class, "Not a folder",
            FileAlreadyExistsException.class, "A file of this name exists");

    private FileErrors() {}

    /** One line with the reason, and with the path and a remedy if the path is known. */
    public static String describe(IOException failure) {
        if (!(failure instanceof FileSystemException file)) {
            return Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        }
        String reason =
                Objects.requireNonNullElse(file.getReason(), REASONS.getOrDefault(file.getClass(), "Can't be used"));
        return file.getFile() + ": " + reason + "; check the path, its permissions and its mount";
    }
}
