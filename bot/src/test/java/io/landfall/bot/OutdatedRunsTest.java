package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.page.server.WebServer;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.RunDate;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.totals.report.Outdating;
import io.landfall.totals.report.ReportBasis;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Verdicts and reports of runs, while limits change and runs arrive. */
class OutdatedRunsTest {
    private NameNodeStub hdfs;
    private LoneBot lone;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        hdfs = new NameNodeStub();
        lone = new LoneBot(folder, hdfs.address());
    }

    @AfterEach
    void stop() {
        lone.close();
        hdfs.close();
    }

    @Test
    void marksOutdatedVerdictsInTheListOfFiles() throws Exception {
        RigRuns rig = new RigRuns(hdfs, lone);
        rig.declare("Rig", "t", 6, "kN");
        Version run = rig.add("low.csv", 5);
        try (WebServer server = lone.bot.pages(0)) {
            rig.declare("Rig", "t", 4, "kN");
            lone.bot.parts.histories.follow();
            assertThat(files(server)).contains("older formulas");

            rig.evaluateAgain(run, 5);
            assertThat(files(server)).contains("low.csv").doesNotContain("older formulas");
        }
    }

    private static String files(WebServer server) throws Exception {
        URI address = URI.create("http://127.0.0.1:" + server.port() + "/?dataset=rig");
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void aLateRunOfItsDaysAndANewEvaluationOutdateAReport() throws IOException {
        Effect added = new Effect(List.of(new Effect.Slice("", "", Optional.empty(), 1, 0, 0, List.of())));
        Set<String> read =
                Set.of(seal("a.csv", 1, "10.01.2026", added).versions().get(0).id());
        Outdating january = new Outdating(
                new ReportBasis(
                        Optional.of(1L),
                        read,
                        RunDate.COLUMN,
                        Optional.of(LocalDate.of(2026, 1, 1)),
                        Set.of(),
                        Optional.empty()),
                LocalDate.of(2026, 1, 31),
                true,
                true);

        assertThat(causes(january, seal("b.csv", 1, "01.02.2026", added))).isEmpty();
        assertThat(causes(january, seal("b.csv", 2, "01.02.2026", Effect.NONE))).isEmpty();
        assertThat(causes(january, seal("c.csv", 1, "31.01.2026", added))).containsExactly(Outdating.Kind.ARRIVED);
        assertThat(causes(january, seal("a.csv", 2, "10.01.2026", Effect.NONE)))
                .containsExactly(Outdating.Kind.CHANGED);
    }

    @Test
    void aLateRunWithTimesSince1970OutdatesTheReportsOfItsDays() throws IOException {
        FileRef file = new FileRef("rig", FileRef.idOf("rig", "night.csv"), 1, "night.csv");
        Span night = new Span(LocalDateTime.of(2026, 1, 31, 23, 0), LocalDateTime.of(2026, 2, 1, 1, 0));
        long number = lone.job
                .history("rig")
                .seal(
                        TestHistory.entry(file, "", 1, Instant.parse("2026-03-05T00:00:00Z"))
                                .build(),
                        new Version.Facts(
                                "",
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(night),
                                Optional.empty()),
                        new Effect(List.of(new Effect.Slice("", "", Optional.empty(), 1, 0, 0, List.of()))))
                .number();
        Change stored = History.read(lone.bot.parts.hdfs, "rig").change(number).orElseThrow();

        assertThat(causes(month(1), stored)).containsExactly(Outdating.Kind.ARRIVED);
        assertThat(causes(month(2), stored)).containsExactly(Outdating.Kind.ARRIVED);
        assertThat(causes(month(3), stored)).isEmpty();
    }

    private static Outdating month(int number) {
        YearMonth month = YearMonth.of(2026, number);
        return new Outdating(
                new ReportBasis(
                        Optional.of(0L),
                        Set.of(),
                        RunDate.COLUMN,
                        Optional.of(month.atDay(1)),
                        Set.of(),
                        Optional.empty()),
                month.atEndOfMonth(),
                true,
                true);
    }

    private Change seal(String name, int generation, String date, Effect effect) {
        FileRef file = new FileRef("rig", FileRef.idOf("rig", name), generation, name);
        LedgerEntry entry = TestHistory.entry(file, "", 1, Instant.parse("2026-06-01T00:00:00Z"))
                .companions(List.of(), Map.of("plan.date", date))
                .build();
        return lone.job.history("rig").seal(entry, Version.Facts.ofSender(""), effect);
    }

    private List<Outdating.Kind> causes(Outdating report, Change change) throws IOException {
        History history = History.read(lone.bot.parts.hdfs, "rig");
        return report.by(change, history.state(), report.datedWithin(change, history)).stream()
                .map(Outdating.Cause::kind)
                .toList();
    }
}
