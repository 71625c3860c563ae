package io.landfall.bot.chat.file;

import io.landfall.bot.chat.outgoing.Chats;
import io.landfall.bot.chat.outgoing.OutgoingMessages;
import io.landfall.bot.state.database.Database;
import io.landfall.bot.state.database.Transaction;
import io.landfall.bot.state.dataset.Datasets;
import io.landfall.bot.state.file.DigestFiles;
import io.landfall.bot.state.file.FileAddress;
import io.landfall.bot.state.file.FileStates;
import io.landfall.bot.text.Texts;
import io.landfall.contract.layout.FileRef;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Keeps one message for a backlog, which begins when more than ten files of a dataset come within ten seconds. */
public final class Digests {
    private static final int MAX_SINGLE_FILES = 10;
    private static final Duration TOGETHER = Duration.ofSeconds(10);

    /** A file that follows another so soon may be the beginning of a backlog, so its message waits a moment. */
    private static final Duration AT_ONCE = Duration.ofSeconds(1);

    private static final Duration DELAY = Duration.ofSeconds(2);

    /** Files that go on coming begin a new backlog after this time. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private static final Duration BETWEEN_CHANGES = Duration.ofSeconds(1);
    private static final int MAX_LISTED = 4;

    private final Database database;
    private final Datasets datasets;
    private final Chats chats;
    private final OutgoingMessages messages;
    private final Clock clock;

    public Digests(Database database, Datasets datasets, Chats chats, OutgoingMessages messages, Clock clock) {
        this.database = database;
        this.datasets = datasets;
        this.chats = chats;
        this.messages = messages;
        this.clock = clock;
    }

    private record Changed(String key, String dataset, Instant beganAt, int reports) {}

    private record Single(FileRef file, Instant seenAt) {}

    /** Adds a generation that was seen for the first time to a backlog. Otherwise returns how long its own message should wait. */
    Optional<Duration> begin(Transaction transaction, FileRef file, Instant seenAt) {
        Optional<String> digest = continued(transaction, file).or(() -> open(transaction, file, seenAt));
        List<Single> singles = digest.isPresent() ? List.of() : singles(transaction, file.dataset(), seenAt);
        if (singles.size() >= MAX_SINGLE_FILES) {
            gather(transaction, file, singles, seenAt);
            digest = Optional.of(file.key());
        }
        transaction.update(
                "insert into first_seen (file_key, seen_at, digest_key) values (?, ?, ?)", file.key(), seenAt, digest);
        if (digest.isPresent()) {
            transaction.update(
                    "update digest set changed = true, busy = true, last_seen_at = greatest(last_seen_at, ?) where digest_key = ?",
                    seenAt,
                    digest);
            return Optional.empty();
        }
        boolean follows = singles.stream().anyMatch(other -> other.seenAt().isAfter(seenAt.minus(AT_ONCE)));
        return Optional.of(follows ? DELAY : Duration.ZERO);
    }

    /** A file that waited in a backlog goes on in it, however late the answer comes. */
    private static Optional<String> continued(Transaction transaction, FileRef file) {
        return transaction.first(
                "select digest_key from landed_file f join first_seen using (file_key) join digest d using (digest_key)"
                        + " where file_id = ? and d.dataset = f.dataset and (stage in ('WAITING', 'ASKING') or"
                        + " (stage = 'WENT_ON' and file_key = ?)) order by seq desc limit 1",
                row -> row.getString(1),
                file.fileId(),
                new FileRef(file.dataset(), file.fileId(), Math.max(1, file.generation() - 1), file.name()).key());
    }

    private static Optional<String> open(Transaction transaction, FileRef file, Instant seenAt) {
        return transaction.first(
                "select digest_key from digest where dataset = ? and began_at >= ? and (busy or last_seen_at >= ?)"
                        + " order by began_at desc limit 1",
                row -> row.getString(1),
                file.dataset(),
                seenAt.minus(MAX_AGE),
                seenAt.minus(TOGETHER));
    }

    /** The recent files that have a message of their own, the earliest first. */
    private static List<Single> singles(Transaction transaction, String dataset, Instant seenAt) {
        return transaction.query(
                "select body, seen_at from first_seen join landed_file using (file_key)"
                        + " where seen_at >= ? and digest_key is null and dataset = ? order by seen_at, seq",
                row -> new Single(
                        FileStates.read(row).file(),
                        Transaction.instant(row, "seen_at").orElseThrow()),
                seenAt.minus(TOGETHER),
                dataset);
    }

    /** Begins a backlog. The first message that was sent becomes its message, and those that were not are given up. */
    private void gather(Transaction transaction, FileRef last, List<Single> singles, Instant seenAt) {
        transaction.update(
                "insert into digest (digest_key, dataset, began_at, reports, changed) values (?, ?, ?, 0, true)",
                last.key(),
                last.dataset(),
                seenAt);
        List<Long> chatIds = chats.subscribed(transaction, seenAt, last.dataset());
        for (Single single : singles) {
            transaction.update(
                    "update first_seen set digest_key = ? where file_key = ?",
                    last.key(),
                    single.file().key());
            for (long chatId : chatIds) {
                String key = FileAddress.messageKey(single.file(), chatId);
                if (!messages.cancel(transaction, key)
                        && !messages.exists(transaction, messageKey(last.key(), chatId))) {
                    messages.rename(transaction, key, messageKey(last.key(), chatId));
                }
            }
        }
    }

    private static String messageKey(String digestKey, long chatId) {
        return "digest:" + digestKey + ":" + chatId;
    }

    /** Whether a generation was ever shown. */
    boolean knows(Transaction transaction, FileRef file) {
        return transaction.exists("select 1 from first_seen where file_key = ?", file.key());
    }

    /** Whether a generation is shown in the message of an earlier one. */
    boolean wasTakenOver(Transaction transaction, FileRef file) {
        return transaction.exists(
                "select 1 from first_seen where file_key = ? and seen_at = ?", file.key(), Instant.EPOCH);
    }

    /** Shows a generation where an earlier one was shown. */
    void takeOver(Transaction transaction, FileRef earlier, FileRef file) {
        transaction.update(
                "insert into first_seen values (?, ?, (select digest_key from first_seen where file_key = ?)) on conflict do nothing",
                file.key(),
                Instant.EPOCH,
                earlier.key());
        transaction.update("update first_seen set digest_key = null where file_key = ?", earlier.key());
    }

    /** Notes a change of a file, if it is part of a backlog. */
    void change(Transaction transaction, FileRef file) {
        change(transaction, file, 0);
    }

    /** Counts the report of a file; whether the file is part of a backlog, whose reports are not sent one by one. */
    public boolean addReport(Transaction transaction, FileRef file) {
        return change(transaction, file, 1);
    }

    private static boolean change(Transaction transaction, FileRef file, int reports) {
        return transaction.update(
                        "update digest set changed = true, busy = true, reports = reports + ? where digest_key ="
                                + " (select digest_key from first_seen where file_key = ?)",
                        reports,
                        file.key())
                > 0;
    }

    /** Shows what has changed; returns when to do it again. */
    public Duration showChanged() {
        database.change(transaction -> transaction
                .query(
                        "select digest_key, dataset, began_at, reports from digest where changed and dataset is not null",
                        row -> new Changed(
                                row.getString("digest_key"),
                                row.getString("dataset"),
                                Transaction.instant(row, "began_at").orElseThrow(),
                                row.getInt("reports")))
                .forEach(digest -> show(transaction, digest)));
        return BETWEEN_CHANGES;
    }

    private void show(Transaction transaction, Changed digest) {
        DigestFiles files = DigestFiles.read(transaction, digest.key(), digest.dataset());
        transaction.update(
                "update digest set changed = false, busy = ? where digest_key = ?", files.working() > 0, digest.key());
        DigestText text = new DigestText(
                files,
                datasets.title(digest.dataset()),
                digest.reports(),
                files.waiting() > 0 ? files.firstWaiting(transaction, 1) : List.of(),
                files.failed() > 0 ? files.failures(transaction, MAX_LISTED) : List.of(),
                files.firstToCheck(transaction, MAX_LISTED),
                files.runs(transaction),
                Optional.of(files)
                        .filter(all -> all.amber() > 1 && all.working() == 0)
                        .flatMap(_ -> SharedReason.in(transaction, digest.dataset()))
                        .filter(shared -> shared.files().size() == files.amber()));
        for (long chatId : chats.subscribed(transaction, clock.instant(), digest.dataset())) {
            String key = messageKey(digest.key(), chatId);
            if (chats.isRecent(digest.beganAt()) || messages.exists(transaction, key)) {
                Texts texts = messages.texts(transaction, chatId);
                messages.put(transaction, key, chatId, text.progress(texts));
                if (text.needsPerson() || messages.exists(transaction, "problems:" + key)) {
                    messages.put(transaction, "problems:" + key, chatId, text.problems(texts));
                }
            }
        }
    }
}
