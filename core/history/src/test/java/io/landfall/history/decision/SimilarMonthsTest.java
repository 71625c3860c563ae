package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.Doubt.Topic;
import io.landfall.contract.internal.history.FileStatus;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Additions without a key whose rows have no date of their own, and are much the same each month. */
class SimilarMonthsTest {
    private static final String BY_NAME = "series: {kind: additions, date: file}";
    private static final String WITH_COLUMN = "series: {kind: additions, date: file, dateColumn: day}";

    private static String[] costs(int power) {
        return new String[] {"power," + power, "rent,100", "salary,200"};
    }

    private static String put(SmallDataset data, String day, String suffix, int power) throws Exception {
        return data.put(
                day + suffix + ".csv",
                Stream.of(costs(power)).map(row -> day + "," + row).toArray(String[]::new));
    }

    @ParameterizedTest
    @EnumSource(names = {"UPDATE", "REPLACE"})
    void aSimilarMonthCountsAndAnEqualOneAsksWhateverHoldsFromNowOn(Answer lasting, @TempDir Path root)
            throws Exception {
        SmallDataset data = new SmallDataset(root, "day,item,amount", WITH_COLUMN);
        data.lasting.put(Topic.REPEATS, lasting);
        put(data, "2026-01-31", "", 30);
        put(data, "2026-02-28", "", 35);
        assertThat(data.counting()).hasSize(6);

        String march = put(data, "2026-03-31", "", 35);
        assertThat(data.advice(march)).isEqualTo(Answer.ADD);
        data.answer(march, Answer.ADD);
        assertThat(data.counting()).hasSize(9);
    }

    @Test
    void recommendsAnEqualMonthOnlyAmongSimilarOnes(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", BY_NAME);
        data.put("2026-01-31.csv", "saw,1", "drill,2", "file,3");
        data.put("2026-02-28.csv", "saw,7", "drill,8", "file,9");

        assertThat(data.advice(data.put("2026-03-31.csv", "saw,7", "drill,8", "file,9")))
                .isEqualTo(Answer.REFUSE);
    }

    @Test
    void recommendsAnEqualMonthIfAnEarlierOneOnlyLacksAColumn(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,shop,amount", BY_NAME);
        data.put("2026-01-31.csv", "saw,,7", "drill,,8", "file,,9");
        data.put("2026-02-28.csv", "saw,mill,7", "drill,mill,8", "file,mill,9");

        assertThat(data.advice(data.put("2026-03-31.csv", "saw,mill,7", "drill,mill,8", "file,mill,9")))
                .isEqualTo(Answer.ADD);
    }

    @Test
    void recommendsAnEqualListForTheNextMonthButNotForTheNextDay(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", BY_NAME);
        data.put("2026-01-31.csv", costs(30));

        assertThat(data.advice(data.put("2026-02-01.csv", costs(30)))).isEqualTo(Answer.REFUSE);
        assertThat(data.advice(data.put("2026-02-28.csv", costs(30)))).isEqualTo(Answer.ADD);
    }

    @Test
    void anUpdateOfOneMonthLeavesTheOther(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,item,amount", WITH_COLUMN);
        data.lasting.put(Topic.REPEATS, Answer.UPDATE);
        put(data, "2026-01-31", "", 30);
        put(data, "2026-02-28", "", 35);
        put(data, "2026-02-28", " corrected", 36);

        assertThat(data.counting()).hasSize(6).contains("2026-01-31,power,30", "2026-02-28,power,36");
    }

    @Test
    void aListThatGrowsAsksInsteadOfCountingTwice(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", BY_NAME);
        data.put("2026-03-01.csv", "saw,1", "drill,2", "file,3");
        String next = data.put("2026-03-02.csv", "saw,1", "drill,2", "file,3", "vice,4");
        assertThat(data.counting()).hasSize(3);

        data.answer(next, data.advice(next));
        assertThat(data.counting()).containsExactlyInAnyOrder("saw,1", "drill,2", "file,3", "vice,4");
    }

    @Test
    void theDateOfTheNameSufficesWithoutAColumn(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", BY_NAME);
        data.put("2026-01-31.csv", costs(30));
        data.put("2026-02-28.csv", costs(35));

        assertThat(data.counting()).hasSize(6);
    }

    @Test
    void aLastingUpdateAsksAboutOtherFiguresInFilesWithoutAnyDate(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", "series: additions");
        data.lasting.put(Topic.REPEATS, Answer.UPDATE);
        data.put("a.csv", costs(30));

        assertThat(data.status(data.put("b.csv", costs(35)))).isEqualTo(FileStatus.WAITS);
        assertThat(data.counting()).containsExactly(costs(30));
    }

    @Test
    void aCorrectedCopyThatEqualsAnotherMonthReplacesOnlyItsOriginal(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", BY_NAME);
        data.put("2026-01-31.csv", costs(30));
        data.put("2026-02-28.csv", "power,1", "rent,2", "salary,3");
        String copy = data.put("2026-02-28 corrected.csv", costs(30));
        assertThat(data.doubt(copy).text().english()).contains("2026-01-31.csv");
        assertThat(data.doubt(copy).recommendation()).isEmpty();

        data.answer(copy, Answer.REPLACE);
        assertThat(data.counting()).hasSize(6).containsOnly(costs(30));
    }
}
