package io.landfall.bot.upload;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.InboxNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Puts files into the inbox, whole or not at all. A path may begin with the name of a dataset in place of that of its folder. */
public final class InboxFolder {
    private static final Pattern NAME = Pattern.compile("[^./\\\\\\p{Cntrl}][^/\\\\\\p{Cntrl}]{0,119}");

    /** File systems take no longer ones. */
    private static final int MOST_BYTES = 255;

    private static final int MAX_DEPTH = 10;

    private final Path inbox;
    private final String sentinel;
    private final UnaryOperator<String> folders;
    private final FreeSpace space;
    private final BiConsumer<String, Path> announce;

    /**
     * Puts files there.
     *
     * @param sentinel name of the file that proves that the inbox is mounted; empty if there is none
     * @param folders gives the folder of a dataset, and any other name as it is
     * @param announce takes the future path and the present place of each complete file or folder
     */
    public InboxFolder(
            Path inbox,
            String sentinel,
            UnaryOperator<String> folders,
            FreeSpace space,
            BiConsumer<String, Path> announce) {
        this.announce = announce;
        this.space = space;
        this.folders = folders;
        this.inbox = inbox;
        this.sentinel = sentinel;
    }

    private String place(String path) {
        int slash = path.indexOf('/');
        return slash < 0 ? path : folders.apply(path.substring(0, slash)) + path.substring(slash);
    }

    /** Whether the inbox is there, so that a missing file means something. */
    public boolean isMounted() {
        return Files.exists(inbox.resolve(sentinel));
    }

    /** Whether there is certainly no file at a path below the inbox. U+FFFD stands for bytes of a name that are no UTF-8. */
    public boolean lacks(String path) {
        try {
            return path.indexOf('\uFFFD') < 0 && Files.notExists(inbox.resolve(place(path)), LinkOption.NOFOLLOW_LINKS);
        } catch (InvalidPathException e) {
            return false; // the locale of this process can't write the name
        }
    }

    /** Whether there certainly is a file at a path below the inbox. */
    boolean has(String path) {
        return Files.exists(inbox.resolve(place(path)), LinkOption.NOFOLLOW_LINKS);
    }

    /** Whether the inbox and each folder that is of no dataset lack a path. */
    public boolean lacksInEveryFolder(String path, Predicate<String> isOfDataset) {
        if (!isMounted() || !lacks(path)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(inbox)) {
            return entries.filter(Files::isDirectory)
                    .filter(Files::isReadable)
                    .filter(folder -> !isOfDataset.test(String.valueOf(folder.getFileName())))
                    .allMatch(folder -> lacks(folder.getFileName() + "/" + path));
        } catch (IOException e) {
            throw new UncheckedIOException("can't list the inbox " + inbox, e);
        }
    }

    /** Key of the text that says what is wrong with a name or the name of a dataset; empty if nothing is. */
    static String problem(String dataset, String name) {
        if (!dataset.isEmpty() && !FileRef.isDataset(dataset)) {
            return "send.dataset";
        }
        return NAME.matcher(name).matches() && name.getBytes(StandardCharsets.UTF_8).length <= MOST_BYTES
                ? ""
                : "send.name";
    }

    /** Whether names with slashes between them may be a path in the inbox. */
    static boolean isPath(String path) {
        String[] names = path.split("/", -1);
        return names.length <= MAX_DEPTH
                && Stream.of(names).allMatch(name -> problem("", name).isEmpty());
    }

    /** Shows that a person sent a file, or its top folder, for a new dataset. */
    void markAsNew(String path) throws IOException {
        put(InboxNames.newMarker(path.split("/", 2)[0]), InputStream.nullInputStream());
    }

    /** The file at a path that begins with the real name of its folder. Below that folder it follows no links. */
    public Optional<Path> find(String path) {
        String[] names = path.split("/", -1);
        Path file = inbox;
        for (int i = 0; i < names.length; i++) {
            file = file.resolve(names[i]);
            if (names[i].equals("..") || (i > 0 && Files.isSymbolicLink(file))) {
                return Optional.empty();
            }
        }
        return Optional.of(file).filter(found -> Files.isRegularFile(found, LinkOption.NOFOLLOW_LINKS));
    }

    /** Refuses a length for which there is too little free space. */
    void checkRoom(long bytes) throws RefusedUploadException {
        space.check(bytes);
    }

    /** The work of unpacking the zip at one path into the folder at another. */
    UnpackRequest unpacking(String zip, String into) {
        return new UnpackRequest(inbox.toFile(), sentinel, space.disks(), place(zip), place(into));
    }

    /** Where a path is on this machine. */
    Path resolve(String path) {
        return inbox.resolve(place(path));
    }

    /** Puts a file at a path below the inbox; one of the same name is replaced. Below a dataset's folder it follows no links. */
    void put(String path, InputStream content) throws IOException {
        if (!sentinel.isEmpty() && !isMounted()) {
            throw new IOException("the inbox is not mounted: " + inbox.resolve(sentinel) + " is missing");
        }
        String[] names = place(path).split("/", -1);
        Path folder = Files.createDirectories(inbox);
        for (int i = 0; i < names.length - 1; i++) {
            folder = folder.resolve(names[i]);
            if (names[i].equals("..") || (i > 0 && Files.isSymbolicLink(folder))) {
                throw new IOException(path + " is not in the inbox");
            }
            Files.createDirectories(folder);
        }
        Path part = Files.createTempFile(folder, InboxNames.UPLOAD, ".part");
        try {
            try (OutputStream out = Files.newOutputStream(part)) {
                space.copy(content, out);
            }
            announce(path, part);
            Files.move(
                    part,
                    folder.resolve(names[names.length - 1]),
                    StandardCopyOption.ATOMIC_MOVE,
                    StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Lets the job take a file or folder as soon as it is renamed to a path. */
    void announce(String path, Path staged) {
        String place = place(path);
        if (Stream.of(place.split("/", -1)).noneMatch(InboxNames::isIgnored)) {
            announce.accept(place, staged);
        }
    }

    /** The inbox, for one routine check. */
    public CloudFolder cloud() {
        return new CloudFolder(inbox);
    }

    /** Removes what uploads left in a folder before a time: the markers of release 1.1, and parts of a process that was killed. */
    void removeLeftovers(String folder, Instant before) throws IOException {
        if (lacks(folder)) {
            return;
        }
        try (DirectoryStream<Path> hidden =
                Files.newDirectoryStream(inbox.resolve(place(folder)), InboxNames.UPLOAD + "*")) {
            for (Path file : hidden) {
                if (file.toFile().lastModified() < before.toEpochMilli()) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }
}
