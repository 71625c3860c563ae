package io.landfall.deployer.backup;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.internal.backup.BotCopies;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.FileErrors;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Copies everything that Landfall keeps on HDFS, as it is at one moment, and the reports into a folder of this machine.
 * Every backup is a folder of its own that needs no other one;
 * files that an earlier backup has are linked, so that they take space once.
 */
public final class Backup {
    /** Long enough for a bot that is being restarted. */
    public static final Duration BOT_TIMEOUT = Duration.ofMinutes(2);

    /**
     * What Flink and Spark keep for themselves. The job also starts without it, and finds in the ledger what is done. Spark's
     * logs stay open, and HDFS can't read an open file whose DataNode was restarted.
     */
    private static final Set<String> OF_ENGINES = Set.of("flink", "spark-events");

    private static final String INCOMPLETE = "incomplete";
    private static final Pattern COMPLETE = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d-\\d\\d-\\d\\dZ");
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss'Z'").withZone(ZoneOffset.UTC);

    private final WebHdfs hdfs;
    private final Optional<Path> outbox;
    private final Duration botTimeout;
    private final Terminal terminal;

    /** Backups of this HDFS and this outbox, which is empty if it can't be reached. */
    public Backup(WebHdfs hdfs, Optional<Path> outbox, Duration botTimeout, Terminal terminal) {
        this.hdfs = hdfs;
        this.outbox = outbox;
        this.botTimeout = botTimeout;
        this.terminal = terminal;
    }

    /**
     * What a backup contains; lies in it as {@code backup.json}.
     *
     * @param time the moment that it shows
     * @param files number of files
     * @param bytes their length
     * @param gaps what could not be saved
     */
    record Content(Instant time, long files, long bytes, Message gaps) {
        static final String NAME = "backup.json";

        Optional<Message> warning() {
            return gaps.equals(Message.NONE) ? Optional.empty() : Optional.of(gaps);
        }

        static Content of(Path backup) throws IOException {
            try {
                return Json.read(Files.readAllBytes(backup.resolve(NAME)), Content.class);
            } catch (UncheckedIOException e) {
                throw new IOException(backup.resolve(NAME) + " is damaged", e);
            }
        }
    }

    /**
     * Makes one more backup. Without the bot or the outbox, it saves the rest and warns.
     *
     * @param folder where the backups are
     * @param keep how many remain; older ones are removed, except the last complete one with reports
     */
    public void write(Path folder, int keep) throws IOException, InterruptedException {
        Files.createDirectories(folder);
        try (FileChannel channel =
                        FileChannel.open(folder.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw Refusal.broken("another backup is being written into " + folder);
            }
            Path backup = write(folder);
            List<Path> all = complete(folder);
            Optional<Message> gaps = Content.of(backup).warning();
            Optional<Path> spared = gaps.isPresent() ? lastWithReports(all) : Optional.empty();
            for (Path old : all.subList(0, Math.max(0, all.size() - keep))) {
                if (spared.equals(Optional.of(old))) {
                    terminal.say("kept " + old + ", the last complete backup");
                } else {
                    FolderTree.remove(old);
                    terminal.say("removed " + old);
                }
            }
            gaps.ifPresent(gap -> terminal.complain("Warning: " + gap.english()));
            terminal.say("The backup is in " + backup);
        }
    }

    /** The newest backup with reports and without gaps. If the outbox is lost, it has the only copy of the reports. */
    private static Optional<Path> lastWithReports(List<Path> backups) throws IOException {
        for (int i = backups.size() - 1; i >= 0; i--) {
            Path backup = backups.get(i);
            if (Files.isDirectory(backup.resolve(ReportCopies.FOLDER))
                    && Content.of(backup).warning().isEmpty()) {
                return Optional.of(backup);
            }
        }
        return Optional.empty();
    }

    private Path write(Path folder) throws IOException, InterruptedException {
        Path part = folder.resolve(INCOMPLETE);
        Path interrupted = folder.resolve(INCOMPLETE + "-before");
        if (Files.exists(part)) {
            FolderTree.remove(interrupted);
            Files.move(part, interrupted);
        }
        List<Path> complete = complete(folder);
        List<Path> earlier =
                complete.isEmpty() ? List.of(interrupted) : List.of(complete.get(complete.size() - 1), interrupted);
        // The next attempt uses the same name, and so replaces what this one leaves behind if it is killed.
        String name = "backup-" + FileRef.idOf("backup", folder.toRealPath().toString());
        // In this order the bot lists no report, and no report shows rows, that the backup lacks.
        List<Message> gaps = new ArrayList<>();
        if (!BotCopies.refresh(hdfs, botTimeout)) {
            gaps.add(Message.of("service.backup.old-access"));
        }
        long copied = saveReports(part, earlier, gaps);
        Instant time = Instant.now();
        String snapshot = hdfs.createSnapshot(name);
        try {
            List<BackupFile> files = new ArrayList<>();
            for (WebHdfs.Entry entry : hdfs.list(snapshot)) {
                if (!OF_ENGINES.contains(entry.name())) {
                    collect(snapshot, "", entry, files);
                }
            }
            Files.createDirectories(part);
            for (BackupFile file : files) {
                Files.createDirectories(part.resolve(file.path()).getParent());
            }
            copied += Transfer.all(files, file -> copy(snapshot, file, part, earlier), terminal);
            List<BackupFile> kept = Restore.files(part);
            long bytes = kept.stream().mapToLong(BackupFile::bytes).sum();
            Files.write(
                    part.resolve(Content.NAME), Json.bytes(new Content(time, kept.size(), bytes, Message.all(gaps))));
            terminal.say(kept.size() + " files with " + Transfer.size(bytes));
            terminal.say(Transfer.size(copied) + " copied"
                    + (copied < bytes ? "; the last backup had the rest, which takes no more space" : ""));
        } finally {
            hdfs.deleteSnapshot(name);
        }
        FolderTree.remove(interrupted);
        return Files.move(part, folder.resolve(NAME.format(time)));
    }

    /** Returns how many bytes had to be copied. */
    private long saveReports(Path part, List<Path> earlier, List<Message> gaps) {
        long copied = 0;
        try {
            Path reports = outbox.orElseThrow(() -> new IOException("LANDFALL_OUTBOX can't be reached"));
            for (BackupFile file : ReportCopies.list(reports)) {
                copied += ReportCopies.save(reports, file, part, earlier);
            }
        } catch (IOException e) {
            gaps.add(Message.of("service.backup.no-reports").with("error", FileErrors.describe(e)));
        }
        return copied;
    }

    private void collect(String snapshot, String folder, WebHdfs.Entry entry, List<BackupFile> files)
            throws IOException, InterruptedException {
        if (entry.name().startsWith(".") && entry.name().endsWith(".tmp")) {
            return; // being written, or left open by a process that was killed
        }
        String path = folder + entry.name();
        if (!entry.folder()) {
            files.add(new BackupFile(path, entry.bytes(), entry.modified()));
            return;
        }
        for (WebHdfs.Entry child : hdfs.list(snapshot + "/" + path)) {
            collect(snapshot, path + "/", child, files);
        }
    }

    private long copy(String snapshot, BackupFile file, Path part, List<Path> earlier)
            throws IOException, InterruptedException {
        Path copy = part.resolve(file.path());
        for (Path backup : earlier) {
            if (file.isIn(backup) && link(copy, backup.resolve(file.path()))) {
                return 0;
            }
        }
        try {
            hdfs.download(snapshot + "/" + file.path(), copy);
        } catch (IOException e) {
            throw Refusal.broken(file.path() + " can't be copied (" + e.getMessage()
                    + "); check the space for the backup and the DataNodes, then repeat the command");
        }
        if (Files.size(copy) != file.bytes()) {
            Files.delete(copy); // It was being written at that moment, and grew since. The ledger names none of these.
            return 0;
        }
        Files.setLastModifiedTime(copy, FileTime.from(file.modified()));
        return file.bytes();
    }

    /** False where links can't be made, such as on the mounted folder of a cloud. */
    static boolean link(Path copy, Path existing) {
        try {
            Files.createLink(copy, existing);
            return true;
        } catch (UnsupportedOperationException | IOException e) {
            return false;
        }
    }

    /** The time of the newest complete backup in a folder. */
    public static Optional<Instant> newest(Path folder) throws IOException {
        return complete(folder).stream()
                .map(backup -> NAME.parse(backup.getFileName().toString(), Instant::from))
                .max(Comparator.naturalOrder());
    }

    /** What the newest backup in a folder lacks. */
    public static Optional<Message> gapsOfNewest(Path folder) throws IOException {
        List<Path> all = complete(folder);
        return all.isEmpty()
                ? Optional.empty()
                : Content.of(all.get(all.size() - 1)).warning();
    }

    /** The backups of a folder, the oldest first. */
    static List<Path> complete(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.filter(child ->
                            COMPLETE.matcher(child.getFileName().toString()).matches())
                    .sorted()
                    .toList();
        }
    }
}
