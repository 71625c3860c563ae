package io.landfall.report.spark;

import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.SparkSession;

/**
 * Ends the queries that the current thread runs when they take too long together, so that others get their turn. A local Spark must
 * also have used that much processor time, so a busy machine fails no report. A cluster reports none for tasks that still run.
 */
public final class TimeLimit implements AutoCloseable {
    private static final Duration CHECK_AGAIN = Duration.ofSeconds(1);
    private static final Duration MAX_STANDSTILL = Duration.ofMinutes(5);

    /** A busy machine may take so many times as long for the same work. */
    private static final int MAX_SLOWDOWN = 20;

    private volatile long start = System.nanoTime();
    private final Duration workBefore = processorTime();
    private final SparkContext spark;
    private final Duration limit;
    private final Timer timer = new Timer("time-limit", true);
    private volatile boolean isOver;

    /** The time begins to count. */
    public TimeLimit(SparkSession session, Duration limit) {
        this.spark = session.sparkContext();
        this.limit = limit;
        String group = "report-" + UUID.randomUUID();
        spark.setJobGroup(group, "a report", true);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        end(group);
                    }
                },
                limit.toMillis(),
                CHECK_AGAIN.toMillis());
    }

    /** Queries that wait for workers of a cluster take no time of their own. */
    private void end(String group) {
        if (!spark.isLocal() && spark.statusTracker().getExecutorInfos().length <= 1) {
            start = System.nanoTime();
            return;
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - start);
        if (mayGoOn(limit, spark.isLocal() ? processorTime().minus(workBefore) : elapsed, elapsed)) {
            return;
        }
        isOver = true;
        timer.cancel();
        spark.cancelJobGroupAndFutureJobs(group, "it takes longer than " + limit.toSeconds() + " s");
    }

    /** Queries that hang do no work, and must end too. */
    static boolean mayGoOn(Duration limit, Duration work, Duration elapsed) {
        Duration allowed = limit.plus(MAX_STANDSTILL).plus(work.multipliedBy(MAX_SLOWDOWN));
        return work.compareTo(limit) < 0 && elapsed.compareTo(allowed) < 0;
    }

    private static Duration processorTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /**
     * Explains a failure that comes from the limit.
     *
     * @throws ReportRefusedException with what to do
     */
    public void explain(Exception failure) {
        if (isOver) {
            throw new ReportRefusedException(Message.of("report.timeout").with("seconds", limit.toSeconds()), failure);
        }
    }

    @Override
    public void close() {
        timer.cancel();
        spark.clearJobGroup();
    }
}
