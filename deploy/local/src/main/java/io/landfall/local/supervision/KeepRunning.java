package io.landfall.local.supervision;

import io.landfall.contract.internal.disk.IoSupplier;
import io.landfall.contract.message.Message;
import io.landfall.contract.text.FileErrors;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.local.process.LogTail;
import io.landfall.local.process.Probe;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Restarts one process when it has died or no longer answers, unless a command has stopped it. */
final class KeepRunning {
    /** Then it starts without them: the page, for one, is useful without the cloud. */
    private static final Duration MAX_WAIT_FOR_OTHERS = Duration.ofMinutes(2);

    private static final Duration READY_INTERVAL = Duration.ofMillis(500);

    /** A start writes configuration and repairs storage, which must not fail halfway. */
    private static final long MIN_FREE_BYTES = 128L << 20;

    private final String name;
    private final IoSupplier<ProcessSpec> declared;
    private final ProcessTable table;
    private final RestartRules rules;
    private final Changes changes;
    private final Alarms alarms;
    private final Consumer<String> log;
    private int failures;

    KeepRunning(
            String name,
            IoSupplier<ProcessSpec> declared,
            ProcessTable table,
            RestartRules rules,
            Changes changes,
            Alarms alarms,
            Consumer<String> log) {
        this.name = name;
        this.declared = declared;
        this.table = table;
        this.rules = rules;
        this.changes = changes;
        this.alarms = alarms;
        this.log = log;
    }

    /** Follows one life of the process, or waits a while if it should not run. */
    void step() throws IOException, InterruptedException {
        Optional<RunningProcess> running = table.find(name);
        if (running.isPresent()) {
            recovered(); // a command has started it
            watch(declared.get(), running.get());
        } else if (table.isExpected(name)) {
            restart();
        } else {
            recovered();
            Thread.sleep(rules.probeInterval().toMillis());
        }
    }

    private void restart() throws IOException, InterruptedException {
        Thread.sleep(rules.pause(failures).toMillis());
        ProcessSpec spec = declared.get();
        changes.await(MAX_WAIT_FOR_OTHERS, () -> table.find(name).isPresent() || areReady(spec.after()));
        if (Files.createDirectories(spec.folder()).toFile().getUsableSpace() < MIN_FREE_BYTES) {
            throw new IOException("the disk is full");
        }
        Optional<RunningProcess> started;
        try {
            started = table.startIfMissing(spec);
        } catch (IOException | StartException | Refusal e) {
            failed("can't be started: " + String.valueOf(e.getMessage()).replace('\n', ' '));
            return;
        }
        if (started.isPresent()) {
            log.accept(name + " started, pid " + started.get().pid());
            watch(spec, started.get());
        }
    }

    private boolean areReady(Set<String> others) throws IOException {
        for (String other : others) {
            if (table.isExpected(other) && !table.isReady(other)) {
                return false;
            }
        }
        return true;
    }

    private void watch(ProcessSpec spec, RunningProcess process) throws IOException, InterruptedException {
        Watched watched = new Watched(process);
        awaitReady(spec, watched);
        changes.signal();
        long ready = System.nanoTime();
        while (watched.livesAfter(rules.probeInterval())) {
            probe(watched, spec.probe());
            if (System.nanoTime() - ready > rules.stableAfter().toNanos()) {
                recovered();
            }
        }
        if (table.isMissing(name)) {
            failed("ended; its last line: " + LogTail.lastMessage(process.output()));
        }
        changes.signal();
    }

    /** A process that does not become ready is not killed: it waits for something else, such as Telegram or a long recovery. */
    private void awaitReady(ProcessSpec spec, Watched watched) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + spec.patience().toNanos();
        Duration interval = Duration.ZERO;
        while (watched.livesAfter(interval) && !table.isReady(name)) {
            try {
                table.checkReady(spec, watched.process());
                log.accept(name + " is ready");
                break;
            } catch (IOException e) {
                interval = READY_INTERVAL;
                if (System.nanoTime() > deadline) {
                    interval = rules.probeInterval();
                    alarms.raise(
                            service(),
                            Message.of("service.process.not-ready")
                                    .with("process", name)
                                    .with("error", FileErrors.describe(e)));
                    probe(watched, Probe.NONE);
                }
            }
        }
        if (failures < RestartRules.FAILURES_FOR_ALARM && table.isReady(name)) {
            alarms.end(service());
        }
    }

    private void probe(Watched watched, Probe probe) throws IOException, InterruptedException {
        if (watched.hangs(probe)) {
            log.accept(name + " no longer answers, and is killed");
            table.killForRestart(watched.process());
        }
    }

    private void failed(String what) {
        failures++;
        log.accept("%s %s (next start in %d s)"
                .formatted(name, what, rules.pause(failures).toSeconds()));
        if (failures >= RestartRules.FAILURES_FOR_ALARM) {
            alarms.raise(service(), Message.of("service.process.failing").with("process", name));
        }
    }

    private void recovered() {
        failures = 0;
        alarms.end(service());
    }

    private String service() {
        return "process:" + name;
    }
}
