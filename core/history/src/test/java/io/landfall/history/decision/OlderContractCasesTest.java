package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.CalendarPeriod;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt.Answer;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.reading.Question;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases of contracts without a series that the random histories don't reach. */
class OlderContractCasesTest {
    @Test
    void asksNoMoreOnceTwoFilesHaveTheSameKeys(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask", "publish: {sameKey: last}");
        data.put("a.csv", "1,1", "2,1");
        data.answer(data.put("b.csv", "1,2", "2,2"), Answer.ADD);
        assertThat(data.status(data.put("c.csv", "1,3", "2,3"))).isEqualTo(FileStatus.COUNTS);
        assertThat(data.counting()).containsExactly("1,3", "2,3");
    }

    @Test
    void changesNoRowByAConfirmation(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.put("a.csv", "1,1", "2,1", "3,1");
        data.answer(data.put("b.csv", "3,2", "4,2", "5,2", "6,2"), Answer.UPDATE);
        String edit = data.put("a.csv", "1,1", "2,1", "3,1", "4,1");
        assertThat(data.status(edit)).isEqualTo(FileStatus.AMBER);
        data.commit(new Step.Confirm(edit));
        data.reprocess(edit, "");
        assertThat(data.state.doubted()).isEmpty();
        assertThat(data.counting()).containsExactly("1,1", "2,1", "3,2", "4,2", "5,2", "6,2");
    }

    @Test
    void doubtsAMonthThatAnOutdatedDeliveryOverwrites(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask", "delivery: [day]");
        data.put("march.csv", "2026-03-01,1");
        String april = data.put("april.csv", "2026-04-01,3");
        data.clock = data.clock.minusSeconds(90);
        data.put("march.csv", "2026-04-01,2");
        data.answer(april, data.advice(april));
        assertThat(data.counting()).containsExactly("2026-03-01,1", "2026-04-01,3");
    }

    @Test
    void bringsBackAnOverwrittenMonthWhenTheRenamedAmberFileIsWithdrawn(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("sales.csv", "2026-03-01,1");
        data.put("sales.csv", "2026-04-01,2");
        data.put("april.csv", "2026-04-01,2");
        data.delete("sales.csv");
        data.withdraw("april.csv");
        assertThat(data.counting()).containsExactly("2026-03-01,1");
    }

    @Test
    void bringsBackNoEditWhoseCorrectionWasReplaced(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask", "delivery: [day]");
        data.put("a.csv", "2026-03-01,1", "2026-03-01,2", "2026-03-01,3");
        data.put("a.csv", "2026-03-01,1", "2026-03-01,2");
        data.put("b.csv", "2026-03-01,1");
        data.withdraw("b.csv");
        assertThat(data.counting()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bringsBackOnlyTheLastOfSeveralShorterEdits(boolean isReturned, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("a.csv", "2026-03-01,1", "2026-03-01,2", "2026-03-01,3");
        String second = data.put("a.csv", "2026-03-01,1", "2026-03-01,2");
        String third = data.put("a.csv", "2026-03-01,1");
        if (isReturned) {
            data.commit(new Step.Return(third, new Decision.Returned(Instant.EPOCH, "too short")));
        } else {
            data.answer(third, Answer.REFUSE);
        }
        assertThat(data.counting()).containsExactly("2026-03-01,1", "2026-03-01,2");
        assertThat(data.status(second)).isEqualTo(FileStatus.AMBER);

        data.answer(second, Answer.REFUSE);
        assertThat(data.counting()).containsExactly("2026-03-01,1", "2026-03-01,2", "2026-03-01,3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"return", "REFUSE", "ADD"})
    void bringsBackNoDeliveryThatHasComeAgain(String how, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask", "delivery: [day]");
        data.put("sales.csv", "2026-03-01,1");
        String april = data.put("sales.csv", "2026-04-01,2");
        data.put("march.csv", "2026-03-01,5");
        data.commit(new Step.Review(april, Map.of()));
        decide(data, april, how);
        assertThat(data.counting()).filteredOn(row -> row.startsWith("2026-03")).containsExactly("2026-03-01,5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"return", "REFUSE", "ADD"})
    void bringsBackTheEditThatCameLastWhateverItsTime(String how, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("a.csv", "2026-03-01,1", "2026-03-01,2", "2026-03-01,3");
        data.clock = data.clock.minusSeconds(600);
        String second = data.put("a.csv", "2026-03-01,5", "2026-03-01,6");
        decide(data, data.put("a.csv", "2026-04-01,7"), how);
        assertThat(data.counting())
                .filteredOn(row -> row.startsWith("2026-03"))
                .containsExactly("2026-03-01,5", "2026-03-01,6");
        assertThat(data.status(second)).isEqualTo(FileStatus.AMBER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"return", "REFUSE", "ADD"})
    void bringsBackACopyThatWasPutBackWithItsOldTime(String how, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("a.csv", "2026-03-01,1");
        data.put("a.csv", "2026-03-01,5", "2026-03-01,6");
        data.clock = data.clock.minusSeconds(120);
        String copy = data.put("a.csv", "2026-03-01,1");
        decide(data, data.put("a.csv", "2026-04-01,7"), how);
        assertThat(data.counting()).filteredOn(row -> row.startsWith("2026-03")).containsExactly("2026-03-01,1");
        assertThat(data.status(copy)).isEqualTo(FileStatus.AMBER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"return", "REFUSE", "ADD"})
    void bringsBackOnlyTheLastEditThatRelease11Overwrote(String how, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        String april = data.adopt(
                "a.csv",
                List.of(
                        List.of("2026-03-01,1", "2026-03-01,2", "2026-03-01,3"),
                        List.of("2026-03-01,5", "2026-03-01,6"),
                        List.of("2026-03-01,5", "2026-03-01,8"),
                        List.of("2026-04-01,7")));
        decide(data, april, how);
        assertThat(data.counting())
                .filteredOn(row -> row.startsWith("2026-03"))
                .containsExactly("2026-03-01,5", "2026-03-01,8");
    }

    @ParameterizedTest
    @CsvSource({"return, true", "REFUSE, true", "ADD, true", "return, false", "REFUSE, false", "ADD, false"})
    void bringsBackOneEditOfAMonthThatCameAgainAfterAnother(String how, boolean isAdopted, @TempDir Path root)
            throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        List<List<String>> contents = List.of(
                List.of("2026-03-01,1", "2026-03-01,2", "2026-03-01,3"),
                List.of("2026-04-01,7"),
                List.of("2026-03-01,5", "2026-03-01,6"),
                List.of("2026-05-01,9"));
        if (isAdopted) {
            data.adopt("a.csv", contents);
        } else {
            for (List<String> rows : contents) {
                data.put("a.csv", rows.toArray(String[]::new));
            }
        }
        decide(data, data.state.doubted().iterator().next().id(), how);
        assertThat(data.counting())
                .filteredOn(row -> !row.startsWith("2026-05"))
                .containsExactly("2026-03-01,5", "2026-03-01,6", "2026-04-01,7");
    }

    @Test
    void keepsEachDayOfAWindowThatMovedOnInRelease11(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        String last = data.adopt(
                "days.csv",
                IntStream.rangeClosed(1, 5)
                        .mapToObj(first -> List.of(days(first, first + 4)))
                        .toList());
        data.answer(last, data.advice(last));
        assertThat(data.counting()).containsExactly(days(1, 9));
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void reinstatesAVersionOfRelease11InPlaceOfItsEdit(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        String first = data.putBeforeUpgrade("a.csv", "2026-03-01,1");
        data.putBeforeUpgrade("a.csv", "2026-03-01,5");
        data.upgrade();
        data.commit(new Step.Restore(first));
        assertThat(data.counting()).containsExactly("2026-03-01,1");
    }

    @Test
    void offersNoDamagedEditOfRelease11(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.damage(data.putBeforeUpgrade("a.csv", "1,1"));
        String edit = data.putBeforeUpgrade("a.csv", "1,5");
        data.upgrade();
        assertThat(data.status(edit)).isEqualTo(FileStatus.COUNTS);
    }

    @Test
    void offersWhatRelease11OverwroteBeforeADamagedEdit(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.putBeforeUpgrade("a.csv", "1,1");
        data.damage(data.putBeforeUpgrade("a.csv", "1,5"));
        String other = data.putBeforeUpgrade("a.csv", "2,7");
        data.upgrade();
        data.answer(other, Answer.ADD);
        assertThat(data.counting()).containsExactly("1,1", "2,7");
    }

    @Test
    void keepsEachKeyOfAWindowWithoutTimesByOneAnswer(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        String last = data.adopt(
                "a.csv",
                IntStream.of(1, 4, 7, 10, 13)
                        .mapToObj(first -> keys(first, first + 9))
                        .toList());
        data.answer(last, data.advice(last));
        assertThat(data.counting()).containsExactlyInAnyOrderElementsOf(keys(1, 22));
        assertThat(data.state.doubted()).isEmpty();
    }

    private static List<String> keys(int first, int last) {
        return IntStream.rangeClosed(first, last).mapToObj(id -> id + "," + id).toList();
    }

    @ParameterizedTest
    @CsvSource({"reading: ask, a.csv, false", "reading: ask, a.csv, true", "delivery: [day], b.csv, false"})
    void asksApartAboutAnOverwrittenMonthAndAShorterEdit(
            String rule, String name, boolean wasEmptied, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", rule);
        data.put("a.csv", "2026-03-01,1");
        if (wasEmptied) {
            data.put("a.csv");
        }
        data.put("a.csv", "2026-04-01,7", "2026-04-01,8", "2026-04-01,9");
        String edit = data.put(name, "2026-04-01,5", "2026-04-01,6");
        data.answer(edit, data.advice(edit));
        data.answer(edit, data.advice(edit));
        assertThat(data.counting()).containsExactly("2026-03-01,1", "2026-04-01,5", "2026-04-01,6");
        assertThat(data.state.doubted()).isEmpty();
    }

    private static void decide(SmallDataset data, String id, String how) throws Exception {
        if (how.equals("return")) {
            data.commit(new Step.Return(id, new Decision.Returned(Instant.EPOCH, "wrong")));
        } else {
            data.answer(id, Answer.valueOf(how));
        }
    }

    @Test
    void doubtsAShorterDeliveryAlsoIfTheReturnWasHeld(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask", "delivery: [day]");
        data.put("sales.csv", "2026-03-01,1", "2026-03-01,2", "2026-03-01,3");
        String april = data.put("sales.csv", "2026-04-01,7");
        String march = data.put("march.csv", "2026-03-01,5");
        data.commit(new Step.ClosePeriod(CalendarPeriod.parse("2026-04").orElseThrow()));
        decide(data, april, "return");
        data.commit(new Step.Accept(data.state.number(), List.of()));
        assertThat(data.counting()).containsExactly("2026-03-01,5");
        assertThat(data.status(march)).isEqualTo(FileStatus.AMBER);
    }

    @Test
    void asksAgainWhenTheAnswerAboutAnOverwrittenMonthIsUndone(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("sales.csv", "2026-03-01,1");
        String april = data.put("sales.csv", "2026-04-01,7");
        Change undo = data.commit(new Step.Undo(data.commit(new Step.Reply(april, "", Answer.REPLACE))));
        assertThat(data.status(april)).isEqualTo(FileStatus.AMBER);
        Change again = data.commit(new Step.Undo(undo));
        assertThat(data.status(april)).isEqualTo(FileStatus.COUNTS);

        String edit = data.put("sales.csv", "2026-04-01,8");
        data.commit(new Step.Undo(again));
        data.answer(edit, Answer.ADD);
        assertThat(data.counting()).containsExactly("2026-03-01,1", "2026-04-01,8");
    }

    @Test
    void keepsOnlyTheLastEditOfAMonthBesideTheNext(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("sales.csv", "2026-03-01,1", "2026-03-01,2");
        String march = data.put("sales.csv", "2026-03-01,5");
        String april = data.put("sales.csv", "2026-04-01,7");
        assertThat(data.doubt(april).text().english()).containsOnlyOnce("has other rows");
        data.answer(april, data.advice(april));
        assertThat(data.counting()).containsExactly("2026-03-01,5", "2026-04-01,7");
        assertThat(data.status(march)).isEqualTo(FileStatus.AMBER);
    }

    @Test
    void doubtsTheWindowThatLacksRowsOfItsEarlierEdit(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask");
        data.put("days.csv", days(1, 20));
        data.put("days.csv", days(3, 22));
        String shorter = data.put("days.csv", days(3, 22, 5, 6, 21));
        data.answer(data.put("days.csv", days(4, 23, 5, 6, 21)), Answer.UPDATE);
        assertThat(data.counting()).containsExactly(days(1, 23, 21));
        assertThat(data.status(shorter)).isEqualTo(FileStatus.AMBER);
    }

    private static String[] days(int first, int last, Integer... missing) {
        return IntStream.rangeClosed(first, last)
                .filter(day -> !List.of(missing).contains(day))
                .mapToObj(day -> "2026-03-%02d,%d".formatted(day, day))
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(strings = {"REFUSE", "ADD"})
    void passesTheDoubtAboutAnEditToTheDeliveryThatCameAgain(Answer answer, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", "reading: ask", "delivery: [day]");
        data.put("sales.csv", "2026-03-01,1", "2026-03-01,2", "2026-03-01,3");
        data.clock = data.clock.minusSeconds(60);
        data.put("sales.csv", "2026-03-01,1", "2026-03-01,2");
        String april = data.put("sales.csv", "2026-04-01,7");
        String march = data.put("march.csv", "2026-03-01,5", "2026-03-01,6");
        data.commit(new Step.Review(april, Map.of()));
        data.answer(april, answer);
        assertThat(data.counting()).startsWith("2026-03-01,5", "2026-03-01,6");
        assertThat(data.status(march)).isEqualTo(FileStatus.AMBER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"reading: ask", "delivery: [day]"})
    void keepsEachDayOfAWindowThatMovedOnSeveralTimes(String property, @TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "day,amount", property);
        for (int first = 1; first <= 5; first++) {
            data.put("days.csv", days(first, first + 4));
        }
        String amber = data.state.doubted().iterator().next().id();
        data.answer(amber, data.advice(amber));
        assertThat(data.counting()).containsExactly(days(1, 9));
        assertThat(data.state.doubted()).isEmpty();
    }

    @Test
    void bringsBackOneEditWhenACopyThatWasPutBackIsLeftOut(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.put("a.csv", "1,1");
        data.put("a.csv", "1,2");
        data.put("a.csv", "1,1");
        data.put("a.csv", "1,3", "2,3");
        data.answer(data.put("a.csv", "1,1"), Answer.REFUSE);
        assertThat(data.counting()).containsExactly("1,3", "2,3");
    }

    @Test
    void comparesAPlainEditOnlyForItsEffect(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "duplicates: store");
        data.put("a.csv", "1,1", "2,1");
        data.put("a.csv", "1,1", "2,5");
        assertThat(data.calls).contains("effect").doesNotContain("compare", "find");
        assertThat(data.counting()).containsExactly("1,1", "2,5");
    }

    @Test
    void numbersTheAnswersOfAWaitingFileAsRelease11Did(@TempDir Path root) throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.put("a.csv", "1,1", "2,1");
        String sameFormat = data.put("b.txt", "2,1", "1,1");
        String secondFormat = data.put("a.xlsx", "1,1", "2,01");
        assertThat(data.advice(sameFormat)).isEqualTo(Answer.REFUSE);
        assertThat(data.doubt(sameFormat).question().choices())
                .map(Question.Choice::value)
                .startsWith("replace", "add", "refuse");
        assertThat(data.doubt(secondFormat).question().choices())
                .map(Question.Choice::value)
                .startsWith("refuse", "store");
        assertThat(data.doubt(secondFormat).question().kind()).isEqualTo(Question.Kind.SAME_ROWS);

        data.answer(secondFormat, Answer.STORE);
        assertThat(data.counting()).hasSize(4);
    }
}
