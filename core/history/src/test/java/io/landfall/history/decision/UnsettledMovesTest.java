package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.FileStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that are moved or edited while other content counts in their place. */
class UnsettledMovesTest {
    private static final String OFFICES = "senders: [{name: East}, {name: West}]";
    private static final String[] WRONG_YEAR = {"2028-03-02,tea,10", "2028-03-09,jam,20", "2028-03-16,oil,30"};
    private static final String[] MARCH = {"2026-03-02,tea,10", "2026-03-09,jam,20", "2026-03-16,oil,30"};
    private static final String[] REPRICED = {"2026-03-02,tea,11", "2026-03-09,jam,22", "2026-03-16,oil,33"};

    @TempDir
    private Path root;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theQuestionAboutAWrongYearFollowsItsFileToAnotherSender(boolean leavesFirst) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,item,amount", "series: additions", OFFICES);
        data.put("East/a.csv", WRONG_YEAR);
        String mended = data.put("East/a.csv", MARCH);
        if (leavesFirst) {
            data.delete("East/a.csv");
        }
        String moved = data.copy(mended, "West/a.csv");
        data.delete("East/a.csv");

        data.answer(moved, Answer.REPLACE);

        assertThat(data.counting()).containsExactly(MARCH);
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void theQuestionAboutAWrongYearPassesToTheNextEdit() throws Exception {
        SmallDataset data = new SmallDataset(root, "day,item,amount", "series: {kind: snapshots, date: rows}");
        data.put("a.csv", WRONG_YEAR);
        data.put("a.csv", MARCH);

        data.answer(data.put("a.csv", REPRICED), Answer.REPLACE);

        assertThat(data.counting()).containsExactly(REPRICED);
    }

    @Test
    void anEditAfterAnUndoAndAMoveAsksAboutTheVersionThatCounts() throws Exception {
        SmallDataset data = new SmallDataset(root, "day,item,amount", "series: additions", OFFICES);
        data.put("East/a.csv", MARCH);
        String edit = data.put("East/a.csv", MARCH[0], MARCH[1], "2026-03-16,oil,31");
        data.commit(new Step.Undo(data.changes.get(1)));
        data.copy(edit, "West/a.csv");
        data.delete("East/a.csv");

        data.answer(data.put("West/a.csv", REPRICED), Answer.REPLACE);

        assertThat(data.counting()).containsExactly(REPRICED);
    }

    @Test
    void aRenameToAFutureDateIsAmberIfTheNewNameIsSeenFirst() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", "series: {kind: snapshots, date: file}");
        String renamed = data.copy(data.put("2026-05-31.csv", "tea,4"), "2026-06-30.csv");
        data.delete("2026-05-31.csv");
        data.review();

        assertThat(data.status(renamed)).isEqualTo(FileStatus.AMBER);
        data.answer(renamed, Answer.REPLACE);
        assertThat(data.counting()).containsExactly("tea,4");
    }

    @Test
    void aMovedFileIsAmberIfSomeOfItsRowsStillCountForItsOldSender() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: overlapping", OFFICES);
        String first = data.put("East/a.csv", "1,10", "2,20");
        String later = data.put("East/b.csv", "2,20", "3,30");
        data.delete("East/a.csv");
        String moved = data.copy(first, "West/a.csv");

        assertThat(data.status(moved)).isEqualTo(FileStatus.AMBER);
        assertThat(data.doubt(moved).others()).containsExactly(later);
        data.answer(moved, Answer.STORE);
        assertThat(data.counting()).containsExactly("1,10", "2,20", "3,30");
        assertThat(data.state.doubted()).isEmpty();
    }
}
