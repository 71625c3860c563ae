package io.landfall.job.arrival;

import io.landfall.job.arrival.folder.MountedInbox;
import io.landfall.job.arrival.pace.AnnouncedFiles;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.upgrade.HistoriesInForce;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The notices of {@link InboxSource}, one scan at a time. For the files, each scan comes one settling time after the last. */
public final class DirectInbox {
    private final MovableClock timer = new MovableClock();
    private final InboxMemory memory = new InboxMemory(Integer.MAX_VALUE);
    private final Duration settle;
    private final CurrentRules rules;
    private final InboxWatch watch;
    private int reportedContracts;

    public DirectInbox(JobSettings settings, JobContracts contracts) {
        settle = settings.settle();
        rules = new CurrentRules(contracts);
        watch = new InboxWatch(
                new MountedInbox(Path.of(settings.inbox()), settings.sentinel()),
                new InboxWatch.Names(settings.inbox(), settings.sentinel()),
                rules,
                memory,
                new PresenceSchedule(new HistoriesInForce(settings.hdfs())),
                new InboxScan.Patience(settle, settings.waitLimit(), timer, new AnnouncedFiles(settings.hdfs())),
                Clock.systemUTC(),
                false);
    }

    public List<ArrivalNotice> scan() {
        timer.set(timer.instant().plus(settle));
        watch.scan();
        List<ArrivalNotice> notices = new ArrayList<>();
        if (rules.number() > reportedContracts) {
            reportedContracts = rules.number();
            notices.add(new ArrivalNotice.ContractsSeen(reportedContracts));
        }
        notices.addAll(new FormUnits(watch::maxFilesInUnit).form(memory.take()));
        return notices;
    }
}
