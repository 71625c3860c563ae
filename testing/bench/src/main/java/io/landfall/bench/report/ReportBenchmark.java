package io.landfall.bench.report;

import com.fasterxml.jackson.databind.JsonNode;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.result.Spread;
import io.landfall.bench.system.LandfallContestant;
import io.landfall.bench.system.MeasuredSystem;
import io.landfall.contract.event.EventData.FileSealed;
import io.landfall.contract.internal.disk.FolderTree;
import io.landfall.contract.json.Json;
import io.landfall.deployer.terminal.Refusal;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import io.landfall.local.system.LocalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code ./landfall bench report}. */
@Command(
        name = "report",
        mixinStandardHelpOptions = true,
        description = {
            "Measures how long reports take: from the seal of a recording with 200 columns and 24,000 rows to its documents;"
                    + " and that of 1,000 files with 20 million rows by month, beside DuckDB with the same SQL over the same"
                    + " Parquet.",
            "Also what ten formulas, phases and five limits add from the drop of 300 channels to the DOCX, and a formula's preview.",
            "Ctrl-C ends all processes."
        })
public final class ReportBenchmark implements Callable<Integer> {
    private static final long GLANCE_MILLIS = 20;
    private static final long PATIENCE_SECONDS = 120;

    private final Home home;
    private final Terminal terminal;

    @Option(
            names = "--runs",
            paramLabel = "count",
            defaultValue = "5",
            description = "Runs after one that warms up (default: ${DEFAULT-VALUE}).")
    private int runs;

    @Option(
            names = "--files",
            paramLabel = "count",
            defaultValue = "1000",
            description = "Files of the report by month (default: ${DEFAULT-VALUE}).")
    private int files;

    @Option(names = "--only-formulas", description = "Measure only formulas, phases, limits and the preview.")
    private boolean onlyFormulas;

    /** Measures the tree below this home. */
    public ReportBenchmark(Home home, Terminal terminal) {
        this.home = home;
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (runs < 1 || files < 1) {
            throw Refusal.wrongInput("--runs and --files must be at least 1");
        }
        Path own = LocalSettings.load(home, System.getenv()).var("bench").resolve("reports");
        ReportData data = new ReportData(own);
        try {
            return MeasuredSystem.run(
                    home,
                    terminal,
                    folder -> {
                        FolderTree.remove(own);
                        data.forms(home.root().resolve("reports"));
                        return data.contracts();
                    },
                    landfall -> measure(landfall, data, own.resolve("copy")));
        } finally {
            FolderTree.remove(own);
        }
    }

    private void measure(LandfallContestant landfall, ReportData data, Path copy) throws Exception {
        Path outbox = landfall.startReports();
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckDb.createStatement()) {
            statement.execute("SET threads=" + MeasuredSystem.THREADS);
            new EvaluationBenchmark(landfall, data, duckDb, outbox).measure(runs, terminal);
            if (onlyFormulas) {
                return;
            }
            recordings(landfall, data, duckDb, outbox.resolve(ReportData.RECORDINGS));
            CaseData sites = data.sites(duckDb, files);
            landfall.dropToSealed(sites);
            landfall.copyGoodRows(copy);
            months(landfall, statement, outbox.resolve(ReportData.SITES), copy);
        }
    }

    private void recordings(LandfallContestant landfall, ReportData data, Connection duckDb, Path outbox)
            throws Exception {
        List<Double> docx = new ArrayList<>();
        List<Double> all = new ArrayList<>();
        for (int run = 0; run <= runs; run++) {
            CaseData recording = data.recording(duckDb, run);
            landfall.dropToSealed(recording);
            FileSealed sealed = landfall.sealed().get(0);
            long since = landfall.lastSealed();
            double first = await(outbox, sealed.file().key() + ".docx", since);
            double last = await(outbox, sealed.file().key() + ".json", since);
            if (run > 0) {
                docx.add(first);
                all.add(last);
            }
        }
        terminal.say("recording: seal → DOCX                " + Spread.of(docx).seconds());
        terminal.say("recording: seal → DOCX, XLSX and PDF  " + Spread.of(all).seconds());
    }

    private void months(LandfallContestant landfall, Statement duckDb, Path outbox, Path copy) throws Exception {
        List<Double> ours = new ArrayList<>();
        List<Double> theirs = new ArrayList<>();
        duckDb.execute("CREATE VIEW \"rows\" AS FROM read_parquet('" + copy + "/**/*.parquet')");
        String sql = ReportData.months().replace("FROM rows", "FROM \"rows\"");
        for (int run = 0; run <= runs; run++) {
            landfall.report(ReportData.SITES, "2026-01-01", "2026-12-31");
            double seconds = newest(outbox).path("took").path("docx").asLong() / 1e3;
            long begin = System.nanoTime();
            int months = 0;
            try (ResultSet rows = duckDb.executeQuery(sql)) {
                while (rows.next()) {
                    months++;
                }
            }
            if (months == 0) {
                throw new SQLException("DuckDB found no rows");
            }
            if (run > 0) {
                ours.add(seconds);
                theirs.add((System.nanoTime() - begin) / 1e9);
            }
        }
        terminal.say("by month: queries → DOCX              " + Spread.of(ours).seconds()
                + String.format(Locale.ROOT, "  = %.1f ×", Spread.of(ours).times(Spread.of(theirs))));
        terminal.say(
                "by month: the same SQL in DuckDB      " + Spread.of(theirs).seconds());
    }

    private static JsonNode newest(Path outbox) throws IOException {
        try (Stream<Path> records = Files.list(outbox)) {
            Path newest = records.filter(file -> file.toString().endsWith(".json"))
                    .max((one, other) -> Long.compare(
                            one.toFile().lastModified(), other.toFile().lastModified()))
                    .orElseThrow();
            return Json.mapper().readTree(Files.readAllBytes(newest));
        }
    }

    /** Seconds from a moment until there is a file whose name ends so. */
    static double await(Path outbox, String ending, long since) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (System.nanoTime() < deadline) {
            Optional<Path> found = FolderTree.children(outbox).stream()
                    .filter(file -> file.toString().endsWith(ending))
                    .findFirst();
            if (found.isPresent()) {
                return (System.nanoTime() - since) / 1e9;
            }
            TimeUnit.MILLISECONDS.sleep(GLANCE_MILLIS);
        }
        throw new IOException("no report " + ending + " in " + outbox + " after " + PATIENCE_SECONDS + " s");
    }
}
