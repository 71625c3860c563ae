package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The reports of {@code onChange}, and those that wait. */
class PeriodReportsTest {
    private static final String ON_CHANGE =
            "  - {property: landfall.report, value: {form: table-totals, onChange: true}}\n";

    @TempDir
    private Path folder;

    private Offices offices;

    @BeforeEach
    void start() throws Exception {
        offices = new Offices(folder, Offices.CONTRACT + ON_CHANGE);
        offices.look();
    }

    private void restart(String report) throws Exception {
        offices.close();
        offices = new Offices(folder, Offices.CONTRACT + report);
        offices.look();
    }

    @AfterEach
    void end() {
        offices.close();
    }

    @Test
    void aFirstFileIsReportedWithinSecondsAndEachLaterOneRevisesItsMonth() throws Exception {
        store("north.csv", "2026-01");
        assertThat(after(3)).containsExactly("2026-01-01 2026-01-31");

        after(60);
        store("south.csv", "2026-01");
        store("east.csv", "2026-01", "2026-02");
        assertThat(after(3))
                .containsExactlyInAnyOrder("2026-01-01 2026-01-31", "2026-01-01 2026-01-31 2", "2026-02-01 2026-02-28");

        restart(ON_CHANGE);
        offices.lone.bot.parts.histories.refresh(Offices.DATASET);
        assertThat(after(60)).as("after a restart").isEmpty();
    }

    @Test
    void filesThatArriveTogetherAreReportedAsSoonAsTheLastIsStored() throws Exception {
        List<FileRef> together = List.of(TestEvents.file("north.csv"), TestEvents.file("south.csv"));
        Instant arrival = offices.lone.clock.instant();
        for (FileRef file : together) {
            offices.lone.job.take(
                    StageEvent.ofFile(file, arrival, TestEvents.arrived(file).data()));
        }
        assertThat(after(5)).isEmpty();
        finish(together.get(0), arrival);
        assertThat(after(5)).as("one is on its way").isEmpty();

        finish(together.get(1), arrival);

        assertThat(after(0)).containsExactly("2026-01-01 2026-01-31");
    }

    private void finish(FileRef file, Instant arrival) throws Exception {
        store(arrival, file.name(), "2026-01");
        offices.seal(file.name(), "", 1);
    }

    @Test
    void aBacklogGivesOneReportOfAllRowsAtItsEnd() throws Exception {
        for (int month = 0; month < 12; month++) {
            store(month + ".csv", YearMonth.of(2024, 1).plusMonths(month).toString());
            assertThat(after(month == 0 ? 1 : 20)).isEmpty();
        }
        FileRef last = TestEvents.file("last.csv");
        offices.lone.job.take(TestEvents.landed(last));
        assertThat(after(60)).as("a file is on its way").isEmpty();

        offices.seal(last.name(), "", 1);
        after(1);
        assertThat(after(31)).containsExactly("all");
        after(60);
        store("again.csv", "2024-01", "2024-02", "2024-03", "2024-04");
        assertThat(after(3)).containsExactly("all", "2");
    }

    @Test
    void aBacklogRevisesTheNewestThreeReportsWhoseRowsItChanges() throws Exception {
        for (String month : List.of("2025-01", "2025-02", "2025-03", "2025-04", "2025-05")) {
            store(month + ".csv", month);
            after(60);
        }
        store("late.csv", "2025-01", "2025-02", "2025-03", "2025-04");
        store("later.csv", "2025-06", "2025-07", "2025-08", "2025-09");

        assertThat(after(60).stream().skip(5))
                .containsExactlyInAnyOrder(
                        "2025-02-01 2025-02-28 2", "2025-03-01 2025-03-31 2", "2025-04-01 2025-04-30 2", "all");
    }

    @Test
    void aFirstFileOfSeveralMonthsAndRowsWithoutDatesGetOneReport() throws Exception {
        store("first.csv", "2026-01", "2026-02");
        assertThat(after(3)).containsExactly("all");
        after(60);
        store("undated.csv");
        assertThat(after(3)).containsExactly("all", "2");
    }

    @Test
    void otherContractsGetNone() throws Exception {
        restart(ON_CHANGE.replace(", onChange: true", ""));
        store("north.csv", "2026-01");

        assertThat(after(60)).isEmpty();
        assertThat(page("/files/" + TestEvents.file("north.csv").key())).doesNotContain("report of this file");
    }

    @Test
    void aReportOfAFileIsMadeOnRequestAndListedWhileItWaits() throws Exception {
        FileRef file = offices.store("a [1].csv", "North", "2026-01-31", 3, 1);
        assertThat(page("/files/" + file.key())).contains("Make a report of this file", "{a \\[1\\].csv}");

        StageEvent command = new StageEvent(
                "web-1",
                Offices.DATASET,
                StageEvent.BOT,
                offices.lone.clock.instant(),
                0,
                new EventData.Command(
                        "report", Map.of("dataset", Offices.DATASET, "from", "2026-01-05", "files", "a"), "web"));
        offices.lone.bot.takeEvents().take(command);
        assertThat(page("/reports")).contains("Being made", "2026-01-05 … ", "for some files");

        offices.lone.answer(command, any -> "no rows", EventData.Outcome.REFUSED);
        assertThat(page("/reports")).doesNotContain("Being made");
    }

    @Test
    void offersTheMonthQuarterAndYearOfTheNewestRows() throws Exception {
        store("north.csv", "2025-12", "2026-02");

        String offers = page(Offices.PAGE + "/reports/periods?form=board")
                .replaceAll("<input type=\"hidden\" name=\"(\\w+)\" value=\"([^\"]*)\">", "$1=$2")
                .replaceAll("(<[^>]*>|\\s)+", " ");

        assertThat(offers)
                .containsSubsequence(
                        "form=board from=2026-02-01 to=2026-02-28 February 2026",
                        "form=board from=2026-01-01 to=2026-03-31 Q1 2026",
                        "form=board from=2026-01-01 to=2026-12-31 2026");
    }

    private String page(String path) throws Exception {
        return offices.ask("GET", path, "").body();
    }

    /** Commits a file with a row in each of these months, or with one that has no date. */
    private void store(String name, String... months) throws Exception {
        store(offices.lone.clock.instant(), name, months);
    }

    private void store(Instant arrival, String name, String... months) throws Exception {
        List<Span> spans = Stream.of(months)
                .map(month -> YearMonth.parse(month).atDay(15).atStartOfDay())
                .map(day -> new Span(day, day))
                .toList();
        List<Effect.Slice> slices = spans.stream()
                .map(span -> new Effect.Slice(
                        "", YearMonth.from(span.first()).toString(), Optional.of(span), 1, 0, 0, List.of()))
                .toList();
        offices.lone
                .job
                .history(Offices.DATASET)
                .seal(
                        TestHistory.entry(TestEvents.file(name), "", 1, arrival).build(),
                        new Version.Facts("", spans.stream().reduce(Span::plus), Optional.empty(), Optional.empty()),
                        new Effect(
                                slices.isEmpty()
                                        ? List.of(new Effect.Slice("", "", Optional.empty(), 1, 0, 0, List.of()))
                                        : slices));
        offices.lone.job.follow(Offices.DATASET);
    }

    /** The days and revision of each report that was asked for so far. */
    private List<String> after(int seconds) throws Exception {
        offices.lone.bot.parts.periodReports.look();
        offices.lone.clock.pass(Duration.ofSeconds(seconds));
        offices.lone.bot.parts.periodReports.look();
        offices.look();
        return offices.commands().stream()
                .filter(command -> command.verb().equals("report"))
                .map(command -> Stream.of("from", "to", "revision")
                        .flatMap(name -> Stream.ofNullable(command.arguments().get(name)))
                        .reduce((one, next) -> one + " " + next)
                        .orElse("all"))
                .toList();
    }
}
