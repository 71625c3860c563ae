package io.landfall.bench.combine;

import io.landfall.bench.measure.DiskCache;
import io.landfall.bench.measure.Stopwatch;
import io.landfall.bench.result.Comparison;
import io.landfall.bench.result.PageSection;
import io.landfall.bench.result.Spread;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench combine}. */
@Command(
        name = "combine",
        mixinStandardHelpOptions = true,
        description = {
            "Measures ./landfall combine to Parquet, draft included, beside DuckDB: 100 MB and 1 GB of CSV files.",
            "They run in turns, after a small run that does not count. Exit code 1 if a result has wrong rows."
        })
public final class CombineBenchmark implements Callable<Integer> {

    private static final String DRAFT = "draft";
    private static final List<String> CASES = List.of("plain", "shops", CombinedFolder.DRIFT, DRAFT);
    private static final double LIMIT_OF_ALL = 2;
    private static final double LIMIT_OF_A_TENTH = 5;
    private static final double LIMIT_OF_DRAFT = 0.15;
    private static final double WARM_UP_SCALE = 0.001;

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--case",
            split = ",",
            paramLabel = "name",
            defaultValue = "plain,shops,drift,draft",
            description = "plain (1 file), shops (60 files), drift (300 files whose columns change),"
                    + " draft (./landfall draft of 100 MB of shops, with --beside) (default: ${DEFAULT-VALUE}).")
    private List<String> cases = List.of();

    @Option(names = "--beside", paramLabel = "folder", description = "A built release 1.3, for the case draft.")
    private @Nullable Path beside;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "5",
            description = "Runs after the warm-up run (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--scale",
            paramLabel = "factor",
            defaultValue = "1",
            description = "Size of each file (default: ${DEFAULT-VALUE}).")
    private double scale;

    @Option(names = "--write", description = "Write the results into docs/performance.md.")
    private boolean write;

    public CombineBenchmark(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (runs < 1 || !(scale > 0)) {
            throw Refusal.wrongInput("--runs must be at least 1, and --scale above 0");
        }
        if (!CASES.containsAll(cases)) {
            throw Refusal.wrongInput("--case must be among " + String.join(", ", CASES));
        }
        Path folder = LocalSettings.load(home, System.getenv()).var("bench");
        return CommandLock.holding(folder, "bench", () -> {
            for (String name : cases) {
                if (name.equals(DRAFT)) {
                    measureDraft(folder);
                } else {
                    measureCombine(name, folder);
                }
            }
            FolderTree.remove(folder.resolve("runs/combine"));
            return 0;
        });
    }

    private void measureCombine(String name, Path folder) throws IOException, InterruptedException, SQLException {
        combine(name, WARM_UP_SCALE, 1, folder);
        boolean hasLimits = !name.equals(CombinedFolder.DRIFT);
        Comparison few = combine(name, scale / 10, runs, folder);
        report(few, hasLimits ? OptionalDouble.of(LIMIT_OF_A_TENTH) : OptionalDouble.empty());
        Comparison all = combine(name, scale, runs, folder);
        report(all, hasLimits ? OptionalDouble.of(LIMIT_OF_ALL) : OptionalDouble.empty());
        terminal.say(String.format(
                Locale.ROOT,
                "ten times the size takes %.1f × as long",
                all.ours().times(few.ours())));
    }

    private Comparison combine(String name, double size, int turns, Path folder)
            throws IOException, InterruptedException, SQLException {
        CombinedFolder data = CombinedFolder.of(name, size, folder.resolve("data"));
        List<Double> ourSeconds = new ArrayList<>();
        List<Double> theirSeconds = new ArrayList<>();
        for (int run = 0; run < turns; run++) {
            Path ours = emptyResults(folder).resolve("landfall.parquet");
            Path theirs = ours.resolveSibling("duckdb.parquet");
            ourSeconds.add(seconds(home, "combine", List.of(data.files()), ours));
            DiskCache.flush();
            theirSeconds.add(DuckDbUnion.write(data.files(), data.types(), theirs));
            data.check("landfall", ours);
            if (!data.digest(ours).equals(data.digest(theirs))) {
                throw Refusal.broken("the rows of " + ours + " and " + theirs + " differ");
            }
        }
        return new Comparison(
                title("combine", name, size), turns, Spread.of(ourSeconds), "DuckDB", Spread.of(theirSeconds));
    }

    private void measureDraft(Path folder) throws IOException, InterruptedException {
        if (beside == null) {
            terminal.say("draft is left out: it needs --beside with a built release");
            return;
        }
        Home release =
                new Home(Path.of(System.getProperty("landfall.caller", "")).resolve(beside));
        draft(release, WARM_UP_SCALE, 1, folder);
        report(draft(release, scale / 10, runs, folder), OptionalDouble.of(LIMIT_OF_DRAFT));
    }

    private Comparison draft(Home release, double size, int turns, Path folder)
            throws IOException, InterruptedException {
        List<Path> files = FolderTree.children(
                CombinedFolder.of("shops", size, folder.resolve("data")).files());
        List<Double> ourSeconds = new ArrayList<>();
        List<Double> theirSeconds = new ArrayList<>();
        for (int run = 0; run < turns; run++) {
            ourSeconds.add(seconds(home, DRAFT, files, emptyResults(folder).resolve("shops.odcs.yaml")));
            theirSeconds.add(seconds(release, DRAFT, files, emptyResults(folder).resolve("shops.odcs.yaml")));
        }
        return new Comparison(
                title(DRAFT, "shops", size), turns, Spread.of(ourSeconds), Comparison.RELEASE, Spread.of(theirSeconds));
    }

    private static String title(String verb, String name, double size) {
        return "`%s` of `%s`, %s MB"
                .formatted(
                        verb, name, BigDecimal.valueOf(size).movePointRight(3).toPlainString());
    }

    private void report(Comparison comparison, OptionalDouble limit) throws IOException {
        String row = comparison.row(limit);
        terminal.say(row);
        if (write) {
            PageSection.COMBINE.writeRow(home.root().resolve("docs/performance.md"), row);
        }
    }

    private static Path emptyResults(Path folder) throws IOException {
        Path results = folder.resolve("runs/combine");
        FolderTree.remove(results);
        return Files.createDirectories(results);
    }

    private static double seconds(Home release, String verb, List<Path> inputs, Path result)
            throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(release.root().resolve("landfall").toString(), verb));
        inputs.forEach(input -> command.add(input.toString()));
        command.addAll(List.of("--yes", "--out", result.toString()));
        DiskCache.flush();
        return Stopwatch.ofCommand(command);
    }
}
