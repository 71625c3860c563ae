package io.landfall.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One name is overwritten many times, and it has no time column by which to find its edits. */
class DistantEditsTest {
    @TempDir
    Path root;

    @ParameterizedTest
    @CsvSource({
        "id, ADD, true",
        "id, ADD, false",
        "id, REFUSE, true",
        "item, ADD, true",
        "item, REFUSE, false",
    })
    void bringsBackOnlyTheLaterOfTwoEdits(String label, Answer answer, boolean isAdopted) throws Exception {
        SmallDataset data = new SmallDataset(root, label + ",amount", "reading: ask");
        List<List<String>> contents = new ArrayList<>(List.of(List.of("0,0", "1,1", "2,2", "3,3")));
        contents.addAll(singleRows(4, 8));
        contents.addAll(List.of(List.of("1,1", "2,2", "3,30"), List.of("9,9")));
        if (isAdopted) {
            data.adopt("a.csv", contents);
        } else {
            for (List<String> rows : contents) {
                data.put("a.csv", rows.toArray(String[]::new));
            }
        }
        data.answer(data.state.doubted().iterator().next().id(), answer);
        assertThat(data.counting())
                .filteredOn(row -> !row.equals("9,9"))
                .containsExactly("1,1", "2,2", "3,30", "4,4", "5,5", "6,6", "7,7", "8,8");
    }

    @Test
    void findsAnEditOfRelease11ThatChangedEveryRowWithoutAKey() throws Exception {
        SmallDataset data = new SmallDataset(root, "shop,item,amount", "reading: ask");
        data.putBeforeUpgrade("a.csv", "north,tea,1", "north,jam,2");
        for (int day = 100; day < 220; day++) {
            data.putBeforeUpgrade("a.csv", "shop" + day + ",item" + day + "," + day);
        }
        String last = data.adopt("a.csv", List.of(List.of("north,tea,10", "north,jam,20"), List.of("x,y,9")));
        data.answer(last, Answer.ADD);
        assertThat(data.counting()).hasSize(123).startsWith("north,jam,20", "north,tea,10");
    }

    @Test
    void takesNoSnapshotOfRelease11ForAnEditOfAnotherDay() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "series: snapshots");
        String first = data.putBeforeUpgrade("a.csv", "1,1");
        data.clock = data.clock.plus(Duration.ofDays(1));
        data.putBeforeUpgrade("a.csv", "1,5");
        data.upgrade();
        data.commit(new Step.Restore(first));
        assertThat(data.counting()).containsExactly("1,1", "1,5");
    }

    @Test
    void comparesEachVersionOfRelease11WithOnlyAFewOthers() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.adopt(
                "a.csv",
                IntStream.rangeClosed(1, 40)
                        .mapToObj(day -> List.of("0,0", 2 * day + ",1", 2 * day + 1 + ",1"))
                        .toList());
        assertThat(data.calls).filteredOn("effect"::equals).hasSizeLessThan(40 * 39 / 2);
    }

    @Test
    void comparesAPlainEditOfRelease11Once() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.adopt("a.csv", List.of(List.of("1,1"), List.of("1,2"), List.of("1,3")));
        assertThat(data.calls).filteredOn("effect"::equals).hasSize(2);
    }

    @Test
    void takesNoCorrectionWithoutAKeyForAWindowThatMovedOn() throws Exception {
        SmallDataset data = new SmallDataset(root, "item,amount", "reading: ask");
        data.put("a.csv", "tea,1", "jam,2", "oil,3", "wrong,4");
        data.put("a.csv", "tea,1", "jam,2", "oil,3", "salt,5");
        data.answer(data.put("a.csv", "tea,1", "rice,6", "egg,7", "nut,8"), Answer.UPDATE);
        assertThat(data.counting()).containsExactly("egg,7", "jam,2", "nut,8", "oil,3", "rice,6", "salt,5", "tea,1");
    }

    private static List<List<String>> singleRows(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(id -> List.of(id + "," + id))
                .toList();
    }
}
