package io.landfall.job.arrival;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.event.EventData.MountState;
import io.landfall.contract.message.Message;
import io.landfall.job.arrival.InboxScan.Patience;
import io.landfall.job.arrival.folder.FileKey;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.job.arrival.pace.ScanPace;
import io.landfall.rows.inspection.ChecksumFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Scans the inbox repeatedly in its own thread and stores the results in {@link InboxMemory}. Files are only removed
 * from it if their folder was listed completely and the mount was LIVE before and after the scan.
 */
final class InboxWatch {
    /** Key for everything outside of the datasets' folders. */
    static final String ELSEWHERE = "";

    /** While nothing is listed, HDFS is asked for new contracts only so often. The page shows them that much later. */
    private static final Duration QUIET_RULES_PAUSE = Duration.ofSeconds(2);

    private final Inbox inbox;
    private final Names names;
    private final Supplier<List<FolderRules>> current;
    private volatile Map<String, FolderRules> rules = Map.of();
    private final InboxMemory memory;
    private final Patience patience;
    private final PresenceSchedule presence;
    private final Clock clock;
    private volatile boolean sentinelSeen;
    private volatile long lastAnswerMillis;
    private volatile boolean scanning;
    private int turn;
    private Instant nextRules = Instant.MIN;
    private Supplier<ScanPace> paces = () -> ScanPace.ALWAYS;
    private volatile ScanPace pace = ScanPace.ALWAYS;
    private @Nullable ScanReport whole;
    private @Nullable ScanReport last;

    /**
     * Names for messages.
     *
     * @param inbox path of the inbox
     * @param sentinel name of the sentinel file; empty if there is none
     */
    record Names(String inbox, String sentinel) {}

    InboxWatch(
            Inbox inbox,
            Names names,
            Supplier<List<FolderRules>> current,
            InboxMemory memory,
            PresenceSchedule presence,
            Patience patience,
            Clock clock,
            boolean sentinelSeen) {
        this.inbox = inbox;
        this.names = names;
        this.current = current;
        this.memory = memory;
        this.patience = patience;
        this.presence = presence;
        this.clock = clock;
        this.sentinelSeen = sentinelSeen;
        this.lastAnswerMillis = clock.millis();
        this.rules = byDataset(current.get());
        memory.keepOnly(folders(rules));
    }

    /** Lets scans leave out quiet folders. Call it before the first one. */
    void paceBy(Supplier<ScanPace> chosen) {
        paces = chosen;
    }

    /** Waits for the next scan, at most so long. */
    void pause(Duration time) throws InterruptedException {
        pace.pause(time);
    }

    /** Frees what the pace holds. */
    void close() {
        pace.close();
    }

    private static Map<String, FolderRules> byDataset(List<FolderRules> all) {
        Map<String, FolderRules> byDataset = new TreeMap<>();
        all.forEach(each -> byDataset.put(each.dataset(), each));
        return byDataset;
    }

    private static List<String> folders(Map<String, FolderRules> rules) {
        List<String> folders = new ArrayList<>(rules.keySet());
        folders.add(ELSEWHERE);
        return folders;
    }

    /** Takes new contracts over, if there are any. Files that no contract claimed are then looked at as if they were new. */
    private boolean refreshRules() {
        nextRules = patience.timer().instant().plus(QUIET_RULES_PAUSE);
        Map<String, FolderRules> now = byDataset(current.get());
        if (now.equals(rules)) {
            return false;
        }
        memory.keepOnly(now.keySet());
        rules = now;
        return true;
    }

    /** How many small files of a dataset may be processed together. */
    int maxFilesInUnit(String dataset) {
        FolderRules of = rules.get(dataset);
        return of == null ? 1 : of.maxFilesInUnit();
    }

    /** Whether the inbox ever had its sentinel file. */
    boolean sentinelSeen() {
        return sentinelSeen;
    }

    /** When the mount last responded; the current time if no request is pending. */
    Instant lastAnswer() {
        return scanning ? Instant.ofEpochMilli(lastAnswerMillis) : clock.instant();
    }

    /**
     * Scans once. Blocks as long as the mount hangs.
     *
     * @throws CancellationException if the thread was interrupted
     */
    ScanReport scan() {
        answered();
        scanning = true;
        try {
            ScanReport report = scanWhatIsDue();
            last = report;
            return report;
        } finally {
            scanning = false;
        }
    }

    private ScanReport scanWhatIsDue() {
        pace = paces.get();
        ScanPace.Extent extent = pace.begin();
        if ((extent != ScanPace.Extent.NOTHING || !patience.timer().instant().isBefore(nextRules)) && refreshRules()) {
            pace.reset();
            extent = pace.begin();
        }
        if (extent == ScanPace.Extent.NOTHING && last != null) {
            return last.repeated(clock.instant());
        }
        ScanReport report = scanNow();
        if (report.mount() != MountState.LIVE) {
            pace.reset();
        } else if (extent == ScanPace.Extent.PART && whole != null) {
            return report.completedBy(whole);
        }
        whole = report;
        return report;
    }

    private ScanReport scanNow() {
        Instant begun = clock.instant();
        InboxScan scan = new InboxScan(inbox, pace, memory, clock, patience, this::answered);
        Mount mount = look();
        if (mount.state() == MountState.LIVE) {
            mount = scanLive(scan);
        }
        answered();
        Instant now = clock.instant();
        long errors = scan.errors() + (mount.state() == MountState.DEAD ? 1 : 0);
        return new ScanReport(
                mount.state(),
                withUnlisted(mount.detail(), scan),
                memory.size(),
                scan.waiting(),
                scan.longestWait(),
                errors,
                Duration.between(begun, now),
                now);
    }

    private void answered() {
        lastAnswerMillis = clock.millis();
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the watch was stopped");
        }
    }

    private record Mount(MountState state, Message detail) {}

    private Mount look() {
        Inbox.Root root;
        try {
            root = inbox.root();
        } catch (IOException e) {
            return new Mount(MountState.DEAD, dead(e));
        }
        answered();
        sentinelSeen |= root.sentinel();
        if (root.empty()) {
            return new Mount(MountState.EMPTY, Message.of("inbox.empty").with("path", names.inbox()));
        }
        if (names.sentinel().isEmpty() || root.sentinel()) {
            return new Mount(MountState.LIVE, Message.of("inbox.live").with("path", names.inbox()));
        }
        String path = names.inbox() + "/" + names.sentinel();
        if (sentinelSeen) {
            return new Mount(MountState.EMPTY, Message.of("inbox.sentinel-gone").with("sentinel", path));
        }
        return new Mount(
                MountState.LIVE,
                Message.of("inbox.no-sentinel").with("path", names.inbox()).with("sentinel", path));
    }

    private Message dead(IOException failure) {
        if (failure instanceof NoSuchFileException || failure instanceof NotDirectoryException) {
            return Message.of("inbox.gone").with("path", names.inbox());
        }
        if (failure instanceof AccessDeniedException) {
            return Message.of("inbox.denied").with("path", names.inbox());
        }
        return Message.of("inbox.dead").with("path", names.inbox()).with("error", InboxScan.why(failure));
    }

    private static Message withUnlisted(Message state, InboxScan scan) {
        return scan.unlisted().isEmpty()
                ? state
                : Message.of("inbox.unlisted").with("state", state).with("folders", scan.unlisted());
    }

    private Mount scanLive(InboxScan scan) {
        List<String> folders = new ArrayList<>();
        memory.beginScan(ELSEWHERE);
        rules.keySet().forEach(memory::beginScan);
        List<String> complete = new ArrayList<>(rules.keySet());
        try {
            if (!scan.list("", new UnclaimedFolder(scan, "", folders))) {
                throw new IllegalStateException("each scan lists the inbox itself");
            }
            complete.add(ELSEWHERE);
        } catch (IOException e) {
            return new Mount(MountState.DEAD, dead(e));
        }
        Map<String, List<FolderRules>> byFolder = FolderRules.byFolder(rules.values());
        Collections.sort(folders);
        Collections.rotate(folders, turn++); // so that a full folder does not delay the others
        for (String folder : folders) {
            String name = folder.substring(0, folder.length() - 1);
            List<FolderRules> datasets = byFolder.getOrDefault(name, List.of());
            if (datasets.isEmpty() && !scanUnclaimed(scan, folder)) {
                complete.remove(ELSEWHERE);
            }
            for (FolderRules of : datasets) {
                if (!new FolderScan(scan, of).scan()) {
                    complete.remove(of.dataset());
                }
            }
        }
        Mount mount = look();
        if (mount.state() == MountState.LIVE) {
            complete.forEach(folder -> listedCompletely(folder, scan));
        }
        return mount;
    }

    private void listedCompletely(String folder, InboxScan scan) {
        boolean filesLeft = memory.forgetUnseen(folder);
        FolderRules of = rules.get(folder);
        if (of != null
                && presence.isDue(folder, filesLeft && of.arrival().after() == ArrivalRules.After.KEEP, scan.now())) {
            memory.addFirst(new ArrivalNotice.FolderListed(
                    folder, of.contract(), sentinelSeen && !names.sentinel().isEmpty()));
        }
        if (!filesLeft) {
            scan.noFileLeft(folder);
        }
    }

    /** Scans a folder without a contract. Each of its files is reported once. */
    private boolean scanUnclaimed(InboxScan scan, String top) {
        boolean complete = true;
        Deque<String> folders = new ArrayDeque<>(List.of(top));
        while (!folders.isEmpty()) {
            String folder = folders.removeLast();
            List<String> below = new ArrayList<>();
            UnclaimedFolder unclaimed = new UnclaimedFolder(scan, folder, below);
            try {
                complete &= scan.list(folder.substring(0, folder.length() - 1), unclaimed);
            } catch (NoSuchFileException | NotDirectoryException e) {
                complete = false;
            } catch (IOException e) {
                complete = false;
                scan.unlisted(folder, e);
            }
            complete &= unclaimed.complete;
            folders.addAll(below);
        }
        return complete;
    }

    private static final class UnclaimedFolder implements Inbox.Visitor {
        private final InboxScan scan;
        private final String folder;
        private final List<String> folders;
        private boolean complete = true;

        UnclaimedFolder(InboxScan scan, String folder, List<String> folders) {
            this.scan = scan;
            this.folder = folder;
            this.folders = folders;
        }

        @Override
        public void file(Inbox.Entry entry) {
            scan.answered();
            if (ChecksumFile.Kind.of(entry.name()).isPresent()) {
                return; // its data file is reported instead
            }
            String path = folder + entry.name();
            FileKey key = FileKey.of(path);
            long known = scan.memory().see(ELSEWHERE, key, FileKey.version(entry), scan.now());
            scan.unclaimed(ELSEWHERE, key, known, path, entry);
        }

        @Override
        public void folder(String name) {
            scan.answered();
            folders.add(folder + name + "/");
        }

        @Override
        public void unclear(String name, IOException why) {
            complete = false;
            scan.unlisted(folder + name, why);
        }
    }
}
