package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.FileStatus;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer does what it shows, and doubles no corrected row without a word. */
class AnswersTest {
    private static final String HEADER = "day,item,amount";
    private static final String[] MARCH = {"2026-03-01,tea,1", "2026-03-30,jam,2", "2026-03-31,oil,3"};
    private static final String JAM = MARCH[1];
    private static final String APRIL = "2026-04-01,tea,4";

    @ParameterizedTest
    @ValueSource(strings = {"series: additions", "reading: ask"})
    void anUpdateWithoutAKeyEndsARowWithOtherFigures(String contract, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, contract);
        data.put("march.csv", MARCH);
        String april = data.put("april.csv", JAM, "2026-03-31,oil,9", APRIL);
        assertThat(data.advice(april)).isEqualTo(Answer.UPDATE);
        data.answer(april, Answer.UPDATE);
        assertThat(data.counting()).containsExactly(MARCH[0], JAM, "2026-03-31,oil,9", APRIL);

        data.put("april.csv", "2026-03-30,jam,8", "2026-03-31,oil,9", APRIL);
        assertThat(data.counting()).containsExactly(MARCH[0], "2026-03-30,jam,8", "2026-03-31,oil,9", APRIL);
        data.withdraw("april.csv");
        assertThat(data.counting()).containsExactly(MARCH);
    }

    @Test
    void aLastingUpdateTakesOtherFiguresAndAsksAboutOtherTexts(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, "series: additions");
        data.lasting.put(Doubt.Topic.REPEATS, Answer.UPDATE);
        data.put("march.csv", MARCH);
        data.put("april.csv", JAM, "2026-03-31,oil,9", APRIL);
        String may = data.put("may.csv", "2026-03-31,oil,9", "2026-04-01,green tea,4", "2026-05-01,tea,5");

        assertThat(data.counting()).containsExactly(MARCH[0], JAM, "2026-03-31,oil,9", APRIL);
        assertThat(data.advice(may)).isEqualTo(Answer.REFUSE);
        assertThat(data.doubt(may).text().english()).contains("1 row that may correct", "twice");
    }

    @Test
    void anUpdateEndsOnlyEqualRowsWhereDayAndTextsIdentifyNone(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "series: additions");
        data.put("a.csv", "2026-03-30,1", "2026-03-31,5", "2026-03-31,7");
        String next = data.put("b.csv", "2026-03-31,7", "2026-03-31,8", "2026-04-01,9");
        assertThat(data.doubt(next).text().english()).contains("twice");
        data.answer(next, Answer.UPDATE);
        data.commit(new Step.Review(next, data.lasting));

        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting())
                .containsExactly("2026-03-30,1", "2026-03-31,5", "2026-03-31,7", "2026-03-31,8", "2026-04-01,9");
    }

    @ParameterizedTest
    @ValueSource(strings = {"series: additions", "reading: ask"})
    void anEditThatAnEarlierUpdateWouldDoubleAsksAgain(String contract, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, HEADER, contract);
        data.put("march.csv", MARCH);
        data.answer(data.put("april.csv", MARCH[2], APRIL, "2026-04-02,jam,5"), Answer.UPDATE);
        String edit = data.put("april.csv", "2026-03-31,olive oil,3", APRIL, "2026-04-02,jam,5");

        assertThat(data.status(edit)).isEqualTo(contract.contains("series") ? FileStatus.WAITS : FileStatus.AMBER);
        assertThat(data.doubt(edit).text().english()).contains("twice");
        data.answer(edit, Answer.ADD);
        data.commit(new Step.Review(edit, data.lasting));
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void asksAnewIfTheOtherFileIsGoneAndTheEffectWithIt(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.put("a.csv", "1,1", "2,2");
        String copy = data.put("b.csv", "1,1", "2,5");
        data.withdraw("a.csv");
        data.commit(new Step.Reply(copy, data.doubt(copy).question().id(), Answer.REPLACE));
        assertThat(data.counting()).isEmpty();

        data.answer(copy, Answer.STORE);
        assertThat(data.counting()).containsExactly("1,1", "2,5");
    }

    @Test
    void anOpenDoubtStaysWithItsFileWhenTheOtherIsEdited(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.put("a.csv", "1,1", "2,2", "3,3");
        String update = data.put("b.csv", "3,9", "4,4", "5,5");
        assertThat(data.status(data.put("a.csv", "1,7", "2,2", "3,3"))).isEqualTo(FileStatus.COUNTS);

        data.answer(update, Answer.UPDATE);
        assertThat(data.counting()).containsExactly("1,7", "2,2", "3,9", "4,4", "5,5");
    }

    @Test
    void acceptingForeignRowsShowsThatAnotherQuestionFollows(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(
                root, "id,day,amount", "series: {kind: overlapping, date: rows}", "senders: [{name: A}, {name: B}]");
        data.put("A/a.csv", "1,2026-03-01,1");
        data.put("B/b.csv", "2,2026-03-02,2", "3,2026-03-02,3", "4,2026-03-02,4");
        String edit = data.put("B/b.csv", "1,2026-03-02,9", "2,2026-03-02,2");
        Doubt first = data.doubt(edit);
        data.answer(edit, Answer.STORE);

        assertThat(first.topic()).isEqualTo(Doubt.Topic.FOREIGN);
        assertThat(first.text().english()).contains("another question");
        data.answer(edit, Answer.REPLACE);
        assertThat(data.counting()).containsExactly("1,2026-03-02,9", "2,2026-03-02,2");
    }

    @Test
    void acceptingForeignRowsCountsThemIfNothingElseIsOpen(@TempDir Path root) throws Exception {
        SmallDataset data =
                new SmallDataset(root, "id,amount", "series: overlapping", "senders: [{name: A}, {name: B}]");
        data.put("A/a.csv", "1,1", "2,2");
        String other = data.put("B/b.csv", "1,9");
        assertThat(data.doubt(other).text().english()).doesNotContain("another question");
        data.answer(other, Answer.STORE);
        assertThat(data.counting()).containsExactly("1,9", "2,2");
    }
}
