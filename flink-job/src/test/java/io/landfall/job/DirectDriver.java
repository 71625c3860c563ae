package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.StageEvent;
import io.landfall.job.arrival.ArrivalNotice;
import io.landfall.job.arrival.DirectInbox;
import io.landfall.job.config.JobContracts;
import io.landfall.job.config.JobSettings;
import io.landfall.job.contracts.ProposeContracts;
import io.landfall.job.control.CommandExecution;
import io.landfall.job.direct.DirectQueue;
import io.landfall.job.direct.DirectStage;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.SplitHandOver;
import io.landfall.job.landing.claim.Landing;
import io.landfall.job.landing.unit.LandClaims;
import io.landfall.rows.hdfs.Hdfs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/**
 * Calls the functions of {@link Pipeline} one after the other, without Flink and without waiting. They work only during {@link
 * #runUntil}, so races need the {@link FlinkDriver}. So do pauses, which the source of the queue observes.
 */
final class DirectDriver implements JobDriver {
    /** A file that a new contract takes is found in one scan, settles in the next, and may wait for its companion in a third. */
    private static final int IDLE_SCANS = 3;

    /** Each round adds the time of its scans, for files that wait until a limit. */
    private static final int MAX_ROUNDS = 20;

    private final List<StageEvent> commands;
    private final JobContracts contracts;
    private final DirectInbox inbox;
    private final DirectStage<ArrivalNotice, Claims> claiming;
    private final DirectStage<StageEvent, Claims> commanding;
    private final DirectStage<ArrivalNotice, StageEvent> proposing;
    private final DirectStage<Claim, StageEvent> landing;
    private final DirectQueue queue;
    private final DirectStage<StageEvent, StageEvent> clearing;
    private int nextCommand;

    /** The list stands for the topic of commands, which a job without state reads from its start. */
    DirectDriver(JobSettings settings, List<StageEvent> commands) throws Exception {
        this.commands = commands;
        contracts = new JobContracts(() -> Hdfs.connect(settings.hdfs()));
        inbox = new DirectInbox(settings, contracts);
        claiming = new DirectStage<>(Landing.claim(settings), Claims.class);
        commanding = new DirectStage<>(new CommandExecution(settings, contracts), Claims.class);
        proposing = new DirectStage<>(ProposeContracts.forUnknownFiles(settings, contracts), StageEvent.class);
        landing = new DirectStage<>(LandClaims.land(settings, SplitHandOver.IN_MEMORY), StageEvent.class);
        queue = new DirectQueue(settings, contracts);
        clearing = new DirectStage<>(Landing.clear(settings, contracts), StageEvent.class);
    }

    @Override
    public void send(String id, String verb, Map<String, String> arguments) {
        commands.add(CommandFiles.received(id, verb, arguments));
    }

    @Override
    public void runUntil(String what, Callable<Boolean> condition) throws Exception {
        int rounds = 0;
        do {
            assertThat(++rounds)
                    .withFailMessage(() -> "the job is idle without " + what + "; last event " + CollectedEvents.last())
                    .isLessThanOrEqualTo(MAX_ROUNDS);
            runUntilIdle();
        } while (!condition.call());
    }

    private void runUntilIdle() throws Exception {
        while (nextCommand < commands.size()) {
            process(commanding.apply(commands.get(nextCommand++)));
        }
        int idle = 0;
        while (idle < IDLE_SCANS) {
            List<Claims> claimed = new ArrayList<>();
            idle++;
            for (ArrivalNotice scanned : inbox.scan()) {
                ArrivalNotice notice = DirectStage.transferred(scanned, ArrivalNotice.class);
                claimed.addAll(claiming.apply(notice));
                CollectedEvents.all().addAll(proposing.apply(notice));
                idle = 0;
            }
            process(claimed);
        }
    }

    private void process(List<Claims> claimed) throws Exception {
        List<StageEvent> events = new ArrayList<>();
        for (Claims claims : claimed) {
            CollectedEvents.all().addAll(claims.events());
            for (Claim claim : claims.claims()) {
                events.addAll(landing.apply(claim));
            }
        }
        events.addAll(queue.sealAll());
        CollectedEvents.all().addAll(events);
        for (StageEvent event : events) {
            if (Landing.mayClear(contracts).filter(event)) {
                CollectedEvents.all().addAll(clearing.apply(event));
            }
        }
    }

    @Override
    public void stop() {
        List.of(claiming, commanding, proposing, landing, clearing).forEach(DirectStage::stop);
        queue.stop();
    }
}
