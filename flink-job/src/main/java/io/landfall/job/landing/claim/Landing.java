package io.landfall.job.landing.claim;

import io.landfall.contract.dataset.ArrivalRules.After;
import io.landfall.contract.event.EventData.ArrivalState;
import io.landfall.contract.event.EventData.FileArrived;
import io.landfall.contract.event.EventData.FileCorrected;
import io.landfall.contract.event.EventData.FileFailed;
import io.landfall.contract.event.EventData.FileSealed;
import io.landfall.contract.event.EventData.MountChanged;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.deletion.Deletion;
import io.landfall.contract.layout.FileRef;
import io.landfall.job.arrival.ArrivalNotice;
import io.landfall.job.arrival.ArrivalNotice.ContractsSeen;
import io.landfall.job.arrival.ArrivalNotice.MountSeen;
import io.landfall.job.arrival.ArrivalNotice.WaitingFile;
import io.landfall.job.arrival.folder.AbsentFiles;
import io.landfall.job.blocking.BlockingAsyncFunction;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.ClaimedFile;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.copy.ChangedTimes;
import io.landfall.job.landing.copy.ClearInbox;
import io.landfall.job.landing.copy.CopyEarly;
import io.landfall.job.ledger.CatchUp;
import io.landfall.job.upgrade.HistoriesInForce;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.flink.api.common.functions.FilterFunction;
import org.apache.flink.streaming.api.functions.async.AsyncFunction;

/** The stage's functions for the graph. */
public final class Landing {
    private static final int CLAIMS_AT_ONCE = 8;

    private Landing() {}

    /** Claims the generations of settled files. */
    public static AsyncFunction<ArrivalNotice, Claims> claim(JobSettings settings) {
        return new BlockingAsyncFunction<>(settings, CLAIMS_AT_ONCE, hdfs -> {
            HistoriesInForce.beginIfNew(hdfs);
            ClaimFiles files = new ClaimFiles(hdfs, new ChangedTimes(settings.inbox(), hdfs));
            FolderPresence presence =
                    new FolderPresence(hdfs, new AbsentFiles(settings.inbox(), settings.sentinel()), Clock.systemUTC());
            DatasetsEvent datasets = new DatasetsEvent(hdfs);
            CopyEarly early = new CopyEarly(settings, hdfs);
            JobContracts contracts = new JobContracts(() -> hdfs);
            return notice -> {
                Deletion deletion = contracts.deleted().get(notice.about());
                if (deletion != null && deletion.erased()) {
                    return List.of(); // the notice is from an old savepoint
                }
                if (notice instanceof ArrivalNotice.SettlingFile file) {
                    early.offer(file);
                    return List.of();
                }
                if (notice instanceof ContractsSeen seen) {
                    List<Claims> all = new ArrayList<>(CatchUp.all(hdfs));
                    all.add(0, new Claims(List.of(), List.of(datasets.event(seen.number()))));
                    return all;
                }
                if (notice instanceof ArrivalNotice.FolderListed listed) {
                    return presence.compare(listed);
                }
                List<Claims> all = new ArrayList<>(presence.beforeClaim(notice.about(), notice.settled()));
                all.add(claim(files, notice, settings.inbox()));
                return all;
            };
        });
    }

    private static Claims claim(ClaimFiles files, ArrivalNotice notice, String inbox) throws IOException {
        if (notice instanceof WaitingFile waiting) {
            return new Claims(List.of(), List.of(event(files.expected(waiting), waiting)));
        }
        if (notice instanceof MountSeen seen) {
            return new Claims(List.of(), List.of(event(seen, inbox)));
        }
        if (notice.settled().isEmpty()) {
            return new Claims(List.of(), List.of());
        }
        List<Claim> claims = files.claim(notice.about(), notice.settled());
        List<StageEvent> events = new ArrayList<>();
        claims.forEach(claim -> claim.files().forEach(file -> events.add(arrived(file))));
        return new Claims(claims, events);
    }

    /** Says that a file is whole. */
    public static StageEvent arrived(ClaimedFile file) {
        return StageEvent.ofFile(
                file.file(),
                file.arrivedAt(),
                new FileArrived(file.file(), file.bytes(), file.modified(), ArrivalState.WHOLE, Optional.empty()));
    }

    private static StageEvent event(FileRef file, WaitingFile waiting) {
        return StageEvent.ofFile(
                file,
                waiting.seenAt(),
                new FileArrived(file, waiting.bytes(), waiting.modified(), ArrivalState.WAITING, waiting.coded()));
    }

    private static StageEvent event(MountSeen seen, String inbox) {
        return StageEvent.of(
                "mount-" + seen.state() + "-" + seen.seenAt().toEpochMilli(),
                "mount",
                StageEvent.FLINK_JOB,
                seen.seenAt(),
                new MountChanged(inbox, seen.state(), seen.coded()));
    }

    /** Takes the files of closed generations out of the inbox, where their contract says so. */
    public static AsyncFunction<StageEvent, StageEvent> clear(JobSettings settings, JobContracts contracts) {
        return new BlockingAsyncFunction<>(settings, 1, hdfs -> {
            ClearInbox clearing = new ClearInbox(contracts, hdfs, settings.inbox());
            return closed -> closedFile(closed).isEmpty()
                    ? List.of()
                    : clearing.clear(closedFile(closed).get()).stream().toList();
        });
    }

    /** The file that an event says is closed. */
    private static Optional<FileRef> closedFile(StageEvent event) {
        if (event.data() instanceof FileSealed sealed) {
            return Optional.of(sealed.file());
        }
        if (event.data() instanceof FileCorrected corrected) {
            return Optional.of(corrected.file());
        }
        return event.data() instanceof FileFailed failed ? Optional.of(failed.file()) : Optional.empty();
    }

    /** Passes those events after which a file may have to leave the inbox, by the contract of its dataset. */
    public static FilterFunction<StageEvent> mayClear(JobContracts contracts) {
        return event -> {
            Optional<FileRef> file = closedFile(event);
            return file.isPresent()
                    && contracts
                            .of(file.get().dataset())
                            .filter(contract -> contract.arrival().after() != After.KEEP)
                            .isPresent();
        };
    }
}
