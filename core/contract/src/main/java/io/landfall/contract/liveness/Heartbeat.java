package io.landfall.contract.liveness;

import io.landfall.contract.internal.runtime.Daemons;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Touches a file as long as no threads of this process are deadlocked, and none of its main loops has ended or stalled.
 * A loop that computes, pauses between attempts, or waits in a socket or a file system has not stalled, so the beat does not depend on other services.
 */
public final class Heartbeat {
    /** The system property that names the file. Without it there is no heartbeat. */
    public static final String FILE = "landfall.heartbeat";

    /** Between two beats. */
    public static final Duration INTERVAL = Duration.ofSeconds(10);

    /** Five minutes: clients of Kafka and HTTP wait for a thread of their own, but time out before that. */
    private static final int MAX_STALLED_BEATS = 30;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final List<Loop> loops;

    Heartbeat(List<Thread> loops) {
        this.loops = loops.stream().map(Loop::new).toList();
    }

    /** Starts the heartbeat of a process that can't work without these threads. */
    public static void start(List<Thread> loops) {
        String file = System.getProperty(FILE);
        if (file != null) {
            Daemons.start("heartbeat", () -> new Heartbeat(loops).run(Path.of(file)));
        }
    }

    private void run(Path file) {
        Optional<String> logged = Optional.empty();
        try {
            while (true) {
                Optional<String> problem = beat(file);
                if (problem.isPresent() && !problem.equals(logged)) {
                    System.getLogger(Heartbeat.class.getName())
                            .log(System.Logger.Level.ERROR, "no heartbeat: " + problem.get());
                }
                logged = problem;
                Thread.sleep(INTERVAL.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Touches the file, or returns why not. The file stays empty, so that a full disk does not stop the beat. */
    Optional<String> beat(Path file) {
        Optional<String> problem = deadlock()
                .or(() -> loops.stream()
                        .map(Loop::problem)
                        .flatMap(Optional::stream)
                        .findFirst());
        try {
            if (problem.isEmpty() || Files.notExists(file)) {
                Files.write(file, new byte[0]);
            }
            return problem;
        } catch (IOException e) {
            return Optional.of(e.toString());
        }
    }

    private Optional<String> deadlock() {
        return Optional.ofNullable(threads.findDeadlockedThreads())
                .map(ids -> "deadlock of " + Arrays.toString(threads.getThreadInfo(ids, true, false)));
    }

    private final class Loop {
        private final Thread thread;
        private long cpuNanos;
        private int stalledBeats;

        Loop(Thread thread) {
            this.thread = thread;
        }

        Optional<String> problem() {
            Thread.State state = thread.getState();
            if (state == Thread.State.TERMINATED) {
                return Optional.of("the thread " + thread.getName() + " has ended");
            }
            long before = cpuNanos;
            cpuNanos = threads.getThreadCpuTime(thread.threadId());
            boolean waits = state == Thread.State.WAITING || state == Thread.State.BLOCKED;
            stalledBeats = waits && cpuNanos == before ? stalledBeats + 1 : 0;
            return stalledBeats < MAX_STALLED_BEATS
                    ? Optional.empty()
                    : Optional.of("the thread " + thread.getName() + " has stalled at "
                            + Arrays.toString(thread.getStackTrace()));
        }
    }
}
