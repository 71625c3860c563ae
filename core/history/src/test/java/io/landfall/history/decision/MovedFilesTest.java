package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are moved, overwritten or deleted. */
class MovedFilesTest {
    private static final String OFFICES = "senders: [{name: East}, {name: West}]";
    private static final String STOCK = "series: {kind: snapshots, date: file}";
    private static final String[] MARCH = {"2026-03-02,tea,10", "2026-03-09,jam,20", "2026-03-16,oil,30"};

    @TempDir
    private Path root;

    private SmallDataset sales(String... properties) throws Exception {
        return new SmallDataset(root, "day,item,amount", properties);
    }

    @ParameterizedTest
    @ValueSource(strings = {"series: additions", "reading: ask"})
    void anEditAfterAnUndoAndARenameReplacesTheVersionThatCounts(String contract) throws Exception {
        SmallDataset data = sales(contract);
        data.put("a.csv", MARCH);
        String edit = data.put("a.csv", MARCH[0], MARCH[1], "2026-03-16,oil,31");
        data.commit(new Step.Undo(data.changes.get(1)));
        data.delete("a.csv");
        data.copy(edit, "old/a.csv");

        data.put("old/a.csv", "2026-03-02,tea,11", "2026-03-09,jam,22", "2026-03-16,oil,33");

        assertThat(data.counting()).containsExactly("2026-03-02,tea,11", "2026-03-09,jam,22", "2026-03-16,oil,33");
        assertThat(data.state.doubted()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aSnapshotThatIsRenamedToAnotherDayEndsUnderItsOldDay(boolean leavesFirst) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", STOCK);
        String wrong = data.put("2026-09-30.csv", "tea,4", "jam,5");
        if (leavesFirst) {
            data.delete("2026-09-30.csv");
        }
        String right = data.copy(wrong, "2026-04-30.csv");
        data.delete("2026-09-30.csv");

        assertThat(data.status(wrong)).isEqualTo(FileStatus.REPLACED);
        assertThat(data.status(right)).isEqualTo(FileStatus.COUNTS);
    }

    @ParameterizedTest
    @CsvSource({"2026-09-30.csv, 2026-04-30.csv", "2025-05-31.csv, 2026-05-31.csv"})
    void aMendedNameIsAmberIfTheOldOneGoesMuchLater(String before, String after) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", STOCK);
        String wrong = data.put(before, "tea,4");
        String right = data.copy(wrong, after);
        data.clock = data.clock.plus(Duration.ofDays(2));

        data.delete(before);
        assertThat(data.status(right)).isEqualTo(FileStatus.AMBER);
        data.commit(new Step.Presence(FileRef.idOf("sales", before), false));
        assertThat(data.state.doubted()).isEmpty();
        data.delete(before);
        data.delete(after);
        data.review();

        data.answer(right, Answer.REPLACE);
        assertThat(data.status(wrong)).isEqualTo(FileStatus.REPLACED);
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void aFileThatIsSavedAnewUnderALaterDateAsksUnlessAPeriodHasPassed() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", STOCK);
        data.put("2026-04-30.csv", "tea,4");
        data.delete("2026-04-30.csv");
        String mended = data.put("2026-05-31.csv", "tea,4");
        assertThat(data.doubt(mended).recommendation()).isEmpty();
        data.answer(mended, Answer.REPLACE);

        data.clock = data.clock.plus(Duration.ofDays(1));
        data.delete("2026-05-31.csv");
        data.put("2026-06-01.csv", "tea,4");

        assertThat(data.counting()).hasSize(2);
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void aMoveThatAnEarlierReleaseMissedIsAmberUntilAPersonKeepsBoth() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", STOCK);
        data.put("2026-09-30.csv", "tea,4");
        String right = data.put("2026-04-30.csv", "tea,4");
        data.deleteUnnoticed("2026-09-30.csv");

        data.commit(new Step.Review(right, Map.of()));
        assertThat(data.counting()).hasSize(2);
        data.answer(right, Answer.ADD);
        data.commit(new Step.Review(right, Map.of()));

        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void anArchivedSnapshotKeepsItsRowsBesideEqualOnesOfLaterDays() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", STOCK);
        String january = data.put("2026-01-31.csv", "tea,4");
        data.copy(january, "2026-02-28.csv");
        data.clock = data.clock.plus(Duration.ofDays(1));
        data.delete("2026-01-31.csv");
        data.copy(january, "2026-03-31.csv");
        data.clock = data.clock.plus(Duration.ofDays(1));
        data.delete("2026-02-28.csv");
        data.delete("2026-03-31.csv");
        data.put("2026-04-30.csv", "tea,4");

        assertThat(data.counting()).hasSize(4);
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void anEqualListOfALaterMonthAsksBeforeItIsAddedToADeletedOne() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", "series: {kind: additions, date: file}");
        data.put("2026-01-31.csv", "tea,4", "jam,5");
        data.delete("2026-01-31.csv");
        data.clock = data.clock.plus(Duration.ofDays(30));

        assertThat(data.status(data.put("2026-02-28.csv", "tea,4", "jam,5"))).isEqualTo(FileStatus.WAITS);
    }

    @Test
    void aFileThatIsMovedToAnotherSenderAndBackCountsOnceForTheSenderThatHasIt() throws Exception {
        SmallDataset data = sales("series: additions", OFFICES);
        String east = data.put("East/a.csv", MARCH);
        data.delete("East/a.csv");
        String west = data.copy(east, "West/a.csv");
        assertThat(data.state.counting())
                .singleElement()
                .matches(version -> version.id().equals(west));

        data.delete("West/a.csv");
        data.copy(east, "East/a.csv");

        assertThat(data.state.counting())
                .singleElement()
                .matches(version -> version.id().equals(east));
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void theSameBytesWithAnotherTimeAskBeforeTheyReplaceADeletedFile() throws Exception {
        SmallDataset data = sales("series: additions", OFFICES);
        data.put("East/a.csv", MARCH);
        data.delete("East/a.csv");

        Doubt doubt = data.doubt(data.put("West/a.csv", MARCH));

        assertThat(doubt.recommendation()).contains(Answer.REPLACE);
        assertThat(doubt.text().english()).contains("deleted or overwritten in the folder: East/a.csv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"additions", "{kind: cumulative, date: rows}", "{kind: snapshots, date: rows}"})
    void aCorrectedYearIsToReplaceTheWrongOneWhateverWasAnsweredAboutTheName(String series) throws Exception {
        SmallDataset data = sales("series: " + series);
        data.lasting.put(Doubt.Topic.NAME_REUSED, Answer.ADD);
        data.put("a.csv", "2026-02-02,tea,7");
        data.put("a.csv", "2028-03-02,tea,10", "2028-03-09,jam,20", "2028-03-16,oil,30");
        String mended = data.put("a.csv", MARCH);

        assertThat(data.doubt(mended).recommendation()).contains(Answer.REPLACE);
        data.answer(mended, Answer.REPLACE);
        assertThat(data.counting()).containsExactly("2026-02-02,tea,7", MARCH[0], MARCH[1], MARCH[2]);
    }

    @Test
    void anUpdateOfAnotherFileStillEndsTheWrongYear() throws Exception {
        SmallDataset data = sales("series: additions");
        data.put("before.csv", "2026-02-02,tea,7", "2026-02-09,jam,8", MARCH[0]);
        data.put("a.csv", "2028-03-02,tea,10", "2028-03-09,jam,20", "2028-03-16,oil,30");
        String mended = data.put("a.csv", MARCH);

        data.answer(mended, data.doubt(mended).recommendation().orElseThrow());

        assertThat(data.counting())
                .containsExactly("2026-02-02,tea,7", "2026-02-09,jam,8", MARCH[0], MARCH[1], MARCH[2]);
    }

    @Test
    void anEditOfAMovedFileThatWasLeftOutAsksAboutItsFormerVersion() throws Exception {
        SmallDataset data = sales("series: additions", OFFICES);
        String east = data.put("East/a.csv", MARCH);
        data.answer(data.copy(east, "West/a.csv"), Answer.REFUSE);
        data.delete("East/a.csv");

        String edit = data.put("West/a.csv", "2026-03-02,tea,11", "2026-03-09,jam,22", "2026-03-16,oil,33");

        assertThat(data.doubt(edit).others()).containsExactly(east);
    }

    @Test
    void keepingOverwrittenRowsIsRecommendedOnlyIfTheFileHasMovedOn() throws Exception {
        SmallDataset data = sales("series: additions");
        data.put("a.csv", MARCH);
        data.put("b.csv", "2026-05-04,tea,5", "2026-05-11,jam,6");

        assertThat(data.doubt(data.put("a.csv", "2026-04-06,tea,1")).recommendation())
                .contains(Answer.ADD);
        assertThat(data.doubt(data.put("b.csv", "2026-01-05,tea,2")).recommendation())
                .isEmpty();
    }

    @Test
    void aQuestionAboutADeletedCopySaysSoAndRecommendsLeavingItOut() throws Exception {
        SmallDataset data = sales("series: additions");
        data.put("a.csv", MARCH);
        String copy = data.put("a (conflict).csv", MARCH[0], MARCH[1], "2026-03-16,oil,39");
        Doubt before = data.doubt(copy);
        data.delete("a (conflict).csv");
        data.review();

        Doubt doubt = data.doubt(copy);
        assertThat(doubt.text().english()).contains("is no longer in the folder");
        assertThat(doubt.recommendation()).contains(Answer.REFUSE);
        assertThat(doubt.question().id()).isEqualTo(before.question().id());
        assertThat(doubt.options()).isEqualTo(before.options());
    }

    @Test
    void aDeletedFileThatWaitsCountsOnlyAfterAnAnswer() throws Exception {
        SmallDataset data = sales("series: additions");
        data.put("a.csv", MARCH);
        String copy = data.put("b.csv", MARCH[0], MARCH[1]);
        data.delete("b.csv");
        data.withdraw("a.csv");
        data.review();

        assertThat(data.counting()).isEmpty();
        assertThat(data.doubt(copy).recommendation()).isEmpty();
        data.answer(copy, Answer.STORE);
        assertThat(data.counting()).containsExactly(MARCH[0], MARCH[1]);
    }
}
