package io.landfall.job.landing.copy;

import io.landfall.contract.internal.cloud.CloudFolder;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.message.Message;
import io.landfall.job.config.JobContracts;
import io.landfall.rows.hdfs.FileNameCodec;
import io.landfall.rows.hdfs.Hashes;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.LinkedFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Reads files of the mounted inbox. A mount that fails is waited for; a single file that can't be read while the mount
 * answers is reported after some tries.
 */
public final class InboxReader implements Inputs {
    private static final int TRIES = 6;
    private static final long FIRST_PAUSE_MILLIS = 500;
    private static final long LONGEST_PAUSE_MILLIS = 15_000;

    /** A smaller copy costs little, and a person may edit such a file while a question is open. */
    private static final long MIN_LINKED_BYTES = 8 << 20;

    private static final Set<String> LOCAL = Set.of("ext4", "xfs", "btrfs", "zfs", "overlay", "tmpfs", "apfs", "NTFS");

    /** The folder of every dataset is the inbox itself. */
    private static final Folders ONE_FOLDER = dataset -> "";

    private final Path inbox;
    private final Set<String> localTypes;
    private final Folders folders;
    private final CloudFolder cloud;

    private interface Folders {
        String of(String dataset) throws IOException;
    }

    /** Reads in the folders that the contracts in force name. */
    public InboxReader(String inbox, Hdfs hdfs) {
        this(Path.of(inbox), LOCAL, new JobContracts(() -> hdfs)::folderOf);
    }

    /** Takes the name of a dataset for that of its folder. */
    InboxReader(String inbox) {
        this(inbox, LOCAL);
    }

    InboxReader(String inbox, Set<String> localTypes) {
        this(Path.of(inbox), localTypes, dataset -> dataset);
    }

    /** Reads the files of all datasets in one folder, and does not wait for it if it is gone. */
    public InboxReader(Path folder) {
        this(folder, LOCAL, ONE_FOLDER);
    }

    private InboxReader(Path inbox, Set<String> localTypes, Folders folders) {
        this.inbox = inbox;
        this.cloud = new CloudFolder(this.inbox);
        this.folders = folders;
        this.localTypes = localTypes;
    }

    /** The mount can't give the file's bytes now. */
    static final class MountException extends IOException {
        private static final long serialVersionUID = 1L;

        MountException(IOException cause) {
            super(cause);
        }
    }

    /** The file in the inbox can't be read, for its sender; the mount itself answers. */
    public static final class InaccessibleException extends Exception {
        private static final long serialVersionUID = 1L;
        private final String reason;

        private final Message coded;

        public InaccessibleException(String reason, Message message) {
            super(message.english());
            this.coded = message;
            this.reason = reason;
        }

        /** The message for any language. */
        public Message coded() {
            return coded;
        }

        public String reason() {
            return reason;
        }
    }

    /** The file with this name; one that would lead out of the inbox was never listed, and is refused here once more. */
    Path path(String dataset, String name) throws IOException, InaccessibleException {
        Path folder = FileNameCodec.path(inbox, folders.of(dataset)).normalize();
        Path source = FileNameCodec.path(folder, name).normalize();
        if (!source.startsWith(folder) || source.equals(folder)) {
            throw new InaccessibleException("unsafe-name", Message.of("file.unsafe-name"));
        }
        return source;
    }

    /** Whether there is such a file now. */
    boolean has(Input input) throws IOException {
        try {
            return Files.exists(path(input.dataset(), input.name()), LinkOption.NOFOLLOW_LINKS);
        } catch (InaccessibleException e) {
            return false;
        }
    }

    @Override
    public InputStream open(Input input) throws IOException, InaccessibleException {
        Path source = path(input.dataset(), input.name());
        return ofMount(() -> Files.newInputStream(source, LinkOption.NOFOLLOW_LINKS));
    }

    /** Only the files of one folder stay; those of an inbox may be removed after landing. */
    @Override
    public Optional<LinkedFile> link(Input input) throws IOException, InaccessibleException {
        Path source = path(input.dataset(), input.name());
        return folders.equals(ONE_FOLDER) && input.bytes() >= MIN_LINKED_BYTES && isLocal(source)
                ? Optional.of(new LinkedFile(source, input.bytes(), input.modified()))
                : Optional.empty();
    }

    @Override
    public boolean isUnchanged(Input input) throws IOException, InaccessibleException {
        return isUnchanged(path(input.dataset(), input.name()), input.bytes(), input.modified());
    }

    /**
     * A cloud mount such as GeeseFS shows its own time on the host that wrote a file, and the server's on others. On a local
     * disk another time always means a change.
     */
    @Override
    public Input onThisHost(Input input) throws IOException, InaccessibleException {
        Path source = path(input.dataset(), input.name());
        Instant here = ofMount(() -> Files.getLastModifiedTime(source, LinkOption.NOFOLLOW_LINKS))
                .toInstant();
        return here.equals(input.modified()) || isLocal(source)
                ? input
                : new Input(input.dataset(), input.name(), input.bytes(), here);
    }

    /** Whether a file is on a disk of this host. */
    boolean isLocal(Path file) throws IOException {
        return localTypes.contains(ofMount(() -> Files.getFileStore(file)).type());
    }

    /** Whether the file is a version that has landed. If this host shows another time, the content decides. */
    boolean isLanded(Input input, String sha256) throws IOException, InaccessibleException {
        Input here = onThisHost(input);
        if (here.equals(input)) {
            return isUnchanged(input);
        }
        return isUnchanged(here) && sha256(here).equals(sha256) && isUnchanged(here);
    }

    /** Reads the whole file. */
    String sha256(Input input) throws IOException, InaccessibleException {
        MessageDigest digest = Hashes.digest("SHA-256");
        try (InputStream in = new DigestInputStream(open(input), digest)) {
            ofMount(() -> in.transferTo(OutputStream.nullOutputStream()));
        }
        return Hashes.hex(digest);
    }

    private static <T> T ofMount(IoSupplier<T> call) throws IOException {
        try {
            return call.get();
        } catch (NoSuchFileException | AccessDeniedException e) {
            throw e;
        } catch (IOException e) {
            throw new MountException(e);
        }
    }

    /** Whether the file still has this size and time. */
    boolean isUnchanged(Path source, long bytes, Instant modified) throws IOException {
        BasicFileAttributes now =
                ofMount(() -> Files.readAttributes(source, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
        return now.isRegularFile()
                && now.size() == bytes
                && now.lastModifiedTime().toInstant().equals(modified);
    }

    @Override
    public <T> T patiently(Input input, Callable<T> work) throws IOException, InaccessibleException {
        while (cloud.isCloud()
                && UploadDelay.isOnItsWay(
                        path(input.dataset(), input.name()), input.bytes(), input.modified(), Instant.now())) {
            pause(FIRST_PAUSE_MILLIS);
        }
        return patiently(work);
    }

    /** Does a piece of work in the inbox, again and again while the mount doesn't answer. */
    <T> T patiently(Callable<T> work) throws IOException, InaccessibleException {
        long pause = FIRST_PAUSE_MILLIS;
        int tries = 0;
        boolean wasMissing = false;
        while (true) {
            try {
                return work.call();
            } catch (NoSuchFileException e) {
                // The mount may have come back just now, so it must answer before and after a failed attempt.
                boolean isMissing = answers();
                if (isMissing && wasMissing) {
                    throw new InaccessibleException("vanished", Message.of("file.vanished"));
                }
                wasMissing = isMissing;
                if (isMissing) {
                    continue;
                }
            } catch (AccessDeniedException e) {
                throw new InaccessibleException("unreadable", Message.of("file.denied"));
            } catch (MountException e) {
                wasMissing = false;
                if (answers() && ++tries >= TRIES) {
                    throw new InaccessibleException(
                            "unreadable", Message.of("file.unreadable").with("error", e.getCause()));
                }
            } catch (IOException | RuntimeException | InaccessibleException e) {
                throw e;
            } catch (Exception e) {
                throw new IOException(e);
            }
            pause(pause);
            pause = Math.min(pause * 2, LONGEST_PAUSE_MILLIS);
        }
    }

    private boolean answers() {
        if (folders.equals(ONE_FOLDER)) {
            return true;
        }
        try (var entries = Files.newDirectoryStream(inbox)) {
            return entries.iterator().hasNext();
        } catch (IOException | DirectoryIteratorException e) {
            return false; // waits: the arrival stage reports the state of the mount
        }
    }

    private static void pause(long millis) throws IOException {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("stopped while it waited for the mount", e);
        }
    }
}
