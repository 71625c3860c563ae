package io.landfall.job.arrival;

import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.ArrivalNotice.WaitingFile;
import io.landfall.job.arrival.InboxScan.Patience;
import io.landfall.job.arrival.folder.Inbox;
import io.landfall.job.arrival.pace.ScanPace;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Runs an {@link InboxWatch} step by step in tests. Files settle after 10 s, and the wait limit is an hour. */
public final class InboxWatchDriver {
    static final String PATH = "/mnt/inbox";

    private final MovableClock clock;
    private final InboxMemory memory;
    private final InboxWatch watch;
    private final Set<String> announced = new HashSet<>();

    InboxWatchDriver(
            Inbox inbox, MovableClock clock, InboxMemory memory, boolean sentinelSeen, FolderRulesBuilder... rules) {
        this.clock = clock;
        this.memory = memory;
        List<FolderRules> folders =
                Arrays.stream(rules).map(FolderRulesBuilder::folder).toList();
        this.watch = new InboxWatch(
                inbox,
                new InboxWatch.Names(PATH, ".landfall-inbox"),
                () -> folders,
                memory,
                new PresenceSchedule(() -> false),
                new Patience(Duration.ofSeconds(10), Duration.ofHours(1), clock, () -> announced),
                clock,
                sentinelSeen);
    }

    public InboxWatchDriver(Inbox inbox, FolderRulesBuilder... rules) {
        this(inbox, new MovableClock(), new InboxMemory(InboxEnumerator.MOST_PENDING), false, rules);
    }

    public InboxWatchDriver paced(Function<InstantSource, ScanPace> byClock) {
        ScanPace pace = byClock.apply(clock);
        watch.paceBy(() -> pace);
        return this;
    }

    void announce(Set<String> versions) {
        announced.addAll(versions);
    }

    public void close() {
        watch.close();
    }

    /** The notices of one scan at this second. */
    public List<ArrivalNotice> look(double second) {
        scan(second);
        List<ArrivalNotice> notices = memory.take();
        memory.handedOut(0);
        return notices;
    }

    public ScanReport scan(double second) {
        clock.second(second);
        return watch.scan();
    }

    public List<SettledFile> settled(double second) {
        return settled(look(second));
    }

    public List<String> names(double second) {
        return settled(second).stream().map(SettledFile::name).toList();
    }

    List<String> waiting(double second) {
        return look(second).stream()
                .filter(WaitingFile.class::isInstance)
                .map(notice -> ((WaitingFile) notice).name() + ": " + ((WaitingFile) notice).reason())
                .toList();
    }

    static List<SettledFile> settled(List<ArrivalNotice> notices) {
        return notices.stream()
                .filter(SettledFile.class::isInstance)
                .map(SettledFile.class::cast)
                .toList();
    }

    public InboxMemory memory() {
        return memory;
    }
}
