package io.landfall.local.supervision;

import io.landfall.local.process.Probe;
import io.landfall.local.process.RunningProcess;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One life of a process: waits for its end, and distinguishes a process that hangs from one that is busy. */
final class Watched {
    private final RunningProcess process;
    private final CompletableFuture<?> exit;
    private int misses;
    private int idleMisses;

    Watched(RunningProcess process) {
        this.process = process;
        this.exit = ProcessHandle.of(process.pid())
                .<CompletableFuture<?>>map(ProcessHandle::onExit)
                .orElseGet(CompletableFuture::allOf);
    }

    RunningProcess process() {
        return process;
    }

    /** Waits so long; returns false as soon as the process ends. */
    boolean livesAfter(Duration time) throws InterruptedException {
        try {
            exit.get(time.toMillis(), TimeUnit.MILLISECONDS);
            return false;
        } catch (TimeoutException | ExecutionException e) {
            return process.isAlive(); // the JDK counts a zombie as alive
        }
    }

    /** Probes once more. */
    boolean hangs(Probe probe) {
        boolean frozen = process.isFrozen();
        boolean answers = !frozen && probe.answers();
        misses = answers ? 0 : misses + 1;
        idleMisses = answers || (!frozen && process.isBusy()) ? 0 : idleMisses + 1;
        return idleMisses >= RestartRules.MAX_IDLE_MISSES || misses >= RestartRules.MAX_MISSES;
    }
}
