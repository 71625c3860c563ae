package io.landfall.publish.ledger;

import io.landfall.contract.internal.publish.TargetGaps;
import io.landfall.contract.message.Message;
import io.landfall.contract.schedule.SteadyTime;
import io.landfall.publish.targets.Target;
import io.landfall.publish.targets.TargetType;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a target equal to the states of the datasets. What is lost, be it HDFS or the target, it waits for; other targets don't. */
public final class TargetLoop implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(TargetLoop.class);
    private static final long PAUSE_MILLIS = 1_000;
    private static final int MAX_IDLE_PAUSES = 30;
    private static final int MAX_PAUSES_OF_IDLE_JOB = 120;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;
    private static final double MAX_NORMAL_LAG_SECONDS = 120;

    private final String name;
    private final PublishLedger ledger;
    private final LedgerWatch watch;
    private final TargetType.Opener opener;
    private volatile Instant completeAt = SteadyTime.now();
    private volatile String obstacle = "";
    private volatile boolean complete;

    public TargetLoop(String name, PublishLedger ledger, LedgerWatch watch, TargetType.Opener opener) {
        this.watch = watch;
        this.name = name;
        this.ledger = ledger;
        this.opener = opener;
    }

    /** Whether all that was due was published once since this process began. */
    boolean wasComplete() {
        return complete;
    }

    /** Why nothing can be published now; empty if something can. */
    String obstacle() {
        return obstacle;
    }

    /** What the target does not take, and why. */
    List<Message> problems() {
        return ledger.problems();
    }

    Map<String, List<TargetGaps.Gap>> gaps() {
        return ledger.gaps();
    }

    /** Seconds since all that was due was published. */
    public double lagSeconds() {
        return Duration.between(completeAt, SteadyTime.now()).toMillis() / 1000.0;
    }

    /** Whether rows have waited so long that people should know. */
    boolean isLate() {
        return lagSeconds() > MAX_NORMAL_LAG_SECONDS;
    }

    @Override
    public void run() {
        long pause = PAUSE_MILLIS;
        try {
            while (true) {
                try (Target target = opener.open()) {
                    LOG.info("{}: ready, into {}", name, target);
                    ledger.distrust(); // it may be another server now
                    while (true) {
                        long seen = watch.changes();
                        int versions = ledger.round(target);
                        completeAt = SteadyTime.now();
                        complete = true;
                        obstacle = "";
                        pause = PAUSE_MILLIS;
                        if (versions == 0) {
                            awaitWork(seen, target);
                        }
                    }
                } catch (IOException | SQLException | RuntimeException e) {
                    // Once it is reported, it stays: errors vary in their details, and each change is sent to the chat.
                    if (obstacle.isEmpty() || !isLate()) {
                        obstacle = String.valueOf(e.getMessage()).replaceFirst("(?s)(\\. |\\.?\\n).*|\\.$", "");
                    }
                    LOG.warn("{}: nothing can be published now, next look in {} ms: {}", name, pause, e.toString());
                    Thread.sleep(pause);
                    pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
                }
            }
        } catch (InterruptedException e) {
            LOG.info("{}: ended", name);
        }
    }

    private int maxPauses() {
        return watch.isJobIdle() && ledger.problems().isEmpty() ? MAX_PAUSES_OF_IDLE_JOB : MAX_IDLE_PAUSES;
    }

    /** Also ends without a change: rows expire, and a job of release 1.0 does not mark the units of many files. */
    private void awaitWork(long seen, Target target) throws InterruptedException {
        watch.expect(name, ledger.awaited());
        for (int pauses = 0; pauses < maxPauses(); pauses++) {
            if (watch.awaitChange(seen, PAUSE_MILLIS) || ledger.isDue(target)) {
                return;
            }
            completeAt = SteadyTime.now();
        }
    }
}
