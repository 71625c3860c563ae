package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.layout.FileRef;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Cases of series that the random histories don't reach. */
class SeriesCasesTest {
    @Test
    void takesAnotherAmountOfADayAsAnEdit(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "series: additions");
        data.put("a.csv", "2026-03-01,1", "2026-03-02,2");
        data.put("a.csv", "2026-03-01,1", "2026-03-02,5");
        assertThat(data.counting()).containsExactly("2026-03-01,1", "2026-03-02,5");
    }

    @Test
    void neverAdvisesToDoubleTheItemsOfASnapshot(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,price,amount", "series: snapshots");
        data.lasting.put(Doubt.Topic.OVERLAP, Answer.UPDATE);
        data.put("a.csv", "a,1,1", "b,2,2", "c,3,3");
        data.put("b.csv", "a,4,4", "b,5,5", "c,6,6");
        assertThat(data.advice(data.put("c.csv", "a,7,7", "b,8,8", "b,9,9"))).isEqualTo(Answer.REPLACE);
        assertThat(data.advice(data.put("d.csv", "a,9,9", "d,9,9"))).isEqualTo(Answer.REFUSE);
        assertThat(data.counting()).containsExactly("a,4,4", "b,5,5", "c,6,6");
        data.put("e.csv", "a,7,7", "b,8,8");
        assertThat(data.counting()).containsExactly("a,7,7", "b,8,8", "c,6,6");
    }

    @Test
    void asksBeforeAMistypedDateEmptiesEarlierDays(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "series: {kind: overlapping, complete: true}");
        data.put("a.csv", "2026-01-01,1", "2026-01-02,2");
        assertThat(data.advice(data.put("b.csv", "2025-03-01,3", "2026-03-02,4")))
                .isEqualTo(Answer.REFUSE);
        assertThat(data.counting()).containsExactly("2026-01-01,1", "2026-01-02,2");
    }

    @Test
    void advisesToKeepTheRowsOfAMonthThatRunsPastMidnight(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,item,amount", "series: {kind: overlapping, complete: true}");
        data.put("a.csv", "2026-01-30,saw,1", "2026-02-01,axe,2");
        String next = data.put("b.csv", "2026-02-01,file,3", "2026-02-02,saw,4");

        data.answer(next, data.advice(next));

        assertThat(data.counting()).hasSize(4);
    }

    private static String[] daysOfMarch(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(day -> LocalDate.of(2026, 3, day) + "," + last)
                .toArray(String[]::new);
    }

    @Test
    void advisesToReplaceAllExportsBeforeAStartThatHasMovedOnce(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "series: cumulative");
        data.put("a.csv", daysOfMarch(1, 24));
        data.put("b.csv", daysOfMarch(1, 25));
        assertThat(data.advice(data.put("c.csv", daysOfMarch(2, 26)))).isEqualTo(Answer.UPDATE);
        String last = data.put("d.csv", daysOfMarch(2, 27));

        data.answer(last, data.advice(last));

        assertThat(data.counting()).containsExactly(daysOfMarch(2, 27));
    }

    @Test
    void advisesToKeepTheDaysThatAWindowLeavesBehind(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "series: cumulative");
        data.put("a.csv", daysOfMarch(1, 24));
        data.put("b.csv", daysOfMarch(1, 25));
        for (int first = 2; first <= 4; first++) {
            String next = data.put(first + ".csv", daysOfMarch(first, first + 24));
            data.answer(next, data.advice(next));
        }

        assertThat(data.counting()).hasSize(28);
    }

    @Test
    void asksBeforeAFileOfAnUnknownSenderReplacesOtherRows(@TempDir Path root) throws Exception {
        SmallDataset data =
                new SmallDataset(root, "day,amount", "series: cumulative", "senders: [{name: North}, {name: South}]");
        data.put("a.csv", "2026-01-01,1");
        String second = data.put("b.csv", "2026-01-01,7");
        data.answer(second, data.advice(second));
        assertThat(data.counting()).containsExactly("2026-01-01,1", "2026-01-01,7");
    }

    @Test
    void asksAboutOtherItemsThatLookAlike(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,store,kind,item,amount", "series: snapshots");
        data.put("a.csv", "2026-03-01,main,tool,saw,1");
        assertThat(data.advice(data.put("b.csv", "2026-03-01,main,tool,axe,2"))).isEqualTo(Answer.ADD);
    }

    @Test
    void replacesTheMorningsSnapshotByTheEvenings(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "time,item,amount", "series: {kind: snapshots, date: rows}");
        data.put("a.csv", "2026-03-01 08:00,saw,1");
        data.put("a.csv", "2026-03-01 18:00,saw,2");
        assertThat(data.counting()).containsExactly("2026-03-01 18:00,saw,2");
    }

    @Test
    void takesAStockThatReturnsAsANewSnapshotButNotATouchedOne(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", "series: snapshots");
        for (String row : List.of("saw,1", "saw,2", "saw,1", "saw,1")) {
            data.put("a.csv", row);
            data.clock = data.clock.plus(Duration.ofDays(1));
        }
        assertThat(data.state.counting())
                .map(version -> version.date(ZoneOffset.UTC).getDayOfMonth())
                .containsExactly(1, 2, 3);
    }

    @Test
    void doubtsASnapshotThatEndsOtherItemsWhenItGetsItsSender(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", "series: snapshots");
        data.reprocess(data.put("a.csv", "saw,1"), "North");
        String second = data.put("b.csv", "axe,2");
        data.reprocess(second, "North");
        data.answer(second, data.advice(second));
        assertThat(data.counting()).containsExactly("axe,2", "saw,1");
    }

    @Test
    void putsBackACopyFromBeforeTwoEdits(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: overlapping");
        for (String row : List.of("1,1", "1,2", "1,3", "1,1")) {
            data.put("a.csv", row);
        }
        assertThat(data.counting()).containsExactly("1,1");
    }

    @Test
    void ordersFilesInTheHourThatTheClocksRepeat(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,time,amount", "series: overlapping");
        data.clock = Instant.parse("2026-10-25T00:58:00Z");
        data.put("a.csv", "1,,1");
        data.put("b.csv", "1,,2");
        assertThat(data.counting()).containsExactly("1,,2");
    }

    @Test
    void letsAnApiUpdateARowOfAnEarlierDay(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,day,amount", "series: {kind: overlapping, date: rows}");
        data.put(FileRef.API + "1", "1,2026-03-01,1", "2,2026-03-09,2");
        data.put(FileRef.API + "2", "1,2026-03-01,5");
        assertThat(data.counting()).containsExactly("1,2026-03-01,5", "2,2026-03-09,2");
    }

    @Test
    void endsRowsOfATopicOnlyByKey(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: snapshots");
        data.put(FileRef.TOPIC + "1", "1,1", "2,2");
        data.put(FileRef.TOPIC + "2", "2,5", "3,3");
        assertThat(data.counting()).containsExactly("1,1", "2,5", "3,3");
    }

    @Test
    void replacesNoMonthUnaskedForOneRepeatedRow(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: additions");
        data.lasting.put(Doubt.Topic.REPEATS, Answer.REPLACE);
        data.put("march.csv", "1,1", "2,2", "3,3");
        data.put("march-2.csv", "1,5", "2,2", "3,3");
        assertThat(data.status(data.put("april.csv", "3,3", "4,4", "5,5"))).isEqualTo(FileStatus.WAITS);
        assertThat(data.counting()).containsExactly("1,5", "2,2", "3,3");
    }

    @Test
    void isAmberUntilADamagedEarlierFileIsProcessedAgain(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: overlapping");
        String old = data.put("a.csv", "1,1", "2,2");
        data.damage(old);
        String accepted = data.put("b.csv", "3,3");
        data.answer(accepted, Answer.STORE);
        String next = data.put("c.csv", "2,5");
        assertThat(data.status(accepted)).isEqualTo(FileStatus.COUNTS);
        assertThat(data.status(next)).isEqualTo(FileStatus.AMBER);
        data.reprocess(old, "");
        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting()).containsExactly("1,1", "2,5", "3,3");
    }

    @Test
    void revivesNothingWhenAnUpdateExpires(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: overlapping");
        String old = data.put("a.csv", "1,1", "2,2");
        data.put("b.csv", "2,5");
        data.reprocess(old, "");
        data.commit(new Step.Expire(data.clock));
        data.reprocess(old, "");
        assertThat(data.counting()).containsExactly("1,1");
    }
}
