package io.landfall.bench.combine;

import io.landfall.bench.measure.DiskCache;
import io.landfall.bench.measure.Stopwatch;
import io.landfall.bench.result.Spread;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.process.CommandLock;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import io.landfall.totals.jdbc.Queries;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.duckdb.DuckDBConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench combine}. */
@Command(
        name = "combine",
        mixinStandardHelpOptions = true,
        description = {
            "Measures ./landfall combine to Parquet, draft included, beside DuckDB's read_csv(union_by_name): 300 CSV files of 1 GB in all, whose columns drift, and a tenth of these files.",
            "Both are whole processes, in turns; the first run does not count. Exit code 1 if their rows differ."
        })
public final class CombineBenchmark implements Callable<Integer> {
    private static final int FILES = 300;
    private static final long BYTES = 1_000_000_000;

    private final Home home;
    private final Terminal terminal;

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

    public CombineBenchmark(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (runs < 1 || !(scale > 0)) {
            throw Refusal.wrongInput("--runs must be at least 1, and --scale above 0");
        }
        Path folder = LocalSettings.load(home, System.getenv()).var("bench");
        return CommandLock.holding(folder, "bench", () -> {
            Spread few = measure(folder, FILES / 10);
            Spread all = measure(folder, FILES);
            terminal.say(String.format(Locale.ROOT, "ten times the files take %.1f × as long", all.times(few)));
            return 0;
        });
    }

    /** Returns Landfall's seconds. */
    private Spread measure(Path folder, int files) throws IOException, InterruptedException, SQLException {
        Path data = data(folder, files);
        Path results = Files.createDirectories(folder.resolve("runs/combine"));
        Path ours = results.resolve("landfall.parquet");
        Path theirs = results.resolve("duckdb.parquet");
        List<String> landfall = List.of(
                home.root().resolve("landfall").toString(),
                "combine",
                data.toString(),
                "--yes",
                "--out",
                ours.toString());
        List<String> duckdb = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-cp",
                jarOf(DuckDbUnion.class) + File.pathSeparator + jarOf(DuckDBConnection.class),
                DuckDbUnion.class.getName(),
                data.toString(),
                theirs.toString());
        List<Double> ourSeconds = new ArrayList<>();
        List<Double> theirSeconds = new ArrayList<>();
        for (int run = 0; run <= runs; run++) {
            ourSeconds.add(seconds(landfall, ours));
            theirSeconds.add(seconds(duckdb, theirs));
            if (!digest(ours).equals(digest(theirs))) {
                throw Refusal.broken("the rows of " + ours + " and " + theirs + " differ");
            }
        }
        Spread own = Spread.of(ourSeconds.subList(1, runs + 1));
        Spread other = Spread.of(theirSeconds.subList(1, runs + 1));
        terminal.say(String.format(
                Locale.ROOT,
                "%d files: Landfall %s, DuckDB %s = %.2f ×",
                files,
                own.seconds(),
                other.seconds(),
                own.times(other)));
        FolderTree.remove(results);
        return own;
    }

    /** The files are kept for the next time. */
    private Path data(Path folder, int files) throws IOException {
        long bytes = Math.round(scale * BYTES / FILES);
        Path kept = folder.resolve("data/combine-" + files + "x" + bytes);
        Path complete = kept.resolve("complete");
        if (!Files.exists(complete)) {
            DriftingFiles.write(kept.resolve("sales"), files, bytes);
            Files.createFile(complete);
        }
        return kept.resolve("sales");
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    private static double seconds(List<String> command, Path result) throws IOException, InterruptedException {
        Files.deleteIfExists(result);
        DiskCache.flush();
        return Stopwatch.ofCommand(command);
    }

    /** Depends on every value and on the name of each row's file, but not on the order of rows and columns. */
    private static String digest(Path file) throws SQLException {
        String columns = new TreeMap<>(DriftingFiles.TYPES)
                .entrySet().stream()
                        .map(column -> "\"" + column.getKey() + "\"::" + column.getValue())
                        .collect(Collectors.joining(", "));
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:")) {
            return new Queries(connection)
                    .texts("SELECT count(*) || ' ' || sum(hash(parse_filename(_file), " + columns
                            + ")) FROM read_parquet(" + DuckDbUnion.literal(file.toString()) + ")")
                    .get(0);
        }
    }
}
