package io.landfall.bench.publish;

import io.landfall.bench.data.BenchCase;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.Generator;
import io.landfall.bench.measure.Stopwatch;
import io.landfall.bench.result.Spread;
import io.landfall.bench.system.LandfallContestant;
import io.landfall.bench.system.MeasuredSystem;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench publish}. */
@Command(
        name = "publish",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how long the rows of a file of 1 GB take from its seal into PostgreSQL, beside a COPY of the same rows"
                    + " from a CSV file into a table like theirs; and whether files are sealed later when rows are published.",
            "Ctrl-C ends all processes."
        })
public final class PublishCommand implements Callable<Integer> {

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "3",
            description = "Runs with and without the publisher, in turns (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--scale",
            paramLabel = "factor",
            defaultValue = "1",
            description = "Length of the file, in GB (default: ${DEFAULT-VALUE}).")
    private double scale;

    public PublishCommand(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (runs < 1 || !(scale > 0)) {
            throw Refusal.wrongInput("--runs must be at least 1, and --scale more than 0");
        }
        return MeasuredSystem.run(home, terminal, PublishCommand::contracts, landfall -> {
            Path folder = LocalSettings.load(home, System.getenv()).var("bench");
            CaseData data = new Generator(folder.resolve("data")).data(BenchCase.BIG, scale, 1);
            measure(landfall, data, folder.resolve("copy.csv"));
        });
    }

    private static Path contracts(Path folder) throws IOException {
        Path datasets = Files.createDirectories(folder.resolve("datasets"));
        Files.writeString(datasets.resolve(BenchCase.BIG.dataset() + ".odcs.yaml"), BenchCase.BIG.contract());
        Files.deleteIfExists(datasets.resolve(BenchCase.BIG.dataset() + ".sql"));
        return datasets;
    }

    private void measure(LandfallContestant landfall, CaseData data, Path csv) throws Exception {
        String dataset = data.contents().dataset();
        List<Double> alone = new ArrayList<>();
        List<Double> beside = new ArrayList<>();
        List<Double> used = new ArrayList<>();
        List<Double> published = new ArrayList<>();
        List<Double> copied = new ArrayList<>();
        try (Connection postgres = landfall.publish()) {
            for (int run = 0; run <= runs; run++) {
                landfall.pause("publish", true);
                double without = landfall.landedToSealed(data).seconds();
                landfall.forget(dataset);
                landfall.pause("publish", false);
                double before = landfall.secondsOfPublishing();
                double seal = landfall.landedToSealed(data).seconds();
                double meanwhile = landfall.secondsOfPublishing() - before;
                double rows = Stopwatch.untilPublished(
                        postgres, "SELECT count(*) FROM landfall.files WHERE status = 'sealed'", 1);
                double copy = copy(postgres, dataset, csv);
                if (run > 0) { // the first one warms up
                    alone.add(without);
                    beside.add(seal);
                    used.add(meanwhile);
                    published.add(rows);
                    copied.add(copy);
                }
                landfall.forget(dataset);
            }
        } finally {
            Files.deleteIfExists(csv);
        }
        terminal.say("landed → sealed without publisher     " + Spread.of(alone).seconds());
        terminal.say(
                "landed → sealed with publisher        " + Spread.of(beside).seconds() + ratio(beside, alone));
        terminal.say(String.format(
                Locale.ROOT,
                "publishing took meanwhile             %5.1f %% of the processors",
                100
                        * Spread.of(used).times(Spread.of(beside))
                        / Runtime.getRuntime().availableProcessors()));
        terminal.say(
                "sealed → in PostgreSQL                " + Spread.of(published).seconds() + ratio(published, copied));
        terminal.say(
                "COPY of the same rows from a file     " + Spread.of(copied).seconds());
    }

    /** Copies the same rows from a file into a table like theirs, and empties both. */
    private static double copy(Connection postgres, String dataset, Path csv) throws SQLException, IOException {
        String table = "landfall." + dataset.replace('-', '_');
        try (Statement statement = postgres.createStatement()) {
            statement.execute("COPY (SELECT * FROM " + table + ") TO '" + csv + "' (FORMAT csv)");
            statement.execute("CREATE TABLE landfall.copied (LIKE " + table + ")");
            statement.execute("CHECKPOINT");
            double seconds =
                    Stopwatch.seconds(() -> statement.execute("COPY landfall.copied FROM '" + csv + "' (FORMAT csv)"));
            statement.execute("DROP TABLE landfall.copied");
            statement.execute("TRUNCATE " + table + ", landfall.files, landfall.rejects");
            statement.execute("CHECKPOINT");
            Files.delete(csv); // or the disk would still write it while the next file is sealed
            return seconds;
        }
    }

    private static String ratio(List<Double> ours, List<Double> other) {
        return String.format(Locale.ROOT, "  = %.2f ×", Spread.of(ours).times(Spread.of(other)));
    }
}
