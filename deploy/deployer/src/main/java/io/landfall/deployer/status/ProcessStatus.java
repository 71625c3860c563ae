package io.landfall.deployer.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * One process of the system.
 *
 * @param title what it is
 * @param state whether it runs
 * @param pid its process id
 * @param ports where it listens
 * @param memoryBytes memory that it holds
 * @param since when it started
 * @param log where its output goes
 * @param problem what is wrong with it, and what to do
 * @param resting why it rests, if it does
 */
public record ProcessStatus(
        String name,
        String title,
        State state,
        Optional<Long> pid,
        List<Integer> ports,
        Optional<Long> memoryBytes,
        Optional<Instant> since,
        String log,
        Optional<String> problem,
        Optional<String> resting) {

    public ProcessStatus {
        ports = List.copyOf(ports);
    }

    /** Whether a process runs. */
    public enum State {
        /** It runs, or rests until it has work. */
        RUNNING,
        /** It was not started, or was ended by command. */
        STOPPED,
        /** It was started, and ended without a command. */
        DIED
    }
}
