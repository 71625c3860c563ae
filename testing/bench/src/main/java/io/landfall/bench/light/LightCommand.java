package io.landfall.bench.light;

import io.landfall.bench.measure.Measurement;
import io.landfall.bench.measure.ProcessMeter;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.ClassArchives;
import io.landfall.local.process.CommandLock;
import io.landfall.local.process.FolderTree;
import io.landfall.local.process.Program;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench light}. */
@Command(
        name = "light",
        mixinStandardHelpOptions = true,
        description = {
            "Measures ./landfall up with new data, the time from a small file dropped right after it to its PDF, and the resident memory"
                    + " after the demo. A start without class archives is shown separately.",
            "Ctrl-C ends all processes."
        })
public final class LightCommand implements Callable<Integer> {
    private static final int SECONDS_AFTER_DEMO = 15;
    private static final int SECONDS_UNTIL_IDLE = 300;
    private static final int SECONDS_IDLE = 60;

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--beside",
            paramLabel = "folder",
            description = "Another built Landfall, measured in turns with this one.")
    private @Nullable Path beside;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "5",
            description = "Turns (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--demos",
            paramLabel = "count",
            description = "Only so many turns run the demo and measure memory (default: all).")
    private int demos = Integer.MAX_VALUE;

    @Option(
            names = "--idle",
            description = "Measures instead the CPU of all processes in the sixth minute after the start.")
    private boolean idle;

    /** Measures the tree below this home. */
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
        Path var = folder.resolve("runs/landfall/system");
        return CommandLock.holding(
                folder,
                "bench",
                () -> Measurement.of(() -> FreshSystem.end(var), terminal, () -> {
                    measure(homes, var);
                    FolderTree.remove(var);
                    return 0;
                }));
    }

    private void check(List<Home> homes) throws IOException {
        if (runs < 1 || demos < 0) {
            throw Refusal.wrongInput("--runs must be at least 1, and --demos at least 0");
        }
        if (!idle && Program.find("soffice", "libreoffice").isEmpty()) {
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

    private void measure(List<Home> homes, Path var) throws IOException, InterruptedException {
        LightTable table = new LightTable();
        for (int run = 0; run < runs; run++) {
            for (int index = 0; index < homes.size(); index++) {
                Home measured = homes.get(index);
                Map<String, Double> figures = idle ? idleTurn(measured, var) : turn(measured, var, run < demos);
                ClassArchives archives = measured.classArchives(var);
                if (!idle && archives.listedBytes() > 0) {
                    terminal.say(measured.root() + " without class archives: " + LightTable.line(figures));
                    archives.write();
                    figures = turn(measured, var, run < demos);
                }
                terminal.say(terminal.dim(measured.root() + ": " + LightTable.line(figures)));
                table.add(index, figures);
            }
        }
        table.lines().forEach(terminal::say);
    }

    private static Map<String, Double> turn(Home home, Path var, boolean withDemo)
            throws IOException, InterruptedException {
        Map<String, Double> figures = new LinkedHashMap<>();
        try (FreshSystem system = new FreshSystem(home, var)) {
            figures.put("up, s", system.run("up"));
            figures.put("first PDF, s", system.firstPdf());
            if (withDemo && home.classArchives(var).listedBytes() == 0) {
                system.run("demo");
                TimeUnit.SECONDS.sleep(SECONDS_AFTER_DEMO);
                figures.put("resident after the demo, MB", system.meter().end().peakBytes() / 1e6);
            }
        }
        return figures;
    }

    private static Map<String, Double> idleTurn(Home home, Path var) throws IOException, InterruptedException {
        try (FreshSystem system = new FreshSystem(home, var)) {
            TimeUnit.SECONDS.sleep(SECONDS_UNTIL_IDLE - Math.round(system.run("demo")));
            ProcessMeter meter = system.meter();
            TimeUnit.SECONDS.sleep(SECONDS_IDLE);
            return Map.of("idle, % of a core", 100 * meter.end().cpuSeconds() / SECONDS_IDLE);
        }
    }
}
