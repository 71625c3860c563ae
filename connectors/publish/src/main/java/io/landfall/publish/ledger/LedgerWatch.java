package io.landfall.publish.ledger;

import io.landfall.contract.hdfs.WebHdfs;
import io.landfall.contract.layout.Layout;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notices new ledger entries, changes and contracts for all targets together, with two requests a check however many datasets there are.
 * While the job is idle, it only asks whether that still holds: the job wakes when a file arrives, before there are rows.
 */
public final class LedgerWatch implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(LedgerWatch.class);
    private static final long PAUSE_MILLIS = 1_000;
    private static final long IDLE_PAUSE_MILLIS = 3_000;

    /** For a minute after the job has woken or the ledger has changed. People then send files, and wait for their totals. */
    private static final long BUSY_PAUSE_MILLIS = 150;

    /** A slow check shows a busy machine. The pause is then so many times as long as the check, up to the normal one. */
    private static final int REST = 10;

    private static final long BUSY_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int CONTRACTS_EVERY = 5;

    private final WebHdfs hdfs;
    private List<WebHdfs.Entry> folders = List.of();
    private Optional<Instant> contracts = Optional.empty();
    private final Map<String, List<String>> expected = new ConcurrentHashMap<>();
    private volatile boolean isJobIdle;
    private long checks;
    private long busyUntil = System.nanoTime();
    private long changes;

    public LedgerWatch(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    @Override
    public void run() {
        try {
            while (true) {
                long began = System.nanoTime();
                check();
                long rest =
                        Math.max(BUSY_PAUSE_MILLIS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) * REST);
                long pause = System.nanoTime() - busyUntil < 0 ? Math.min(rest, PAUSE_MILLIS) : PAUSE_MILLIS;
                Thread.sleep(isJobIdle ? IDLE_PAUSE_MILLIS : pause);
            }
        } catch (InterruptedException e) {
            LOG.debug("ended");
        }
    }

    void check() throws InterruptedException {
        try {
            if (isJobIdle || checks % CONTRACTS_EVERY == 0) {
                isJobIdle = hdfs.modified(Layout.JOB_IDLE).isPresent();
            }
            if (isJobIdle) {
                busyUntil = System.nanoTime() + BUSY_NANOS;
                return;
            }
            List<WebHdfs.Entry> listed = hdfs.list(Layout.LEDGER);
            Optional<Instant> applied =
                    checks++ % CONTRACTS_EVERY == 0 ? hdfs.modified(Layout.CONTRACT_SETS) : contracts;
            if (!listed.equals(folders) || !applied.equals(contracts) || hasExpected()) {
                folders = listed;
                busyUntil = System.nanoTime() + BUSY_NANOS;
                contracts = applied;
                signal();
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("HDFS does not answer", e);
            busyUntil = System.nanoTime();
            signal(); // each target then meets the failure and reports it
        }
    }

    /** Also watches for the next changes of a target's datasets, since some have no ledger file. */
    void expect(String target, List<String> paths) {
        expected.put(target, paths);
    }

    /** Asks for one of them, in turns. */
    private boolean hasExpected() throws IOException, InterruptedException {
        List<String> paths = expected.values().stream()
                .flatMap(List::stream)
                .distinct()
                .sorted()
                .toList();
        if (paths.isEmpty()) {
            return false;
        }
        String path = paths.get((int) (checks % paths.size()));
        // A target that is woken names its paths anew; one that is down must not keep waking the others.
        return hdfs.modified(path).isPresent() && expected.values().removeIf(its -> its.contains(path));
    }

    private synchronized void signal() {
        changes++;
        notifyAll();
    }

    boolean isJobIdle() {
        return isJobIdle;
    }

    /** How many changes it has noticed. */
    synchronized long changes() {
        return changes;
    }

    /** Waits for a change after so many; returns whether there is one. */
    synchronized boolean awaitChange(long seen, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (changes == seen && deadline - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
        }
        return changes != seen;
    }
}
