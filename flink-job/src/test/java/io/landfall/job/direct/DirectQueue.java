package io.landfall.job.direct;

import io.landfall.contract.event.StageEvent;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.landing.copy.InboxReader;
import io.landfall.job.landing.unit.LandUnit;
import io.landfall.job.storage.SplitDone;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.apache.flink.util.concurrent.Executors;

/** Stores and seals the units of the queue with the steps of {@link DirectJob}, and keeps their events. */
public final class DirectQueue {
    private final ProcessClaims steps;
    private final LandUnit landing;

    public DirectQueue(JobSettings settings, JobContracts contracts) throws IOException {
        Hdfs hdfs = Hdfs.connect(settings.hdfs());
        steps = new ProcessClaims(
                settings,
                contracts,
                hdfs,
                new InboxReader(settings.inbox(), hdfs),
                Executors.newDirectExecutorService(),
                Progress.NONE);
        landing = new LandUnit(settings, hdfs, Clock.systemUTC());
    }

    /** Returns the events when the queue is empty, also of the units that follow from a seal. */
    public List<StageEvent> sealAll() throws IOException, InterruptedException {
        List<StageEvent> events = new ArrayList<>();
        for (List<ProcessClaims.Landed> units = steps.queue(); !units.isEmpty(); units = steps.queue()) {
            ProcessClaims.Landed unit = units.get(0);
            List<SplitDone> splits = new ArrayList<>();
            for (int index = 0; index < unit.queued().splits(); index++) {
                splits.add(DirectStage.transferred(steps.store(unit, index).done(), SplitDone.class));
            }
            events.addAll(landing.landAll(steps.seal(splits)));
        }
        return events;
    }

    public void stop() {
        steps.close();
    }
}
