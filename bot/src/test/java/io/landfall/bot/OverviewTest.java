package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.event.EventData;
import io.landfall.contract.event.EventData.Command;
import io.landfall.contract.event.StageEvent;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.contract.sender.ExcusedPeriods;
import io.landfall.drafting.preview.ZoneRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OverviewTest {

    @TempDir
    private Path folder;

    @Test
    void addsUpExactlyByTheDatesOfRowsAndTakesAStrayRowForNoDelivery() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            offices.store("a.csv", "North", "2025-10-31", 30, 0.1);
            offices.store("b.csv", "North", "2025-12-01", 3, 1000.01);
            offices.store("c.csv", "Юг", "2025-10-01", 10, 7);
            offices.sql("insert into landfall.climate_daily values ('2025-12-24', 5, 3, 11), (null, 2, 3, 12)");

            assertThat(offices.overview())
                    .contains(
                            "Amount , December 2025 3,005.03 4 rows",
                            "Delivered for December 2025 1 of 3",
                            "no date October 2025 November 2025 December 2025 February 2026 all periods",
                            "73 Oct 2025 – Nov 2025",
                            "3.01K Dec 2025 To decide",
                            "all periods 3,080.03 45 rows",
                            "North : no file for November 2025 The totals lack",
                            "Юг : no file for November 2025, December 2025 The totals lack",
                            "North 3.00 missing 3,000.03 expected 3,003.03",
                            "Юг 2.00 70.00 missing 5.00 missing expected 77.00",
                            "&lt;b&gt;East&lt;/b&gt; &amp; Co")
                    .doesNotContain(" 0.00 ", "0 of 3");
            assertThat(offices.commands()).isEmpty();
            offices.lone.clock.pass(Duration.ofSeconds(10));
            offices.sql("update file_count set in_stored = 5000");
            offices.look();
            assertThat(offices.commands())
                    .containsExactly(new Command("attribute", Map.of("dataset", Offices.DATASET), "schedule"));
        }
    }

    @Test
    void opensWithTheLastPeriodThatHasDataHoweverLongAgo() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            offices.store("a.csv", "North", "2026-01-10", 1, 30);
            offices.store("b.csv", "North", "2026-02-10", 1, -10);
            offices.look();
            offices.lone.clock.pass(Duration.ofDays(250));

            assertThat(offices.overview())
                    .contains("Amount , February 2026 -10", "Later periods", "Sender January 2026 February 2026");
            assertThat(offices.ask("GET", Offices.PAGE + "/overview", "").body().replace('"', '\''))
                    .containsSubsequence("y='0.0' width='1' height='75.0'", "y='75.0' width='1' height='25.0'");
        }
    }

    @Test
    void namesTheZoneOfItsMonthsAndOffersThatOfTheFiles() throws Exception {
        String zoned = "Type: timestamp, logicalTypeOptions: {format: 'yyyy-MM-dd HH:mmXXX'}";
        try (Offices offices = new Offices(folder, Offices.CONTRACT.replace("Type: date", zoned))) {
            ZoneRequest.Notice notice = new ZoneRequest.Notice(
                    Message.text("Two rows move."),
                    Optional.of(Edit.of("day", Attribute.ZONE, "+03:00")),
                    Edit.of("day", Attribute.ZONE, "UTC"));
            offices.lone.worker.answer(ZoneRequest.class, any -> new ZoneRequest.Found(Optional.of(notice)));
            offices.store("a.csv", "North", "2026-02-10", 1, 1);

            assertThat(offices.overview()).containsOnlyOnce("Days and months are in the time zone UTC.");
            assertThat(offices.ask("GET", Offices.PAGE + "/overview", "").body())
                    .contains(Offices.PAGE + "/zone");
            assertThat(offices.ask("GET", Offices.PAGE + "/zone", "").body().replace("&#34;", "'"))
                    .contains(
                            "Two rows move.", "Use +03:00", "Keep UTC", "[{'column':'day','set':'zone','to':'+03:00'");
        }
    }

    @Test
    void raisesAnAlarmForLateSendersOnlyAndEndsItWithAnExcuse() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            offices.store("a.csv", Offices.EAST, "2026-02-10", 1, 1);
            offices.look();
            offices.lone.clock.pass(Duration.ofDays(5));
            offices.seal("b.csv", "Юг", 1);
            assertThat(offices.overview()).contains("not in these totals yet");
            assertThat(alarms(offices)).isEmpty();

            offices.store("b.csv", "Юг", "2026-02-10", 1, 1);
            offices.look();
            assertThat(alarms(offices)).containsExactly("expected by 2026-03-05 18:00 +03:00: North");

            assertThat(excuse(offices, "sender=West&from=2026-02-01")).contains("no sender West");
            assertThat(excuse(offices, "from=2026-02-30")).contains("2026-02-30");
            assertThat(excuse(offices, "sender=North&from=2026-02-14")).contains("no file is expected");
            assertThat(offices.overview()).contains("2 of 2", "Nothing needs attention");
            assertThat(alarms(offices)).hasSize(2);
            assertThat(offices.ask("GET", "/system", "").body()).contains("excuse", "sender=North");
            String copy = ExcusedPeriods.path(Offices.DATASET);
            assertThat(ExcusedPeriods.of(offices.hdfs.read(copy)).excuses())
                    .containsExactly(new ExcusedPeriods.Excuse("North", LocalDate.of(2026, 2, 1)));
            excuse(offices, "sender=North&from=2026-02-14&undo=true");
            offices.look();
            assertThat(ExcusedPeriods.of(offices.hdfs.read(copy)).excuses()).isEmpty();
        }
    }

    @Test
    void neverAddsDifferentCurrencies() throws Exception {
        try (Offices offices = new Offices(
                folder,
                Offices.CONTRACT.replace(
                        "slaProperties", "      - {name: currency, logicalType: string}\nslaProperties"))) {
            offices.store("a.csv", "North", "2026-02-10", 3, 1000.25);
            offices.sql(
                    "alter table landfall.climate_daily add currency text; update landfall.climate_daily set currency = (array['EUR', 'eur', 'USD'])[_row]");

            assertThat(offices.overview())
                    .contains("Amount, EUR , all periods 2,000.50 2 rows", "(2,000.50 EUR; 1,000.25 USD)")
                    .doesNotContain("3,000.75");
            assertThat(offices.ask("GET", "/", "").body()).contains("(2,000.50 EUR; 1,000.25 USD)");
        }
    }

    @Test
    void listsFilesThatAreExpectedByNameUntilTheirPeriodIsExcused() throws Exception {
        try (Offices offices = new Offices(
                folder,
                Offices.CONTRACT.replaceAll(
                        "(?s)customProperties.*", "  - {property: landfall.files, value: 'n_{yyyyMM}.csv'}\n"))) {
            offices.look();
            offices.lone.clock.pass(Duration.ofDays(5));
            assertThat(offices.overview()).contains("n_202602.csv", "Stop waiting");
            excuse(offices, "from=2026-02-01");
            assertThat(offices.overview()).doesNotContain("n_202602.csv");
            assertThat(alarms(offices)).last().asString().contains("no longer expected");
        }
    }

    @Test
    void countsRowsByTheNextDeadlineIfTheyAreNotAllPublished() throws Exception {
        try (Offices offices = new Offices(
                folder, Offices.CONTRACT + "  - {property: landfall.publish, value: {database: false}}\n")) {
            offices.lone.clock.pass(
                    Duration.between(offices.lone.clock.instant(), Instant.parse("2026-03-05T15:00:00Z")));
            offices.seal("a.csv", "North", 4);
            offices.lone.clock.pass(Duration.ofSeconds(1));
            offices.seal("b.csv", "North", 7);
            assertThat(offices.overview())
                    .contains("February 2026 March 2026 all periods North 4 7 11", "by the arrival");
        }
    }

    @Test
    void showsADismissedFileAgainWhenItsStateChanges() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            FileRef file = TestEvents.file("half.csv");
            offices.lone.take(List.of(TestEvents.waiting(file, 0, "the rest of it")));
            assertThat(offices.overview()).contains("half.csv");
            offices.ask("POST", "/files/" + file.key() + "/dismiss", "");
            assertThat(offices.overview()).doesNotContain("half.csv");
            offices.lone.take(List.of(TestEvents.failed(file, "no header")));
            assertThat(offices.overview()).contains("half.csv");
        }
    }

    @Test
    void asksForNoAttentionToAFileThatAPersonRefused() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            offices.lone.take(List.of(TestEvents.failed(TestEvents.file("copy.csv"), "refused", "it is not stored")));
            assertThat(offices.overview()).contains("Nothing needs attention");
        }
    }

    @Test
    void refusesAnUploadForAnUnknownSenderOrUnderAHiddenName() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            FileRef file = offices.seal("south/a.csv", "Юг", 1);
            offices.look();
            assertThat(offices.ask("PUT", "/inbox/climate-daily/a.csv?sender=West", "x")
                            .body())
                    .contains("no sender West");
            assertThat(offices.ask("PUT", "/files/" + file.key() + "/beside/.a", "x")
                            .statusCode())
                    .isEqualTo(400);
            assertThat(folder.resolve("inbox/climate-daily")).doesNotExist();
            offices.ask("PUT", "/files/" + file.key() + "/beside/a.yaml", "x");
            assertThat(folder.resolve("inbox/climate-daily/south/a.yaml")).hasContent("x");
            assertThat(offices.ask("GET", "/system", "").body()).contains("climate-daily/south/a.yaml");
        }
    }

    @Test
    @Tag("long")
    @SuppressWarnings("SystemOut") // prints the measured times
    void answersQuicklyWithAHundredThousandFiles() throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            FileRef file = offices.store("a.csv", "North", "2026-02-01", 1, 1);
            offices.sql("""
        insert into landed_file (file_key, file_id, dataset, stage, finished_at, rows_read, rows_stored, rows_quarantined, name, body, arrived_at, sender, in_all, in_stored, in_attention)
          select n || '-g1', n, dataset, stage, finished_at, 10, 10, 0, n, body, finished_at, sender, true, true, n % 10 = 0
          from landed_file, generate_series(2, 100000) n;
        insert into landfall.files select n, dataset, n, n, 1, status, 10, 0, arrived_at, sealed_at, contract, modified_at
          from landfall.files, generate_series(2, 100000) n;
        insert into landfall.parameters select n, 'landfall.sender', 'Shop ' || n % 100 from generate_series(2, 100000) n;
        insert into landfall.climate_daily select date '2026-02-01' - n / 1000, 1, n / 10, n from generate_series(20, 1000009) n;
        analyze
        """);
            long begin = System.nanoTime();
            assertThat(offices.overview()).contains("999,991 rows");
            System.out.printf("first totals: %d ms%n", (System.nanoTime() - begin) / 1_000_000);
            for (String path : List.of(
                    "/",
                    "/?show=attention",
                    "/?from=99000",
                    "/files/" + file.key(),
                    Offices.PAGE + "/overview",
                    Offices.PAGE + "/senders",
                    "/files/" + file.key() + "/dismiss")) {
                long[] millis = new long[31];
                for (int i = 0; i < millis.length; i++) {
                    begin = System.nanoTime();
                    assertThat(offices.ask(path.endsWith("dismiss") ? "POST" : "GET", path, "")
                                    .statusCode())
                            .isEqualTo(200);
                    millis[i] = (System.nanoTime() - begin) / 1_000_000;
                }
                Arrays.sort(millis);
                System.out.printf("%s: median %d ms, slowest %d ms%n", path, millis[15], millis[30]);
            }
        }
    }

    private static String excuse(Offices offices, String form) throws Exception {
        return offices.ask("POST", Offices.PAGE + "/excuse", form).body();
    }

    private static List<String> alarms(Offices offices) {
        return offices.published.stream()
                .map(StageEvent::data)
                .filter(EventData.ServiceChanged.class::isInstance)
                .map(data -> ((EventData.ServiceChanged) data).detail())
                .toList();
    }
}
