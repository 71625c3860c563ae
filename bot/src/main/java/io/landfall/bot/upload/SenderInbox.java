package io.landfall.bot.upload;

import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.name.FileIds;
import io.landfall.bot.upload.RefusedUploadException.Reason;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.layout.CompanionNames;
import io.landfall.contract.layout.CorrectionName;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.NameSpellings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Puts what a sender sends into their folder, within limits, and never over a file that counts unless they say so. */
public final class SenderInbox {
    public static final int MAX_MEGABYTES = 50;
    public static final int MAX_FILES_AN_HOUR = 30;

    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration MAX_LEFTOVER_AGE = Duration.ofMinutes(10);
    private static final Duration CLOUD_INTERVAL = Duration.ofHours(6);
    private static final Duration MAX_PENDING = Duration.ofDays(7);
    private static final String IS_PENDING = "is_data and generations >= (select count(*) from landed_file"
            + " where file_id = sender_upload.file_id and stage <> 'WAIT_ENDED')";

    private final Database database;
    private final InboxFolder inbox;
    private final Clock clock;
    private final Set<List<String>> uploading = ConcurrentHashMap.newKeySet();

    /** What to do if a file of that name counts, or may yet. */
    public enum SameName {
        REFUSE,
        REPLACE,
        /** The new file gets a number. */
        KEEP_BOTH
    }

    /**
     * A file in the inbox.
     *
     * @param path below the dataset's folder
     * @param isData false for a companion or a checksum file, which has no result of its own
     */
    public record Stored(String path, String fileId, boolean isData) {}

    public SenderInbox(Database database, InboxFolder inbox, Clock clock) {
        this.database = database;
        this.inbox = inbox;
        this.clock = clock;
    }

    /** Refuses a length above the limit or the free space. */
    public void checkSize(long bytes) throws RefusedUploadException {
        LimitedUpload.checkSize(bytes, MAX_MEGABYTES);
        inbox.checkRoom(bytes);
    }

    /**
     * Takes a file whole or not at all. A sender can send one at a time.
     *
     * @throws RefusedUploadException if the sender must change something
     * @throws IOException if the content or the inbox fails
     */
    public Stored put(DatasetContract contract, String sender, String name, SameName sameName, InputStream content)
            throws IOException {
        String dataset = contract.dataset();
        if (!uploading.add(List.of(dataset, sender))) {
            throw new RefusedUploadException(Reason.BUSY);
        }
        try {
            Stored file = place(contract, sender, name, sameName);
            // Counted first: the job may take the file at once. A generation that only waited is used again.
            long generations = database.inTurn(transaction -> transaction
                    .first(
                            "select count(*) from landed_file where file_id = ? and stage not in ('WAITING', 'WAIT_ENDED')",
                            row -> row.getLong(1),
                            file.fileId())
                    .orElseThrow());
            LimitedUpload limited = new LimitedUpload(content, MAX_MEGABYTES, () -> {});
            inbox.put(dataset + "/" + file.path(), limited);
            database.inTurn(transaction -> transaction.update(
                    "insert into sender_upload values (?, ?, ?, ?, ?, ?, ?)",
                    dataset,
                    sender,
                    file.path(),
                    file.fileId(),
                    file.isData(),
                    generations,
                    clock.instant()));
            return file;
        } finally {
            uploading.remove(List.of(dataset, sender));
        }
    }

    /** Where {@link #put} would put a file now. */
    public Stored place(DatasetContract contract, String sender, String given, SameName sameName)
            throws RefusedUploadException {
        String dataset = contract.dataset();
        String folder =
                contract.senders()
                                .named(sender)
                                .orElseThrow(() -> new RefusedUploadException(Reason.REVOKED))
                                .folder() + "/";
        String name = NameSpellings.composed(given);
        Stored file = named(contract, folder, name);
        checkRate(dataset, sender);
        for (int number = 2; sameName != SameName.REPLACE && isTaken(dataset, file); number++) {
            if (sameName == SameName.REFUSE) {
                checkOwn(contract, sender, file);
                throw new RefusedUploadException(Reason.SAME_NAME, name);
            }
            file = named(contract, folder, UsedNames.numbered(name, number));
        }
        checkOwn(contract, sender, file);
        return file;
    }

    private Stored named(DatasetContract contract, String folder, String name) throws RefusedUploadException {
        boolean isData = new TakenNames(contract).check(folder, name);
        String path = folder + name;
        return new Stored(
                path, database.inTurn(transaction -> FileIds.of(transaction, contract.dataset(), path)), isData);
    }

    private void checkRate(String dataset, String sender) throws RefusedUploadException {
        Instant since = clock.instant().minus(HOUR);
        Optional<Instant> oldest = database.inTurn(transaction -> transaction.first(
                "select sent_at from sender_upload where dataset = ? and sender = ? and sent_at > ? order by sent_at desc offset ? limit 1",
                row -> Transaction.instant(row, "sent_at").orElseThrow(),
                dataset,
                sender,
                since,
                MAX_FILES_AN_HOUR - 1));
        if (oldest.isPresent()) {
            throw new RefusedUploadException(
                    Reason.OFTEN,
                    MAX_FILES_AN_HOUR,
                    Duration.between(since, oldest.get()).minusNanos(1).toMinutes() + 1);
        }
    }

    private boolean isTaken(String dataset, Stored file) {
        return file.isData()
                && !CorrectionName.matches(dataset, file.path())
                && database.inTurn(transaction -> transaction.exists(
                        "select 1 from landed_file where file_id = ? and (in_working or stage in ('SEALED', 'ASKING')) union all select 1 from sender_upload where file_id = ? and "
                                + IS_PENDING,
                        file.fileId(),
                        file.fileId()));
    }

    /** The owner may have given a file in this folder to another sender. Neither it nor its companions may change. */
    private void checkOwn(DatasetContract contract, String sender, Stored file) throws RefusedUploadException {
        String[] names = file.path().split("/", 2);
        String path = Sender.comparable(file.path());
        List<String> foreign = database.inTurn(transaction -> transaction.query(
                "select name from (select distinct on (file_id) name, sender from landed_file where dataset = ? and split_part(name, '/', 1) = ? and sender is not null order by file_id, stage = 'SEALED' desc, seq desc) known where sender <> all(?)",
                row -> Sender.comparable(row.getString(1)),
                contract.dataset(),
                names[0],
                contract.senders().named(sender).orElseThrow().allNames().toArray(String[]::new)));
        if (foreign.stream()
                .anyMatch(other ->
                        file.isData() ? path.equals(other) : path.startsWith(CompanionNames.dataStem(other)))) {
            throw new RefusedUploadException(Reason.RESERVED_NAME, names[1]);
        }
    }

    /** The files of a sender that the job has not taken yet, the newest first. */
    public List<Stored> pending(Transaction transaction, String dataset, String sender) {
        return transaction.query(
                "select path, file_id from sender_upload where dataset = ? and sender = ? and " + IS_PENDING
                        + " group by path, file_id order by max(sent_at) desc",
                row -> new Stored(row.getString(1), row.getString(2), true),
                dataset,
                sender);
    }

    /** Removes what old uploads left behind; returns when to do that again. */
    public Duration removeLeftovers(Datasets datasets) {
        database.change(transaction -> transaction.update(
                "delete from sender_upload where sent_at < ?", clock.instant().minus(MAX_PENDING)));
        try {
            for (var dataset : datasets.all()) {
                for (Sender sender : datasets.senders(dataset.dataset()).all()) {
                    inbox.removeLeftovers(
                            dataset.dataset() + "/" + sender.folder(),
                            clock.instant().minus(MAX_LEFTOVER_AGE));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("can't remove what uploads left in the inbox", e);
        }
        return inbox.cloud().isCloud() ? CLOUD_INTERVAL : MAX_LEFTOVER_AGE;
    }
}
