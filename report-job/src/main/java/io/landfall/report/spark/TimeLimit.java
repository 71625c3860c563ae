package io.landfall.report.spark;

import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.UUID;
import org.apache.spark.SparkContext;
import org.apache.spark.sql.SparkSession;

/** Ends the queries that the current thread runs when they take too long together, so that others get their turn. */
public final class TimeLimit implements AutoCloseable {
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
        schedule(group);
    }

    private void schedule(String group) {
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        end(group);
                    }
                },
                limit.toMillis());
    }

    /** Queries that wait for workers of a cluster take no time of their own. */
    private void end(String group) {
        if (!spark.isLocal() && spark.statusTracker().getExecutorInfos().length <= 1) {
            schedule(group);
            return;
        }
        isOver = true;
        spark.cancelJobGroupAndFutureJobs(group, "it takes longer than " + limit.toSeconds() + " s");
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
