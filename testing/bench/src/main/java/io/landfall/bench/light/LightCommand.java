package io.landfall.bench.light;

import io.landfall.bench.measure.Measurement;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.deployer.flink.StartException;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.ClassArchives;
import io.landfall.local.process.CommandLock;
import io.landfall.local.process.Program;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench light}. */
@Command(
        name = "light",
        mixinStandardHelpOptions = true,
        description = {
            "Measures ./landfall up with new data, and the time from a small file to its PDF. After the demo and a quiet time it measures"
                    + " idle memory, CPU and HDFS edits. A run takes about 25 minutes.",
            "Ctrl-C ends all processes."
        })
public final class LightCommand implements Callable<Integer> {
    private static final String FIRST_PDF = "first PDF, s";
    private static final int MIN_SECONDS_FOR_CLOUD = 600;

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--beside",
            paramLabel = "folder",
            description =
                    "Another built Landfall. The two start in turns and are idle together; the limits are those for 1.1.")
    private @Nullable Path beside;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "1",
            description = "Turns (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--demos",
            paramLabel = "count",
            description = "Only so many turns go on after the first PDF (default: all).")
    private int demos = Integer.MAX_VALUE;

    @Option(names = "--idle", description = "Measures no PDFs, and needs no LibreOffice.")
    private boolean idle;

    @Option(
            names = "--quiet",
            paramLabel = "seconds",
            defaultValue = "1020",
            description = "From the demo to the measurement (default: ${DEFAULT-VALUE}).")
    private int quietSeconds;

    @Option(
            names = "--measure",
            paramLabel = "seconds",
            defaultValue = "300",
            description = "Length of the measurement (default: ${DEFAULT-VALUE}).")
    private int measuredSeconds;

    @Option(names = "--cloud", description = "Measures only the requests to a cloud folder, in about ten minutes.")
    private boolean onlyCloud;

    @Option(
            names = "--cold",
            paramLabel = "pdf|redeploy",
            split = ",",
            description =
                    "Measures only a PDF after a rest, the pause of a redeploy, or both, in about two minutes a turn. The limits are those for 1.2.")
    private List<String> cold = new ArrayList<>();

    public LightCommand(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        List<Home> homes = new ArrayList<>(List.of(home));
        if (beside != null) {
            homes.add(
                    new Home(Path.of(System.getProperty("landfall.caller", "")).resolve(beside)));
        }
        check(homes);
        Path folder = LocalSettings.load(home, System.getenv()).var("bench");
        Path data = folder.resolve("runs/light");
        return CommandLock.holding(
                folder,
                "bench",
                () -> Measurement.of(() -> end(data), terminal, () -> {
                    LightTable table = cold.isEmpty() ? measure(homes, data) : measureCold(homes, data);
                    table.lines().forEach(terminal::say);
                    FolderTree.remove(data);
                    return 0;
                }));
    }

    private void check(List<Home> homes) throws IOException {
        if (runs < 1 || measuredSeconds < 1 || demos < 0 || quietSeconds < 0) {
            throw Refusal.wrongInput("--runs and --measure must be at least 1, --demos and --quiet at least 0");
        }
        if (!List.of("pdf", "redeploy").containsAll(cold) || (!cold.isEmpty() && (idle || onlyCloud))) {
            throw Refusal.wrongInput("--cold takes pdf, redeploy or both, and does not go with --idle or --cloud");
        }
        if (cold.isEmpty() && demos > 0 && !Files.exists(Path.of("/proc/self/smaps_rollup"))) {
            throw Refusal.broken("idle memory is measured only on Linux; use --demos 0");
        }
        if (!idle && !onlyCloud && Program.find("soffice", "libreoffice").isEmpty()) {
            throw Refusal.broken("there are no PDFs without LibreOffice; install libreoffice-writer-nogui");
        }
        for (Home each : homes) {
            each.checkBuilt();
            if (Files.exists(each.envFile())) {
                throw Refusal.wrongInput(
                        each.envFile() + " may name real folders and chats; measure a copy without it");
            }
        }
    }

    private static void end(Path data) throws IOException {
        FreshSystem.end(data.resolve("0"));
        FreshSystem.end(data.resolve("1"));
        CloudRequests.end(data);
    }

    private LightTable measure(List<Home> homes, Path data) throws Exception {
        LightTable table = new LightTable();
        for (int run = 0; run < runs; run++) {
            if (onlyCloud) {
                measureCloud(homes, data, table);
                continue;
            }
            List<Turn> turns = new ArrayList<>();
            // The other one starts first, so that nothing disturbs the time that this one must beat.
            for (int index = homes.size() - 1; index >= 0; index--) {
                Turn turn = startWithArchives(homes.get(index), data.resolve(Integer.toString(index)));
                turns.add(0, turn);
                if (run < demos) {
                    turn.system().run("demo");
                } else {
                    turn.system().close();
                }
            }
            if (run < demos) {
                announce("The quiet time begins", quietSeconds);
                spendQuietTime(homes, data, table);
                measureIdle(turns);
            }
            end(data);
            for (int index = 0; index < turns.size(); index++) {
                table.add(index, turns.get(index).figures());
            }
        }
        return table;
    }

    /** Both systems keep running; one is idle while the other is measured. */
    private LightTable measureCold(List<Home> homes, Path data) throws IOException, InterruptedException {
        List<FreshSystem> systems = new ArrayList<>();
        for (Home each : homes) {
            systems.add(startWithArchives(each, data.resolve(Integer.toString(systems.size())))
                    .system());
        }
        LightTable table = new LightTable();
        for (String what : cold) {
            for (int turn = 0; turn < runs * systems.size(); turn++) {
                int index = turn % systems.size();
                Map<String, Double> figure = what.equals("pdf")
                        ? Map.of(LightTable.LATER_PDF, systems.get(index).pdfAfterRest())
                        : Map.of(LightTable.PAUSE, systems.get(index).redeployPause());
                terminal.say(homes.get(index).root() + ": " + LightTable.line(figure));
                table.add(index, figure);
            }
        }
        end(data);
        return table;
    }

    /** The cloud's systems use the quiet time of the others. Their failure must not cost the other figures. */
    private void spendQuietTime(List<Home> homes, Path data, LightTable table) throws Exception {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(quietSeconds);
        if (quietSeconds < MIN_SECONDS_FOR_CLOUD) {
            terminal.say("The requests to a cloud are NOT MEASURED in so short a time; use --cloud.");
        } else {
            try {
                measureCloud(homes, data, table);
            } catch (IOException | ExecutionException | StartException | Refusal e) {
                terminal.say("The requests to a cloud are NOT MEASURED: " + e.getMessage());
            }
        }
        TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }

    private void measureCloud(List<Home> homes, Path data, LightTable table) throws Exception {
        List<Map<String, Double>> figures = new CloudRequests(terminal).measure(homes, data);
        for (int index = 0; index < figures.size(); index++) {
            table.add(index, figures.get(index));
        }
    }

    /** A running system, and its figures so far. */
    private record Turn(Home home, FreshSystem system, Map<String, Double> figures) {}

    private Turn startWithArchives(Home measured, Path var) throws IOException, InterruptedException {
        Turn turn = start(measured, var);
        ClassArchives archives = measured.classArchives(var);
        if (archives.listedBytes() == 0) {
            return turn;
        }
        terminal.say("That start had no class archives, and is repeated with them.");
        turn.system().close();
        archives.write();
        return start(measured, var);
    }

    private Turn start(Home measured, Path var) throws IOException, InterruptedException {
        Turn turn = new Turn(measured, new FreshSystem(measured, var), new LinkedHashMap<>());
        turn.figures().put("up, s", turn.system().run("up"));
        if (!idle) {
            turn.figures().put(FIRST_PDF, turn.system().firstPdf());
        }
        terminal.say(measured.root() + ": " + LightTable.line(turn.figures()));
        return turn;
    }

    private void measureIdle(List<Turn> turns) throws IOException, InterruptedException {
        announce("The quiet time has ended. The measurement begins", measuredSeconds);
        List<IdleMeter> meters = new ArrayList<>();
        for (Turn turn : turns) {
            meters.add(new IdleMeter(turn.system()));
        }
        TimeUnit.SECONDS.sleep(measuredSeconds);
        for (int index = 0; index < turns.size(); index++) {
            terminal.say(turns.get(index).home().root() + ":");
            Map<String, Double> figures = meters.get(index).end(terminal::say);
            terminal.say("  " + LightTable.line(figures));
            turns.get(index).figures().putAll(figures);
        }
    }

    private void announce(String what, int seconds) {
        LocalTime now = LocalTime.now(ZoneId.systemDefault());
        terminal.say("%s at %tT, and lasts until %tT.".formatted(what, now, now.plusSeconds(seconds)));
    }
}
