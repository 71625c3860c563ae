package io.landfall.job.arrival;

import io.landfall.contract.internal.cloud.Announcements;
import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.message.Message;
import io.landfall.job.arrival.ArrivalNotice.UnknownFile;
import io.landfall.job.arrival.ArrivalNotice.WaitingFile;
import io.landfall.job.arrival.folder.FileKey;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.job.arrival.pace.ScanPace;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The inputs, time limits and counters of one scan of the inbox. */
public final class InboxScan {
    private static final int UNLISTED_NAMED = 3;
    private static final Duration READING_AT_MOST = Duration.ofSeconds(5);

    private final Inbox inbox;
    private final ScanPace pace;
    private final InboxMemory memory;
    private final Clock clock;
    private final Patience patience;
    private final Runnable alive;
    private final List<String> unlisted = new ArrayList<>();
    private final Map<String, List<Runnable>> postponed = new HashMap<>();
    private @Nullable Set<String> announced;
    private long errors;
    private long waiting;
    private long longestWaitMillis;
    private long readingNanos;

    /**
     * Waiting times.
     *
     * @param settle how long a file must be unchanged before it is processed
     * @param limit how long to wait for a file that seems incomplete
     * @param timer measures both; if it jumped, a file that is being written would count as settled
     * @param announced gives the versions that need not settle; only a scan that finds a new file asks for them
     */
    record Patience(Duration settle, Duration limit, InstantSource timer, Supplier<Set<String>> announced) {
        Patience(Duration settle, Duration limit, InstantSource timer) {
            this(settle, limit, timer, Set::of);
        }
    }

    InboxScan(Inbox inbox, ScanPace pace, InboxMemory memory, Clock clock, Patience patience, Runnable alive) {
        this.inbox = inbox;
        this.pace = pace;
        this.memory = memory;
        this.clock = clock;
        this.patience = patience;
        this.alive = alive;
    }

    Inbox inbox() {
        return inbox;
    }

    /** Lists a folder, unless this scan leaves it out; returns whether it did. */
    boolean list(String folder, Inbox.Visitor visitor) throws IOException {
        return pace.list(inbox, folder, visitor);
    }

    ScanPace pace() {
        return pace;
    }

    InboxMemory memory() {
        return memory;
    }

    /** The time by which files wait, in milliseconds. */
    long now() {
        return patience.timer().millis();
    }

    Instant instant() {
        return clock.instant();
    }

    /** Records that the mount has responded. */
    void answered() {
        alive.run();
    }

    /** Whether a file has been unchanged for long enough. */
    boolean isSettled(long file) {
        return now() - KnownFileState.since(file) >= patience.settle().toMillis();
    }

    /** The same for a file of a dataset. What Landfall itself has put there is known to be complete. */
    boolean isSettled(FolderRules rules, FolderScan.Found file) {
        if (isSettled(file.known())) {
            return true;
        }
        if (announced == null) {
            announced = patience.announced().get();
        }
        return !announced.isEmpty()
                && announced.contains(Announcements.version(
                        rules.folder() + "/" + file.path(), file.entry().bytes(), modified(file.entry())));
    }

    /** Keeps a check for the case that no file has left a dataset. The old name of a renamed file must be missed before the new one is taken. */
    void unlessFilesLeft(String dataset, Runnable check) {
        postponed.computeIfAbsent(dataset, any -> new ArrayList<>()).add(check);
    }

    /** Runs the checks that were kept for this case. */
    void noFileLeft(String dataset) {
        postponed.getOrDefault(dataset, List.of()).forEach(Runnable::run);
    }

    /** Whether the waiting time of a file has expired. */
    boolean isOverdue(long file) {
        return now() - KnownFileState.since(file) >= patience.limit().toMillis();
    }

    /** How long to wait for a file that seems incomplete. */
    Duration limit() {
        return patience.limit();
    }

    /** Whether the content of a settled file should be checked now. The interval doubles with each check. */
    boolean isDue(long file) {
        long stood = now() - KnownFileState.since(file);
        long next = patience.settle().toMillis() << KnownFileState.checks(file); // at most 2^31 times
        return KnownFileState.checks(file) == 0
                || stood >= Math.min(next, patience.limit().toMillis());
    }

    /** Whether this scan has time left to read file contents. */
    boolean mayRead() {
        return readingNanos < READING_AT_MOST.toNanos();
    }

    /** Runs a read operation and counts its time. */
    <T> T reading(IoSupplier<T> reading) throws IOException {
        long begun = System.nanoTime();
        try {
            return reading.get();
        } finally {
            readingNanos += System.nanoTime() - begun;
            alive.run();
        }
    }

    /** Counts a folder that can't be listed. */
    void unlisted(String path, IOException why) {
        errors++;
        if (unlisted.size() < UNLISTED_NAMED) {
            unlisted.add(path + ": " + why(why));
        }
    }

    /** Counts a file that can't be read. */
    void unread() {
        errors++;
    }

    void waits(long file) {
        waiting++;
        longestWaitMillis = Math.max(longestWaitMillis, now() - KnownFileState.since(file));
    }

    long errors() {
        return errors;
    }

    long waiting() {
        return waiting;
    }

    /** How long the file that waits longest has not changed. */
    Duration longestWait() {
        return Duration.ofMillis(longestWaitMillis);
    }

    /** The first folders that could not be listed, with the reason. */
    List<String> unlisted() {
        return unlisted;
    }

    /**
     * Reports a file that matches no contract, after it has settled.
     *
     * @param folder the folder under which it is stored in {@link InboxMemory}
     * @param path path below the inbox
     */
    void unclaimed(String folder, FileKey key, long file, String path, Inbox.Entry entry) {
        if (KnownFileState.state(file) >= KnownFileState.REPORTED || !isSettled(file) || !memory.hasRoom()) {
            return;
        }
        memory.report(
                folder,
                key,
                KnownFileState.UNCLAIMED,
                0,
                new UnknownFile(path, entry.bytes(), modified(entry), instant()));
    }

    /** Reports that a file waits, unless that was already reported with the same reason. */
    void waiting(String dataset, FileKey key, String path, Inbox.Entry entry, Message reason) {
        long file = memory.get(dataset, key);
        if (KnownFileState.reason(file) == KnownFileState.reasonOf(reason.english()) || !memory.hasRoom()) {
            return;
        }
        memory.reportWaiting(
                dataset,
                key,
                reason.english(),
                new WaitingFile(dataset, path, entry.bytes(), modified(entry), reason, instant()));
    }

    /** The mount's error message. */
    static String why(IOException failure) {
        String message = failure.getMessage();
        String type = failure.getClass().getSimpleName().replaceFirst("Exception$", "");
        if (failure instanceof FileSystemException of) {
            return of.getReason() == null ? type : type + ", " + of.getReason();
        }
        return message == null ? type : message;
    }

    /** Modification time of a file. */
    public static Instant modified(Inbox.Entry entry) {
        return Instant.ofEpochSecond(entry.modifiedSeconds(), entry.modifiedNanos());
    }
}
