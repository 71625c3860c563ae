package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.event.EventData;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.rows.correction.ExportRejects;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A mount shows other times for all known files, as after {@code --use-server-modtime}: other days, in the reverse order. */
class ChangedTimesTest {
    private static final String MARCH = SalesFolder.rows(3, 1, 4, 10);
    private static final String EDITED = SalesFolder.rows(3, 1, 3, 10) + SalesFolder.rows(3, 4, 4, 15);
    private static final String APRIL = SalesFolder.rows(4, 1, 4, 100);
    private static final String AMBIGUOUS = "1,03/04/2026,5\n2,05/06/2026,7\n";

    private static RunningJob job;

    @BeforeAll
    static void startsTheJob(@TempDir Path folder) throws Exception {
        job = RunningJob.direct(
                folder, Files.createDirectories(folder.resolve("datasets")), Duration.ofMillis(100), 1 << 20);
    }

    @AfterAll
    static void stopsTheJob() {
        job.close();
    }

    private static SalesFolder sales(String rule) throws Exception {
        return new SalesFolder(job, rule, "overview: {time: day}");
    }

    /** Takes the files from the oldest to the newest. */
    private static void staysAt(int total, SalesFolder sales, String... names) throws Exception {
        assertThat(sales.total()).as("before").isEqualTo(total);
        List<String> rows = sales.counting("id, day, amount");
        Instant time = Instant.parse("2025-06-30T12:00:00Z");
        for (String name : names) {
            time = time.minus(Duration.ofDays(1));
            FileStatus status = sales.status(name);
            long before = arrivals(sales, name);
            Files.setLastModifiedTime(job.inbox().resolve(sales.dataset).resolve(name), FileTime.from(time));
            job.runUntil("the claim of " + name, () -> arrivals(sales, name) > before);
            sales.awaitIdle();

            assertThat(sales.counting("id, day, amount")).as(name).containsExactlyInAnyOrderElementsOf(rows);
            assertThat(sales.status(name)).as(name).isEqualTo(status);
            assertThat(sales.state().doubted()).isEmpty();
            assertThat(sales.hdfs.ledger().waiting(sales.dataset)).isEmpty();
        }
    }

    private static long arrivals(SalesFolder sales, String name) {
        return CollectedEvents.all().stream()
                .filter(event -> event.data() instanceof EventData.FileArrived arrived
                        && arrived.file().fileId().equals(FileRef.idOf(sales.dataset, name)))
                .count();
    }

    private static void undo(SalesFolder sales, Change.Kind kind) throws Exception {
        long change =
                new OfficeDataset(job, sales.hdfs, sales.dataset).last(kind).number();
        sales.command("undo", "", Map.of("change", Long.toString(change)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"series: additions", "duplicates: store"})
    void keepsCorrectionsWithdrawalsAndUndoneEdits(String rule) throws Exception {
        SalesFolder sales = sales(rule);
        sales.send("april.csv", APRIL);
        sales.command(
                "correct", "april.csv", Map.of("cells", CorrectedSales.cell(2, "amount", "107"), "reason", "invoice"));
        sales.send("may.csv", SalesFolder.rows(5, 1, 4, 1000));
        sales.command("withdraw", "may.csv", Map.of("reason", "a draft"));
        sales.send("march.csv", MARCH);
        sales.send("march.csv", EDITED);
        undo(sales, Change.Kind.ARRIVAL);

        staysAt(447, sales, "april.csv", "may.csv", "march.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"series: overlapping", "series: cumulative", "delivery: [day]"})
    void keepsTheOrderOfUpdates(String rule) throws Exception {
        SalesFolder sales = sales(rule);
        sales.send("b.csv", MARCH);
        sales.send("a.csv", EDITED);

        staysAt(45, sales, "b.csv", "a.csv");
    }

    @Test
    void keepsTheLastRowOfAKey() throws Exception {
        SalesFolder sales = sales("publish: {sameKey: last}");
        sales.send("b.csv", MARCH);
        // Shares only one key: a file that repeats most rows would wait for an answer.
        sales.send("a.csv", SalesFolder.rows(3, 4, 8, 100));

        staysAt(530, sales, "b.csv", "a.csv");
    }

    @Test
    void keepsAnEditThatWaitedUnderSameKey() throws Exception {
        SalesFolder sales = sales("publish: {sameKey: last}");
        sales.send("b.csv", MARCH);
        assertThat(sales.send("a.csv", EDITED).question()).isPresent();
        assertThat(sales.total()).isEqualTo(40);
        sales.answer("a.csv", "replace");

        staysAt(45, sales, "b.csv", "a.csv");
    }

    @Test
    void keepsAReplacementAndARefusalInAClosedPeriod() throws Exception {
        SalesFolder sales = sales("series: additions");
        sales.send("a.csv", MARCH);
        sales.send("b.csv", EDITED);
        sales.answer("b.csv", "replace");
        sales.command("close", "", Map.of("period", "2026-03"));
        sales.send("late.csv", SalesFolder.rows(3, 20, 22, 7));
        sales.answer("late.csv", "refuse");

        staysAt(45, sales, "a.csv", "b.csv", "late.csv");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void appliesNoTableOfCorrectionsAgain(boolean isUndone, @TempDir Path out) throws Exception {
        SalesFolder sales = sales("series: additions");
        LedgerEntry first = sales.send("a.csv", SalesFolder.rows(3, 1, 30, 10) + "331,2026-03-31,seven\n");
        String table = Files.readString(
                new ExportRejects(sales.hdfs).write(List.of(first), out).csv());
        String name = sales.dataset + ".rejects.csv";
        job.drop(sales.dataset, name, table.replace("seven", "7").getBytes(StandardCharsets.UTF_8));
        job.runUntil("the correction", () -> sales.newest(name).isPresent());
        sales.awaitIdle();
        if (isUndone) {
            undo(sales, Change.Kind.CORRECTION);
        }

        staysAt(isUndone ? 300 : 307, sales, "a.csv", name);
    }

    @Test
    void asksAboutAWithdrawnFileOnlyIfItIsSentAgain() throws Exception {
        SalesFolder sales = sales("series: additions");
        assertThat(sales.send("a.csv", AMBIGUOUS).question()).isPresent();
        sales.command("withdraw", "a.csv", Map.of("reason", "a draft"));

        staysAt(0, sales, "a.csv");
        assertThat(sales.send("a.csv", AMBIGUOUS).question()).isPresent();
    }
}
