package io.landfall.job.landing.copy;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.layout.InboxNames;
import io.landfall.job.landing.copy.InboxReader.InaccessibleException;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Moves files of the inbox into the folder of a new dataset. Done again, it does nothing. */
public final class MoveIntoFolder {
    private final InboxReader inbox;
    private final Path root;

    public MoveIntoFolder(String inbox) {
        this.inbox = new InboxReader(inbox);
        this.root = Path.of(inbox);
    }

    /** Whether there is a file at this path below the inbox. */
    public boolean has(String file) {
        try {
            return Stream.of(file.split("/", -1)).noneMatch(part -> part.isEmpty() || InboxNames.isIgnored(part))
                    && Files.isRegularFile(inbox.path("", file), LinkOption.NOFOLLOW_LINKS);
        } catch (IOException | InaccessibleException e) {
            return false; // it is not below the inbox
        }
    }

    /** The names of the files in the inbox itself. */
    public List<String> looseFiles() throws IOException {
        try (Stream<Path> paths = Files.list(root)) {
            return paths.map(path -> root.toUri().relativize(path.toUri()).getPath())
                    .filter(this::has)
                    .toList();
        }
    }

    /** The paths below the inbox of all files in a top folder. */
    public List<String> filesIn(String folder) throws IOException {
        try {
            Path top = inbox.path("", folder);
            try (Stream<Path> paths = Files.isDirectory(top) ? Files.walk(top) : Stream.empty()) {
                return paths.map(path -> folder + "/"
                                + top.toUri().relativize(path.toUri()).getPath())
                        .filter(this::has)
                        .toList();
            }
        } catch (InaccessibleException e) {
            throw new IOException(e);
        }
    }

    /**
     * Makes a dataset's folder, and moves files into it. Their own top folder is left out of the new path.
     *
     * @param files paths below the inbox
     * @param hdfs takes the announcement of the folder
     * @return how many were moved; those that are gone, or whose new name is taken, are not
     */
    public int move(String folder, List<String> files, Hdfs hdfs) throws IOException {
        int moved = 0;
        try {
            CloudFolder.makeLasting(inbox.path("", folder));
            Files.deleteIfExists(root.resolve(InboxNames.newMarker(folder)));
            for (String file : files) {
                Path source = inbox.path("", file);
                Path target = inbox.path(folder, file.substring(file.indexOf('/') + 1));
                if (Files.exists(source) && !Files.exists(target)) {
                    Files.createDirectories(target.getParent());
                    moved += isMoved(source, target) ? 1 : 0;
                    Files.deleteIfExists(root.resolve(InboxNames.newMarker(file)));
                }
            }
        } catch (InaccessibleException e) {
            throw new IOException(e);
        }
        new Announcements(root, hdfs).announce(folder);
        return moved;
    }

    private static boolean isMoved(Path source, Path target) throws IOException {
        try {
            Files.move(source, target);
            return true;
        } catch (NoSuchFileException | FileAlreadyExistsException e) {
            return false; // a command and a scan may move the same file
        }
    }
}
