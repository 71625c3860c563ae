package io.landfall.local.system;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.store.ContractStore;
import io.landfall.deployer.flink.JobControl;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.deployer.upgrade.UpgradeGate;
import io.landfall.local.process.ProcessSpec;
import io.landfall.local.process.ProcessTable;
import io.landfall.local.process.Readiness;
import io.landfall.local.process.RunningProcess;
import io.landfall.local.upgrade.MigrationWait;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Starts what does not run, each process as soon as those that it needs are ready, and the streaming job at the end. When
 * one of them fails, everything that this call started is ended again.
 */
public final class Launcher {
    private static final String JOB = "job";
    private static final List<String> CLUSTER =
            List.of("kafka", "namenode", "datanode", "jobmanager", "taskmanager", LandfallSystem.DEPLOYER);
    private static final Duration TO_RUN = Duration.ofMinutes(5);
    private static final Duration TO_UPGRADE = Duration.ofMinutes(2);
    private static final Duration TO_END = Duration.ofSeconds(5);

    private final LandfallSystem system;
    private final Terminal terminal;
    private final Queue<String> started = new ConcurrentLinkedQueue<>();
    private volatile boolean interrupted;

    public Launcher(LandfallSystem system, Terminal terminal) {
        this.system = system;
        this.terminal = terminal;
    }

    /**
     * Brings the whole system up; returns when every process is ready, the job runs, and a supervisor watches them.
     * @throws Refusal if anything is wrong, with nothing left half started
     */
    public void up() throws IOException, InterruptedException {
        up(contracts -> {});
    }

    /**
     * Brings the whole system up, and uses the time: something is done as soon as the job runs, while other processes are
     * still on their way.
     */
    public void up(WhenJobRuns then) throws IOException, InterruptedException {
        new Preflight(system.settings(), terminal::complain).checkFolders();
        forgetUnwanted();
        boolean hasJobManager = system.table().find("jobmanager").isPresent();
        boolean ran = hasJobManager && jobRuns(); // another program on its port may never answer
        if (hasJobManager) {
            warnOfChangedSettings();
        }

        bringUp(awake(), Optional.of(() -> {
            awaitJob(ran);
            then.accept(contractsInForce());
            return null;
        }));
        if (!system.table().isReady(LandfallSystem.SUPERVISOR)) {
            up(List.of(LandfallSystem.SUPERVISOR));
        }
        awaitUpgrade(ran ? Duration.ZERO : TO_UPGRADE);
    }

    /** The wanted processes, without those that the supervisor starts when they have work. */
    private List<ProcessSpec> awake() throws IOException {
        List<ProcessSpec> awake = new ArrayList<>();
        for (ProcessSpec spec : system.processes()) {
            if (!new LocalInstallation(system).rests(spec.name())) {
                awake.add(spec);
            }
        }
        return awake;
    }

    /** The deployer finishes an upgrade, also after this has stopped waiting. */
    private void awaitUpgrade(Duration timeout) throws IOException, InterruptedException {
        Optional<String> reason = UpgradeGate.unfinished(system.webHdfs());
        if (reason.isEmpty()) {
            return;
        }
        long begin = System.nanoTime();
        while (reason.isPresent()
                && !reason.get().equals(UpgradeGate.OLD_JOB)
                && seconds(begin) < timeout.toSeconds()) {
            Thread.sleep(500);
            reason = UpgradeGate.unfinished(system.webHdfs());
        }
        report("upgrade", reason.map(why -> "unfinished: " + why).orElse("finished"));
    }

    private void warnOfChangedSettings() throws IOException {
        List<String> changed = SavedSettings.changed(system.settings());
        if (!changed.isEmpty()) {
            terminal.complain(
                    "Warning: running processes keep their settings; ./landfall down and ./landfall up apply the change of "
                            + String.join(", ", changed));
        }
    }

    /** Checks what {@link #up()} checks, and leaves the start of every process to a supervisor, which never gives up. */
    public void leaveToSupervisor() throws IOException {
        new Preflight(system.settings(), terminal::complain).checkFolders();
        List<ProcessSpec> missing = system.table().notRunning(system.processes());
        Preflight.checkPorts(missing);
        SavedSettings.save(system.settings());
        forgetUnwanted();
        for (ProcessSpec spec : missing) {
            system.table().expect(spec.name());
        }
    }

    /** The settings may have changed since a crash. */
    private void forgetUnwanted() throws IOException {
        for (ProcessSpec spec : system.table().notRunning(system.leftOut())) {
            system.table().forget(spec.name());
        }
    }

    /** Says which contracts of the folder still have to be applied. */
    private List<DatasetContract> contractsInForce() throws IOException {
        ContractStore store = new ContractStore(new WebHdfsFiles(system.webHdfs()));
        Map<String, String> inForce = store.inForce();
        List<DatasetContract> contracts = new ArrayList<>();
        for (Map.Entry<String, String> each : inForce.entrySet()) {
            contracts.add(store.contract(each.getKey(), each.getValue()));
        }
        Set<String> deleted = store.deleted().keySet();
        try {
            List<String> others = ContractReader.readFolder(system.settings().path(Setting.DATASETS)).stream()
                    .filter(contract -> !contract.sha256().equals(inForce.get(contract.dataset())))
                    .map(DatasetContract::dataset)
                    .filter(dataset -> !deleted.contains(dataset))
                    .toList();
            if (!others.isEmpty()) {
                report(
                        "contracts",
                        String.join(", ", others) + " not in force as written; ./landfall apply takes them over");
            }
        } catch (InvalidContractException e) {
            terminal.say("./landfall check shows what is wrong with the contracts"); // said before
        }
        return contracts;
    }

    /** What is done once the job runs. */
    @FunctionalInterface
    public interface WhenJobRuns {
        /** Does it, with the contracts of the datasets that the job takes. */
        void accept(List<DatasetContract> contracts) throws IOException, InterruptedException;
    }

    /** Brings up some of the processes, without the job. */
    public void up(Collection<String> names) throws IOException, InterruptedException {
        bringUp(
                system.everyProcess().stream()
                        .filter(spec -> names.contains(spec.name()))
                        .toList(),
                Optional.empty());
    }

    private void bringUp(List<ProcessSpec> wanted, Optional<Callable<Void>> job)
            throws IOException, InterruptedException {
        List<ProcessSpec> missing = new ArrayList<>();
        Set<String> restarted = system.table().notRunning(wanted).stream()
                .flatMap(spec -> spec.restarts().stream())
                .collect(Collectors.toSet());
        for (ProcessSpec spec : wanted) {
            if (!system.table().isReady(spec.name()) || restarted.contains(spec.name())) {
                missing.add(spec);
            }
        }
        Preflight.checkPorts(system.table().notRunning(missing));
        SavedSettings.save(system.settings());

        ExecutorService threads = Executors.newCachedThreadPool();
        Thread interruption = new Thread(() -> interrupt(threads));
        Runtime.getRuntime().addShutdownHook(interruption);
        try {
            Map<String, CompletableFuture<Void>> steps = new HashMap<>();
            List<ProcessSpec> later = new ArrayList<>(missing);
            while (!later.isEmpty()) {
                ProcessSpec next = nextOf(later, missing, steps);
                later.remove(next);
                steps.put(next.name(), step(threads, afterAll(next.after(), steps), () -> start(next)));
            }
            if (job.isPresent()) {
                steps.put(JOB, step(threads, afterAll(CLUSTER, steps), job.get()));
            }
            awaitAll(steps.values());
            reportNothingToDo(missing);
        } catch (CompletionException e) {
            endAll(threads);
            throw interrupted ? Refusal.broken("interrupted; what was started is ended again") : refusal(e);
        } finally {
            threads.shutdownNow();
            if (!interrupted) {
                Runtime.getRuntime().removeShutdownHook(interruption);
            }
        }
    }

    /** Ctrl-C while processes start. */
    private void interrupt(ExecutorService threads) {
        interrupted = true;
        endAll(threads);
    }

    private synchronized void endAll(ExecutorService threads) {
        threads.shutdownNow();
        try {
            if (!threads.awaitTermination(TO_END.toSeconds(), TimeUnit.SECONDS)) {
                terminal.complain("some processes are still being started; ./landfall down ends them");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        endWhatWasStarted();
    }

    /** The first whose needs are planned already, or run already. */
    private static ProcessSpec nextOf(
            List<ProcessSpec> later, List<ProcessSpec> missing, Map<String, CompletableFuture<Void>> planned) {
        return later.stream()
                .filter(spec -> missing.stream()
                        .filter(other -> spec.after().contains(other.name()))
                        .allMatch(other -> planned.containsKey(other.name())))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("processes wait for each other: " + later));
    }

    private static CompletableFuture<Void> step(
            ExecutorService threads, CompletableFuture<Void> after, Callable<Void> work) {
        return after.thenRunAsync(
                () -> {
                    try {
                        work.call();
                    } catch (Exception e) {
                        throw new CompletionException(e);
                    }
                },
                threads);
    }

    private static CompletableFuture<Void> afterAll(
            Collection<String> names, Map<String, CompletableFuture<Void>> steps) {
        return CompletableFuture.allOf(names.stream()
                .filter(steps::containsKey)
                .map(name -> CompletableFuture.allOf(steps.get(name)))
                .toArray(CompletableFuture[]::new));
    }

    /** Waits for all, and fails as soon as one fails. */
    private static void awaitAll(Collection<CompletableFuture<Void>> steps) {
        CompletableFuture<Void> firstFailure = new CompletableFuture<>();
        CompletableFuture<?>[] watched = steps.stream()
                .map(step -> step.whenComplete((done, failure) -> {
                    if (failure != null) {
                        firstFailure.completeExceptionally(failure);
                    }
                }))
                .toArray(CompletableFuture[]::new);
        CompletableFuture<Void> all = CompletableFuture.allOf(watched);
        CompletableFuture.anyOf(all, firstFailure).join();
    }

    @SuppressWarnings("ReferenceEquality") // STARTED is a marker instance
    private Void start(ProcessSpec spec) throws IOException, InterruptedException, StartException {
        long begin = System.nanoTime();
        system.table().expect(spec.name());
        started.add(spec.name());
        Optional<RunningProcess> own = system.table().startIfMissing(spec);
        if (own.isEmpty()) {
            started.remove(spec.name()); // the supervisor was first
        }
        RunningProcess process = (own.isPresent() ? own : system.table().find(spec.name()))
                .orElseThrow(() -> new StartException(
                        spec.name() + " ended at once; see " + system.table().log(spec.name())));
        system.table().awaitReady(spec, process);
        report(
                spec.name(),
                spec.readiness() == Readiness.STARTED
                        ? "started, pid %d".formatted(process.pid())
                        : "ready after %.1f s, pid %d".formatted(seconds(begin), process.pid()));
        return null;
    }

    /** Waits for the job, which the deployer starts. */
    private void awaitJob(boolean ran) throws IOException, InterruptedException, StartException {
        JobControl job = system.job(terminal::say);
        long begin = System.nanoTime();
        MigrationWait migration = new MigrationWait(system.connections(), line -> report("migration", line));
        while (!job.runs()) {
            if (migration.await()) {
                begin = System.nanoTime();
            }
            if (seconds(begin) > TO_RUN.toSeconds()) {
                throw new StartException("the job does not run after " + TO_RUN.toSeconds() + " s; the deployer's log: "
                        + system.table().log(LandfallSystem.DEPLOYER));
            }
            Thread.sleep(100);
        }
        migration.reportSummary();
        if (!ran) {
            String id = job.current().orElseThrow().id();
            report(
                    JOB,
                    "running"
                            + system.flink()
                                    .restoredFrom(id)
                                    .map(path -> ", restored from " + path)
                                    .orElse(""));
        }
    }

    /** Whether the job is there before anything is started. */
    private boolean jobRuns() throws InterruptedException {
        try {
            return system.job(line -> {}).runs();
        } catch (IOException e) {
            return false; // no JobManager
        }
    }

    private void reportNothingToDo(List<ProcessSpec> missing) {
        if (missing.isEmpty()) {
            terminal.say("everything runs already");
        }
    }

    private void report(String name, String what) {
        terminal.say("%s %s".formatted(terminal.strong("%-12s".formatted(name)), what));
    }

    private void endWhatWasStarted() {
        ProcessTable table = system.table();
        started.parallelStream().forEach(process -> {
            try {
                table.stop(process, TO_END);
            } catch (IOException e) {
                terminal.complain(String.valueOf(e.getMessage()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        started.clear();
    }

    private static RuntimeException refusal(CompletionException failure) {
        Throwable cause = failure.getCause();
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof Refusal refusal) {
            return refusal;
        }
        return Refusal.broken(cause == null ? failure.toString() : String.valueOf(cause.getMessage()));
    }

    private static double seconds(long since) {
        return (System.nanoTime() - since) / 1e9;
    }
}
