package io.landfall.job;

import static io.landfall.job.SalesFolder.rows;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.reading.Question;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files are repeated, renamed and overwritten. With a series the total is right at all times; without, it is right or amber, and
 * one answer mends it.
 */
class FolderLifeTest {
    private static final String ADDITIONS = "series: additions";
    private static final String DELIVERY = "delivery: [day]";
    private static final String SENDERS = "senders: [{name: North, files: 'north*'}, {name: South}]";
    private static final String PLAIN = "duplicates: skip";
    private static final String MARCH = rows(3, 1, 4, 10);
    private static final String EDITED = rows(3, 1, 3, 10) + rows(3, 4, 4, 15);
    private static final String APRIL = rows(4, 1, 4, 100);

    private RunningJob job;

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest(name = "series: {0}")
    @ValueSource(booleans = {true, false})
    @interface WithAndWithoutSeries {}

    @BeforeEach
    void startsTheJob(TestInfo test, @TempDir Path folder) throws Exception {
        job = RunningJob.start(
                test, folder, Files.createDirectories(folder.resolve("datasets")), Duration.ofMillis(100), 1 << 20);
    }

    @AfterEach
    void stopsTheJob() {
        job.close();
    }

    private SalesFolder sales(boolean series) throws Exception {
        return new SalesFolder(job, series ? ADDITIONS : PLAIN);
    }

    private SalesFolder ofSenders(String preset) throws Exception {
        return new SalesFolder(job, preset, SENDERS)
                .edit(
                        "      - {name: day",
                        "      - {name: office, logicalType: string, customProperties: [{property: landfall.fromSender, value: true}]}\n      - {name: day");
    }

    /** Sends a file that 1.1 sealed without a word. */
    private static void sendDoubted(SalesFolder sales, boolean series, String name, String rows) throws Exception {
        int before = sales.total();
        LedgerEntry entry = sales.send(name, rows);
        assertThat(sales.status(name)).isEqualTo(series ? FileStatus.WAITS : FileStatus.AMBER);
        if (series) {
            assertThat(entry.question().map(Question::id))
                    .contains(sales.doubt(name).question().id());
            assertThat(sales.total()).isEqualTo(before);
        } else {
            assertThat(Unusual.of(entry)).hasSize(1);
        }
    }

    @Test
    @Tag("heavy")
    void theSameFolderAndAnswersGiveTheSameRowsWithoutFlink(@TempDir Path scratch) throws Exception {
        SalesFolder sales = sales(true);
        sales.send("march.csv", MARCH);
        sales.send("april.csv", APRIL + rows(4, 5, 28, 1) + "499,2026-04-31,7\n");
        sales.send("more.csv", rows(3, 4, 6, 15));
        sales.send("again.csv", rows(3, 1, 2, 11));
        sales.send("z-copy.csv", MARCH);
        sales.answer("again.csv", "refuse");
        sales.answer("more.csv", "update");

        try (DirectRun direct = sales.direct(scratch)) {
            direct.answer("again.csv", "refuse");
            direct.answer("more.csv", "update");

            assertThat(direct.rows("id, day, amount, _file"))
                    .hasSize(3 + 28 + 3)
                    .containsExactlyInAnyOrderElementsOf(sales.counting("id, day, amount"));
        }
    }

    @Test
    void theWithdrawalOfARenamedFileReachesBackToItsFirstArrival() throws Exception {
        SalesFolder sales = sales(true);
        LedgerEntry first = sales.send("draft.csv", MARCH);
        sales.rename("draft.csv", "march.csv");
        job.runUntil("the rename", () -> sales.status("march.csv") == FileStatus.COUNTS);
        sales.awaitIdle();
        sales.command("withdraw", "march.csv", Map.of("reason", "private"));

        sales.hasSettledAt(0);
        assertThat(sales.newest("march.csv").orElseThrow().timings())
                .containsEntry(LedgerEntry.ARRIVED, first.timings().get(LedgerEntry.ARRIVED));
    }

    @WithAndWithoutSeries
    void oneFileCorrectsTwoMonths(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("march.csv", MARCH);
        sales.send("april.csv", APRIL);
        sendDoubted(sales, series, "both.csv", rows(3, 1, 4, 11) + rows(4, 1, 4, 101));
        sales.answer("both.csv", "replace");
        sales.hasSettledAt(448, "both.csv");
    }

    @WithAndWithoutSeries
    void aCopyIsRecognisedAfterItsKeyHasAnotherType(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("a.csv", MARCH);
        sales.edit("logicalType: integer", "logicalType: string")
                .edit("version: 1.0.0", "version: 2.0.0")
                .send("b.csv", EDITED);
        sales.answer("b.csv", "replace");
        sales.hasSettledAt(45, "b.csv");
    }

    @WithAndWithoutSeries
    void aCopyIsRecognisedWithoutItsSenderAndInAnothersFolder(boolean series) throws Exception {
        SalesFolder sales = ofSenders(series ? ADDITIONS : PLAIN).edit(", primaryKey: true", "");
        sales.send("North/a.csv", MARCH);
        sales.send("South/a.csv", EDITED);
        sales.answer("South/a.csv", "refuse");
        sales.send("b.csv", EDITED.replace(",15", ",16"));
        sales.answer("b.csv", "replace");
        sales.hasSettledAt(46, "b.csv");
    }

    @WithAndWithoutSeries
    void aSendersFileCorrectsOneWithoutASender(boolean series) throws Exception {
        SalesFolder sales = new SalesFolder(job, series ? ADDITIONS : DELIVERY, SENDERS);
        sales.send("march.csv", MARCH);
        sendDoubted(sales, series, "north-fixed.csv", rows(3, 1, 4, 12));
        sales.answer("north-fixed.csv", "replace");
        sales.hasSettledAt(48, "north-fixed.csv");
    }

    @WithAndWithoutSeries
    void aRenamedSenderCorrectsItsEarlierFile(boolean series) throws Exception {
        SalesFolder sales = ofSenders(series ? ADDITIONS : DELIVERY);
        sales.send("North/a.csv", MARCH);
        sales.edit("name: North", "name: Nord, id: North, folder: North").send("Nord/b.csv", EDITED);
        if (series) {
            assertThat(sales.doubt("Nord/b.csv").foreign()).isFalse();
            sales.answer("Nord/b.csv", "replace");
        }
        sales.hasSettledAt(45, "Nord/b.csv");
    }

    @WithAndWithoutSeries
    void anAnswerAboutOneFileDoesNotHoldForAnother(boolean series) throws Exception {
        SalesFolder sales =
                new SalesFolder(job, series ? "series: cumulative" : DELIVERY, SENDERS).edit(", primaryKey: true", "");
        sales.send("North/a.csv", rows(3, 1, 4, 7));
        sales.send("South/a.csv", MARCH);
        sales.send("North/b.csv", EDITED);
        sales.answer("North/b.csv", "add");
        assertThat(sales.total()).isEqualTo(85);
        assertThat(sales.status("North/a.csv")).isEqualTo(FileStatus.REPLACED);
    }

    @WithAndWithoutSeries
    void aFewRepeatedKeysUpdateOnlyTheirRows(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("may.csv", rows(5, 1, 20, 10));
        sendDoubted(sales, series, "june.csv", rows(5, 19, 20, 10) + rows(6, 1, 20, 100));
        sales.answer("june.csv", "update");
        sendDoubted(sales, series, "one.csv", rows(5, 3, 3, 17));
        sales.answer("one.csv", "update");
        sales.hasSettledAt(2207, "may.csv", "june.csv", "one.csv");
    }

    @WithAndWithoutSeries
    void anotherMonthUnderTheSameNameKeepsBoth(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("report.csv", MARCH);
        sendDoubted(sales, series, "report.csv", APRIL);
        assertThat(sales.doubt("report.csv").options().get(0).answer()).isEqualTo(Doubt.Answer.ADD);
        sales.answer("report.csv", "add");
        sales.hasSettledAt(440, "report.csv");
        assertThat(sales.newest("report.csv").orElseThrow().status()).isEqualTo(Status.SEALED);
    }

    @WithAndWithoutSeries
    void theSecondHalfOfAMonthDoesNotRemoveTheFirst(boolean series) throws Exception {
        SalesFolder sales = new SalesFolder(job, series ? ADDITIONS : DELIVERY)
                .edit(
                        "schema:",
                        "slaProperties: [{property: frequency, value: 1, unit: month}, {property: timeOfAvailability, value: '09:00'}]\nschema:");
        sales.send("a.csv", rows(3, 1, 15, 10));
        sales.send("b.csv", rows(3, 16, 31, 1));
        if (!series) {
            sales.answer("b.csv", "add");
        }
        sales.hasSettledAt(166, "a.csv", "b.csv");
    }

    @WithAndWithoutSeries
    void aCorrectionOutlivesTheSameBytesAndAnEditThatIsTakenBack(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        String faulty = rows(3, 1, 20, 10) + "321,2026-03-21,five\n";
        sales.send("a.csv", faulty);
        sales.command("correct", "a.csv", Map.of("cells", "[{\"line\": 22, \"column\": \"amount\", \"text\": \"5\"}]"));
        assertThat(sales.send("a.csv", faulty).status()).isEqualTo(Status.DUPLICATE);
        sales.hasSettledAt(205, "a.csv");
        sales.send("a.csv", rows(3, 1, 21, 10));
        sales.send("a.csv", faulty);
        sales.hasSettledAt(205, "a.csv");
    }

    @WithAndWithoutSeries
    void unchangedBytesDoNotWinAKeyBack(boolean series) throws Exception {
        SalesFolder sales = new SalesFolder(
                job, series ? "series: {kind: overlapping, date: modified}" : "publish: {sameKey: last}");
        sales.send("a.csv", MARCH);
        sales.send("b.csv", rows(3, 4, 8, 100));
        sales.send("a.csv", MARCH);
        sales.hasSettledAt(530, "a.csv", "b.csv");
    }

    @WithAndWithoutSeries
    void aLateAnswerDoesNotLetAnOlderFileReplaceANewer(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("v1.csv", MARCH);
        String outdated = sales.send("v2.csv", EDITED).question().orElseThrow().id();
        sales.send("v3.csv", EDITED.replace(",15", ",19"));
        sales.answer("v3.csv", "replace");
        job.ask(sales.dataset, "answer", Map.of("dataset", sales.dataset, "question", outdated, "choice", "replace"));
        sales.awaitIdle();
        assertThat(sales.doubt("v2.csv").text().english()).contains("v3.csv");
        sales.answer("v2.csv", "refuse");
        sales.hasSettledAt(49, "v3.csv");
    }

    @WithAndWithoutSeries
    void aRenamedFileCountsWhenItsOldNameIsUsedAgain(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("b.csv", MARCH);
        sales.rename("b.csv", "b march.csv");
        sales.send("b.csv", APRIL);
        sales.hasSettledAt(440, "b.csv", "b march.csv");
    }

    @WithAndWithoutSeries
    void aCopyThatArrivesAfterItsOriginalWasOverwrittenEndsTheDoubt(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("b.csv", MARCH);
        sales.send("b.csv", APRIL);
        sales.send("copy.csv", MARCH);
        sales.hasSettledAt(440, "b.csv", "copy.csv");
    }

    @WithAndWithoutSeries
    void aRenamedFileIsEditedWithoutAQuestion(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("a.csv", MARCH);
        sales.rename("a.csv", "b.csv");
        job.runUntil("the rename", () -> sales.status("a.csv") == FileStatus.RENAMED);
        sales.send("b.csv", EDITED);
        sales.hasSettledAt(45, "b.csv");
        assertThat(sales.send("b.csv", MARCH).status()).isEqualTo(Status.SEALED);
        sales.hasSettledAt(40, "b.csv");
    }

    @WithAndWithoutSeries
    void withdrawnContentStaysWithdrawnAndItsCopySaysSo(boolean series) throws Exception {
        SalesFolder sales = sales(series);
        sales.send("a.csv", MARCH);
        sales.send("copy.csv", MARCH);
        sales.command("withdraw", "a.csv", Map.of("reason", "personal data"));
        assertThat(sales.send("a.csv", MARCH).notes())
                .singleElement()
                .asString()
                .contains("does not count");
        assertThat(sales.total()).isZero();
        assertThat(sales.status("copy.csv")).isEqualTo(FileStatus.COPY_OF_WITHDRAWN);
    }

    @Test
    void aValueInTheNameMakesAnotherVersionOfTheSameBytes() throws Exception {
        SalesFolder sales = sales(true)
                .edit(", primaryKey: true", "")
                .edit(
                        "      - {name: day",
                        "      - {name: run, logicalType: string, customProperties: [{property: landfall.fromName, value: '(.)_.*'}]}\n      - {name: day");
        for (String name : List.of("x_1.csv", "y_1.csv", "x_2.csv")) {
            sales.send(name, MARCH);
        }
        sales.hasSettledAt(80, "x_1.csv", "y_1.csv");
    }

    @Test
    void theLedgerAsksAgainAfterAnAnswerIsUndone() throws Exception {
        SalesFolder sales = sales(true);
        sales.send("a.csv", MARCH);
        sales.send("b.csv", EDITED);
        long answer = sales.state().number() + 1;
        sales.answer("b.csv", "replace");
        sales.command("undo", "", Map.of("change", String.valueOf(answer)));
        assertThat(sales.newest("b.csv").flatMap(LedgerEntry::question)).isPresent();
        sales.answer("b.csv", "refuse");
        sales.hasSettledAt(40, "a.csv");
    }

    @Test
    void beforeAllPartsAreUpgradedAReplacementIsOneWriteToTheLedger() throws Exception {
        SalesFolder sales = sales(false);
        sales.send("a.csv", MARCH);
        sales.hdfs.delete(Upgrade.marker());
        try {
            String question =
                    sales.send("b.csv", EDITED).question().orElseThrow().id();
            sales.command("answer", "b.csv", Map.of("question", question, "choice", "replace"));
            assertThat(sales.newest("b.csv").orElseThrow().replaces())
                    .containsExactly(sales.newest("a.csv").orElseThrow());
            sales.hasSettledAt(45, "b.csv");
            sales.command("replace", "a.csv", Map.of("other", "b.csv"));
            sales.hasSettledAt(40, "a.csv");
        } finally {
            sales.hdfs.write(Upgrade.marker(), new byte[0]);
        }
        sales.hasSettledAt(40, "a.csv");
    }
}
