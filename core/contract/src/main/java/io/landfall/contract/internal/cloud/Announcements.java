package io.landfall.contract.internal.cloud;

import io.landfall.contract.internal.runtime.Daemons;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.store.ContractFiles;
import io.landfall.contract.text.NameSpellings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Announces on HDFS that Landfall itself puts files into the inbox. Such files are complete, and need not settle. In a cloud the job also
 * lists their folder at once; that announcement is an empty file, named by hashes of the folder and its parents. A lost announcement only
 * delays the files.
 */
public final class Announcements {
    /** Their folder on HDFS. The job deletes what it has read. */
    public static final String FOLDER = "flink/announced";

    /** The folder of the lists of complete files, with one {@link #version} a line. The job deletes what it has read. */
    public static final String COMPLETE = "flink/complete";

    private static final System.Logger LOG = System.getLogger(Announcements.class.getName());

    /** Keeps a name within the 255 bytes of HDFS. */
    private static final int MAX_DEPTH = 20;

    /** An upload to a local inbox does not depend on HDFS. */
    private static final int MAX_WAIT_SECONDS = 2;

    private final CloudFolder inbox;
    private final ContractFiles hdfs;

    public Announcements(Path inbox, ContractFiles hdfs) {
        this.inbox = new CloudFolder(inbox);
        this.hdfs = hdfs;
    }

    /** Takes a path below the inbox, which is empty for the inbox itself. Does nothing unless the inbox is in a cloud. */
    public void announce(String folder) {
        if (inbox.isCloud()) {
            try {
                hdfs.writeNew(FOLDER + "/" + name(folder), new byte[0]);
            } catch (IOException e) {
                LOG.log(System.Logger.Level.WARNING, "new files can't be announced; the next round finds them", e);
            }
        }
    }

    /**
     * Announces a complete file, or a folder of such files. Call it before the rename, so that the first scan finds the announcement.
     *
     * @param path its future path below the inbox
     * @param staged where it is now, on the same file system
     */
    public void announce(String path, Path staged) {
        List<String> versions = new ArrayList<>();
        try (Stream<Path> files = Files.walk(staged)) {
            for (Path file : files.toList()) {
                BasicFileAttributes found = Files.readAttributes(file, BasicFileAttributes.class);
                if (found.isRegularFile()) {
                    String place = file.equals(staged) ? path : path + "/" + staged.relativize(file);
                    versions.add(version(
                            place, found.size(), found.lastModifiedTime().toInstant()));
                }
            }
            FutureTask<Boolean> writing = new FutureTask<>(() -> hdfs.writeNew(
                    COMPLETE + "/" + UUID.randomUUID(),
                    String.join("\n", versions).getBytes(StandardCharsets.UTF_8)));
            Daemons.start("announce an upload", writing);
            writing.get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IOException | UncheckedIOException | ExecutionException | TimeoutException e) {
            LOG.log(System.Logger.Level.WARNING, "complete files can't be announced; they settle like others", e);
        }
        announce(path.substring(0, Math.max(0, path.lastIndexOf('/'))));
    }

    /** Identifies one version of the file at a path below the inbox, without showing its name. */
    public static String version(String path, long bytes, Instant modified) {
        return FileRef.idOf("upload", bytes + " " + modified.toEpochMilli() + " " + NameSpellings.composed(path));
    }

    /** The name of the announcement for a folder. It names the parents too, since the job may not know a new folder. */
    public static String name(String folder) {
        return withParents(folder).stream()
                .limit(MAX_DEPTH)
                .map(Announcements::hash)
                .collect(Collectors.joining("-"));
    }

    /** Accepts the folders that these announcements name, and rarely another. */
    public static Predicate<String> folders(List<String> names) {
        Set<String> hashes =
                names.stream().flatMap(name -> Stream.of(name.split("-", -1))).collect(Collectors.toSet());
        return folder -> hashes.contains(hash(folder));
    }

    /** The folders from the inbox down to this one. */
    public static List<String> withParents(String folder) {
        List<String> all = new ArrayList<>(List.of(""));
        for (int end = 1; end <= folder.length(); end++) {
            if (end == folder.length() || folder.charAt(end) == '/') {
                all.add(folder.substring(0, end));
            }
        }
        return all;
    }

    private static String hash(String folder) {
        return Integer.toHexString(NameSpellings.composed(folder).hashCode());
    }
}
