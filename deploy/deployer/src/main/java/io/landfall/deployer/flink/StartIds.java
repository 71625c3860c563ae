package io.landfall.deployer.flink;

import io.landfall.contract.hdfs.WebHdfs;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/**
 * Chooses the id of a job that is to be started. A busy JobManager may still be at work on a start whose answer never came,
 * and lists no job meanwhile. It refuses a second job with the same id, so the next attempt repeats that id. The id is kept
 * on HDFS, since the next attempt may be another process's.
 */
public final class StartIds {
    /** Has an empty file that is named after the job, from before its start until Flink has answered. */
    static final String FOLDER = "flink/starting";

    /**
     * Counts from the last attempt without an answer. Flink may also refuse the id of a start that has failed, so a refusal does
     * not extend it.
     */
    private static final Duration REPEATED_FOR = Duration.ofMinutes(3);

    private final WebHdfs hdfs;

    public StartIds(WebHdfs hdfs) {
        this.hdfs = hdfs;
    }

    /**
     * Starts a job, and returns its id.
     *
     * @param start describes the start of the job with a given id
     */
    public String run(FlinkRest flink, Function<String, FlinkRest.Start> start)
            throws IOException, InterruptedException {
        List<String> ended = flink.jobs().stream()
                .filter(FlinkRest.Job::hasEnded)
                .map(FlinkRest.Job::id)
                .toList();
        String id = next(ended, Instant.now());
        try {
            flink.run(start.apply(id));
        } catch (IOException e) {
            if (!(e instanceof FlinkRefusalException)) {
                hdfs.setModified(FOLDER + "/" + id, Instant.now());
            }
            throw e;
        }
        forget(id);
        return id;
    }

    /**
     * The id of an unanswered start, or else a new one.
     *
     * @param ended the ids of jobs that have run already
     */
    String next(List<String> ended, Instant now) throws IOException, InterruptedException {
        for (WebHdfs.Entry start : hdfs.list(FOLDER)) {
            if (!ended.contains(start.name()) && now.isBefore(start.modified().plus(REPEATED_FOR))) {
                return start.name();
            }
            forget(start.name());
        }
        String id = FlinkRest.freshId();
        hdfs.write(FOLDER + "/" + id, new byte[0]);
        return id;
    }

    /** Ends the repetition of an id. */
    void forget(String id) throws IOException, InterruptedException {
        hdfs.delete(FOLDER + "/" + id);
    }
}
