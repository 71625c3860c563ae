package io.landfall.chaos.run;

import io.landfall.chaos.kill.Victims;
import io.landfall.chaos.load.ChangesLoad;
import io.landfall.chaos.load.Load;
import io.landfall.chaos.system.ChaosSystem;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.CommandResult;
import io.landfall.contract.hdfs.WebHdfsFiles;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.store.ApplyContracts;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Gives a whole system all kinds of work for a long time. Every few minutes a process is killed, or another release or another
 * contract comes. In the end everything must have come through, and no process may have grown.
 */
public final class SoakRun {
    /** Everything that people use. */
    private static final Duration STEP = Duration.ofSeconds(10);

    private static final Duration BETWEEN_FAULTS = Duration.ofMinutes(3);
    private static final int CHANGES = 5;

    private final Terminal terminal;
    private final ChaosSystem system;
    private final List<Load> loads;
    private final Duration length;
    private final Duration patience;
    private final long seed;
    private final Random random;
    private final List<String> victims = new ArrayList<>();
    private final List<String> wrong = Collections.synchronizedList(new ArrayList<>());
    private List<String> releases = List.of();
    private long begin;
    private int kills;
    private int redeploys;
    private int contracts;

    /**
     * Prepares a run.
     *
     * @param loads made for this system
     * @param length how long they are fed
     * @param patience how long a change of releases may take
     */
    public SoakRun(
            Terminal terminal, ChaosSystem system, List<Load> loads, Duration length, Duration patience, long seed) {
        this.terminal = terminal;
        this.system = system;
        this.loads = loads;
        this.length = length;
        this.patience = patience;
        this.seed = seed;
        this.random = new Random(seed);
    }

    /** How many parts a load has: it gets one every few seconds. */
    private int parts() {
        return (int) Math.max(1, length.dividedBy(STEP));
    }

    /** Runs, and returns whether all was as it must be. The curves are put into a folder. */
    public boolean run(Path results) throws IOException, InterruptedException, StartException {
        Path folder = system.system().settings().path(Setting.VAR);
        terminal.say("%d minutes, seed %d; the data are in %s".formatted(length.toMinutes(), seed, folder));
        Measurements measurements = new Measurements(system.system());
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            system.up();
            releases = Releases.two(system.system(), folder);
            begin = System.nanoTime();
            Future<?> measuring = threads.submit(() -> measurements.takeUntilInterrupted());
            List<Future<List<String>>> fed = new ArrayList<>();
            for (Load load : loads) {
                fed.add(threads.submit(() -> feed(load)));
            }
            for (int change = 1; begin + length.toNanos() - System.nanoTime() > BETWEEN_FAULTS.toNanos(); change++) {
                sleepUntil(BETWEEN_FAULTS.multipliedBy(change));
                disturb(change);
            }
            for (Future<List<String>> each : fed) {
                wrong.addAll(result(each));
            }
            measuring.cancel(true);
        } finally {
            threads.shutdownNow();
            system.end();
        }
        wrong.addAll(measurements.growing());
        Path curves = measurements.write(results, "soak-" + length.toMinutes() + "m-seed-" + seed);
        system.supervisor().notes().forEach(terminal::say);
        wrong.forEach(terminal::complain);
        terminal.say("the curves are in " + curves);
        terminal.say("minutes=%d %s kills=%d redeploys=%d contracts=%d wrong=%d seed=%d"
                .formatted(
                        length.toMinutes(),
                        loads.stream().map(Load::amount).collect(Collectors.joining(" ")),
                        kills,
                        redeploys,
                        contracts,
                        wrong.size(),
                        seed));
        return wrong.isEmpty();
    }

    private static List<String> result(Future<List<String>> fed) throws InterruptedException {
        try {
            return fed.get();
        } catch (ExecutionException e) {
            return List.of("a load could not go on: " + e.getCause());
        }
    }

    private List<String> feed(Load load) throws Exception {
        for (int part = 0; part < parts(); part++) {
            sleepUntil(STEP.multipliedBy(part));
            try {
                load.feed(part, parts());
            } catch (IOException | SQLException | RuntimeException e) {
                terminal.complain("a load ends early: " + e);
                throw e;
            }
        }
        return load.wrong();
    }

    private void sleepUntil(Duration moment) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(begin + moment.toNanos() - System.nanoTime());
    }

    private void disturb(int change) throws IOException, InterruptedException {
        String what = switch (change % CHANGES) {
            case 2 -> redeploy(change);
            case 4 -> apply();
            default -> kill();
        };
        terminal.say("%3d min: %s".formatted(BETWEEN_FAULTS.multipliedBy(change).toMinutes(), what));
    }

    /** Every process dies about as often as the others. */
    private String kill() throws IOException, InterruptedException {
        if (victims.isEmpty()) {
            victims.addAll(Victims.SOAK);
            Collections.shuffle(victims, random);
        }
        String victim = victims.remove(0);
        system.supervisor().kill(victim);
        kills++;
        return victim + " was killed";
    }

    private String redeploy(int change) throws InterruptedException {
        String release = releases.get(redeploys++ % releases.size());
        Optional<CommandResult> answer;
        try {
            answer = system.ask(
                    "soak-" + change,
                    "redeploy",
                    new EventData.Command("redeploy", Map.of("release", release), "chaos"),
                    patience,
                    () -> {});
        } catch (Refusal e) {
            wrong.add("release " + release + " could not be asked for: " + e.getMessage());
            return "no other release";
        }
        if (answer.isEmpty() || answer.get().outcome() != EventData.Outcome.DONE) {
            wrong.add("release " + release + " does not run: "
                    + answer.map(CommandResult::message).orElse("no answer"));
        }
        return "another release runs";
    }

    private String apply() throws IOException {
        ChangesLoad.writeContract(system, ++contracts);
        try {
            new ApplyContracts(new WebHdfsFiles(system.system().webHdfs()), Clock.systemUTC())
                    .apply(ContractReader.documents(system.system().settings().path(Setting.DATASETS)), "chaos");
        } catch (InvalidContractException e) {
            throw new IOException(e);
        }
        return "another contract is in force";
    }
}
