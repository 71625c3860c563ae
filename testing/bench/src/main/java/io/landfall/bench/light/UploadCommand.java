package io.landfall.bench.light;

import io.landfall.bench.result.PageSection;
import io.landfall.bench.result.Spread;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.settings.Setting;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench upload}. */
@Command(
        name = "upload",
        mixinStandardHelpOptions = true,
        description = {
            "Measures a workbook of 300 rows on a warm system, from its upload to its total on the page.",
            "Ctrl-C ends all processes."
        })
public final class UploadCommand implements Callable<Integer> {
    private static final int WARM_UPS = 5;
    private static final int MAX_RUNS = 50;
    private static final double LIMIT = 0.5;
    private static final int PAUSE_MILLIS = 15_000;

    private final Home home;
    private final Terminal terminal;

    @Option(names = "--beside", paramLabel = "folder", description = "A built release 1.1. The two take turns.")
    private @Nullable Path beside;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "5",
            description = "Turns, after five that are thrown away (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(names = "--write", description = "Write the results into docs/performance.md.")
    private boolean write;

    public UploadCommand(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (runs < 1 || runs > MAX_RUNS) {
            throw Refusal.wrongInput("--runs must be from 1 to " + MAX_RUNS);
        }
        return SideBySide.measure(home, beside, "upload", terminal, (homes, data) -> print(measure(homes, data)));
    }

    private List<Spread> measure(List<Home> homes, Path data) throws IOException, InterruptedException {
        Map<MonthlyWorkbooks, List<Double>> times = new LinkedHashMap<>();
        for (Home each : homes) {
            terminal.say("Starting " + each.root());
            times.put(start(each, data.resolve(Integer.toString(times.size()))), new ArrayList<>());
        }
        Random jitter = new Random(1);
        for (int run = -WARM_UPS; run < runs; run++) {
            for (Map.Entry<MonthlyWorkbooks, List<Double>> each : times.entrySet()) {
                // The report of the last upload ends meanwhile. The jitter avoids a fixed phase of the scans.
                TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS + jitter.nextLong(1_000));
                double seconds = each.getKey().uploadNext();
                if (run >= 0) {
                    each.getValue().add(seconds);
                }
            }
        }
        return times.values().stream().map(Spread::of).toList();
    }

    /** Each release drafts its own contract. */
    private static MonthlyWorkbooks start(Home release, Path var) throws IOException, InterruptedException {
        FreshSystem system = new FreshSystem(release, var);
        Path datasets = Files.createDirectories(var.resolve("drafted"));
        Path sample = Files.write(var.resolve(MonthlyWorkbooks.DATASET + ".xlsx"), MonthlyWorkbooks.workbook(0));
        system.set(Setting.DATASETS, datasets.toString());
        Path contract = datasets.resolve(MonthlyWorkbooks.DATASET + ContractReader.SUFFIX);
        system.run("draft", sample.toString(), "--yes", "--out", contract.toString());
        system.run("up");
        return new MonthlyWorkbooks(system.page("/"));
    }

    private void print(List<Spread> times) throws IOException {
        List<String> lines = new ArrayList<>(List.of("Landfall " + times.get(0).seconds()));
        if (times.size() > 1) {
            double ratio = times.get(0).times(times.get(1));
            lines.add("beside   " + times.get(1).seconds());
            lines.add(String.format(
                    Locale.ROOT, "ratio    %6.2f, ≤ %.2f %s", ratio, LIMIT, ratio <= LIMIT ? "held" : "missed"));
        }
        lines.forEach(terminal::say);
        if (write) {
            PageSection.UPLOAD.write(
                    home.root().resolve("docs/performance.md"), List.of("```", String.join("\n", lines), "```"));
        }
    }
}
