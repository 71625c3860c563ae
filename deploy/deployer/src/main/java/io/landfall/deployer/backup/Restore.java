package io.landfall.deployer.backup;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.text.FileErrors;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Puts a backup into an HDFS that has no data of Landfall. They appear there when all of them are whole. */
public final class Restore {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(300);

    private final WebHdfs hdfs;
    private final Terminal terminal;

    public Restore(WebHdfs hdfs, Terminal terminal) {
        this.hdfs = hdfs;
        this.terminal = terminal;
    }

    /**
     * Finds the backup that is meant and checks that it is whole.
     *
     * @param folder a backup, or a folder of which the newest one is taken
     */
    public static Path find(Path folder) throws IOException {
        if (Files.exists(folder.resolve(Backup.Content.NAME))) {
            return folder;
        }
        List<Path> all = Files.isDirectory(folder) ? Backup.complete(folder) : List.of();
        if (all.isEmpty()) {
            throw Refusal.wrongInput("there is no backup in " + folder);
        }
        return all.get(all.size() - 1);
    }

    /**
     * Copies a backup to HDFS and the outbox. If it is interrupted, the next call goes on.
     *
     * @param outbox empty if it can't be reached
     * @throws Refusal if HDFS has data already, or if the backup is not whole
     */
    public void read(Path backup, Optional<Path> outbox) throws IOException, InterruptedException {
        awaitHdfs();
        if (!hdfs.list("").isEmpty()) {
            throw Refusal.broken(
                    "there are data of Landfall already, and a backup is only restored where there are none;"
                            + " docs/server/backup.md says how to remove them");
        }
        List<BackupFile> files = files(backup);
        Backup.Content content = Backup.Content.of(backup);
        long bytes = files.stream().mapToLong(BackupFile::bytes).sum();
        if (files.size() != content.files() || bytes != content.bytes()) {
            throw Refusal.broken("the backup " + backup + " is not whole: it had " + content.files() + " files with "
                    + content.bytes() + " bytes, and has " + files.size() + " with " + bytes);
        }
        terminal.say(
                "The backup " + backup.getFileName() + " has " + files.size() + " files with " + Transfer.size(bytes));
        reports(backup, outbox, terminal);
        files.removeIf(file -> Path.of(file.path()).startsWith(ReportCopies.FOLDER));
        WebHdfs part = hdfs.beside(".incomplete");
        Transfer.all(files, file -> copy(backup, file, part), terminal);
        part.moveTo(hdfs);
        terminal.say("The data are on HDFS again.");
        content.warning().ifPresent(gap -> terminal.complain("Warning: " + gap.english()));
    }

    /** Puts back the reports that the outbox lacks. A failure is only a warning, since Landfall works without them. */
    public static void reports(Path backup, Optional<Path> outbox, Terminal terminal) {
        Path reports = backup.resolve(ReportCopies.FOLDER);
        if (!Files.isDirectory(reports)) {
            return;
        }
        try {
            Path target = outbox.orElseThrow(() -> new IOException("LANDFALL_OUTBOX can't be reached"));
            terminal.say("Files of reports put back into the outbox: " + ReportCopies.restore(reports, target));
        } catch (IOException e) {
            terminal.complain("Warning: the reports are not restored (" + FileErrors.describe(e)
                    + "); copy the content of " + reports + " into the outbox");
        }
    }

    /** HDFS may just have been started. */
    private void awaitHdfs() throws InterruptedException {
        Instant deadline = Instant.now().plus(PATIENCE);
        while (true) {
            try {
                hdfs.checkLive(true);
                return;
            } catch (IOException e) {
                if (Instant.now().isAfter(deadline)) {
                    throw Refusal.broken("HDFS can't be written to: " + e.getMessage());
                }
                Thread.sleep(BETWEEN_LOOKS.toMillis());
            }
        }
    }

    /** The files of a backup without its description. */
    static List<BackupFile> files(Path backup) throws IOException {
        List<BackupFile> files = new ArrayList<>();
        try (Stream<Path> all = Files.walk(backup)) {
            for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
                if (!file.equals(backup.resolve(Backup.Content.NAME))) {
                    files.add(BackupFile.of(backup, file));
                }
            }
        }
        return files;
    }

    /** The time is set last, so that a file with the right one is whole. */
    private static long copy(Path backup, BackupFile file, WebHdfs part) throws IOException, InterruptedException {
        if (part.modified(file.path()).filter(file.modified()::equals).isPresent()) {
            return 0;
        }
        part.write(file.path(), backup.resolve(file.path()));
        part.setModified(file.path(), file.modified());
        return file.bytes();
    }
}
