package io.landfall.job;

import java.io.IOException;
import java.util.Map;
import java.util.concurrent.Callable;

/** What executes the stages of a {@link RunningJob}. Their events go to {@link CollectedEvents}. */
interface JobDriver {
    /** Queues a command, whose id may have been sent before. */
    void send(String id, String verb, Map<String, String> arguments) throws IOException;

    /** Lets the job work until a condition holds; fails if it does not. */
    void runUntil(String what, Callable<Boolean> condition) throws Exception;

    /** Returns when the job has ended. */
    void stop();
}
