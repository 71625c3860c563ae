package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Step;
import io.landfall.job.ledger.Commits;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What happens while the correction of a stored cell waits for a closed period. */
class ClosedCorrectionsTest {
    private static final String MARCH = "1;2026-03-01;Omsk;10\n2;2026-03-02;Tver;20\n3;2026-03-03;omsk;30";
    private static final String APRIL = "4;2026-04-04;Ufa;40";
    private static final String CORRECTION = "A correction of this file";

    @TempDir
    Path scratch;

    private CorrectedSales waiting(String series) throws Exception {
        CorrectedSales sales = new CorrectedSales(scratch, series, true);
        sales.send("a.csv", MARCH);
        sales.order("close", "period", "2026-03");
        sales.correct("a.csv", 3, "amount", "25");
        return sales;
    }

    private static void assertSettled(CorrectedSales sales, String amounts) throws Exception {
        assertThat(sales.doubts()).isEmpty();
        assertThat(sales.amounts()).isEqualTo(amounts);
        DatasetState state = sales.history().state();
        assertThat(state.places().stream().map(state::status)).contains(FileStatus.COUNTS);
        assertThat(state.closed()).allMatch(period -> period.passed() == 0);
    }

    /** The id of a question decides which role may answer it. */
    @Test
    void aQuestionFromBeforeTheClosingLeavesNoFileOut() throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, "additions", true)) {
            sales.send("a.csv", MARCH);
            sales.send("b.csv", MARCH, APRIL);
            String outdated = sales.doubts().get(0).question().id();
            sales.order("close", "period", "2026-03");

            assertThat(sales.ask("answer", "question", outdated, "choice", "refuse")
                            .message())
                    .contains("nothing was done");
            sales.answer("closed period", "refuse");
            assertSettled(sales, "10 20 30");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "additions, a.csv, store, 10 25 30 40",
        "additions, a.csv, refuse, 10 20 30 40",
        "'', a.csv, store, 10 25 30 40",
        "cumulative, b.csv, store, 10 25 30 40",
        "overlapping, b.csv, store, 10 25 30 40"
    })
    void aLaterVersionWaitsForTheDecision(String series, String name, String answer, String amounts) throws Exception {
        try (CorrectedSales sales = waiting(series)) {
            sales.send(name, MARCH, APRIL);
            assertThat(sales.amounts()).isEqualTo("10 20 30");

            sales.answer(CORRECTION, answer);
            assertSettled(sales, amounts);
        }
    }

    @Test
    void reopeningTakesTheCorrectionAndTheEdit() throws Exception {
        try (CorrectedSales sales = waiting("additions")) {
            sales.send("a.csv", MARCH, APRIL);
            sales.order("reopen", "period", "2026-03");
            assertSettled(sales, "10 25 30 40");
        }
    }

    @Test
    void anEditThatIsAcceptedWithoutItEndsIt() throws Exception {
        try (CorrectedSales sales = waiting("additions")) {
            sales.send("a.csv", MARCH, APRIL);
            sales.answer("that wait for acceptance", "store");
            assertSettled(sales, "10 20 30 40");
        }
    }

    @Test
    void itFollowsARenamedFile() throws Exception {
        try (CorrectedSales sales = waiting("additions")) {
            sales.send("b.csv", MARCH);
            Commits.of(sales.store())
                    .commit(
                            "sales",
                            new Change.Cause(Change.Kind.REVIEW, "", Instant.now(), "", Message.NONE, 0),
                            List.of(new Step.Presence(FileRef.idOf("sales", "a.csv"), true)));
            sales.answer(CORRECTION, "store");
            assertSettled(sales, "10 25 30");
        }
    }

    @Test
    void undoingItLeavesTheFileCounting() throws Exception {
        try (CorrectedSales sales = waiting("additions")) {
            sales.order("undo", "change", String.valueOf(sales.history().state().number()));
            assertSettled(sales, "10 20 30");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void neitherMergingNorReprocessingOverwritesIt(boolean reopens) throws Exception {
        try (CorrectedSales sales = waiting("additions")) {
            sales.order(
                    "substitute",
                    "fileId",
                    "a.csv",
                    "column",
                    "city",
                    "value",
                    "omsk",
                    "by",
                    "Omsk",
                    "allFiles",
                    "true");
            assertThat(sales.doubts()).hasSize(1);
            sales.order("reprocess", "fileId", "a.csv");
            sales.correct("a.csv", 2, "amount", "11");
            assertThat(sales.values("city")).isEqualTo("Omsk Tver omsk");

            if (reopens) {
                sales.order("reopen", "period", "2026-03");
            } else {
                sales.answer(CORRECTION, "store");
            }
            assertSettled(sales, "11 25 30");
            assertThat(sales.values("city")).isEqualTo("Omsk Tver Omsk");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"additions", "overlapping"})
    void inAFileWithDisplacedRowsItLeavesThoseDisplaced(String series) throws Exception {
        try (CorrectedSales sales = new CorrectedSales(scratch, series, true)) {
            sales.send("a.csv", MARCH);
            sales.send("b.csv", "3;2026-03-03;omsk;33", APRIL);
            if (series.equals("additions")) {
                sales.answer("update");
            }
            sales.order("close", "period", "2026-03");
            sales.correct("a.csv", 3, "amount", "25");
            sales.answer(CORRECTION, "store");
            assertSettled(sales, "10 25 33 40");
        }
    }
}
