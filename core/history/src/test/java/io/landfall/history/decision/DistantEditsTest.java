package io.landfall.history.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** The edit keeps the last rows of the original, and changes the last columns of each. Its further rows are new. */
    @ParameterizedTest
    @CsvSource({
        "'a,b,c,price,amount', 9, 9, 5, 2",
        "'a,b,c,d,e', 400, 400, 201, 2",
        "'a,b,c,price,amount', 9000, 9000, 4501, 1",
        "'a,b,c,price,amount', 9000, 3, 2, 2",
        "'a,b,c,price,amount', 3, 9000, 2, 2",
        "'a,amount', 300, 300, 151, 0",
        "'day,a,price,amount', 300, 300, 151, 2",
    })
    void findsADistantEditOfRelease11ThatKeptJustOverHalf(String header, int before, int after, int kept, int changed)
            throws Exception {
        SmallDataset data = new SmallDataset(root, header, "reading: ask");
        String original = data.putBeforeUpgrade("a.csv", numbered(header, 0, before, 0));
        for (int other = 1; other <= 5; other++) {
            data.putBeforeUpgrade("a.csv", numbered(header, 20_000 * other + 200 - other, 2 * other + 1, 0));
        }
        String edit = data.putBeforeUpgrade("a.csv", numbered(header, before - kept, after, changed));
        data.upgrade();
        assertThat(data.state.version(edit).orElseThrow().decision().line()).isEqualTo(original);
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

    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void comparesUnrelatedVersionsOfRelease11WithoutAKeyOnlyWithTheirNeighbours(int rows) throws Exception {
        SmallDataset data = new SmallDataset(root, "shop,item,amount", "reading: ask");
        for (int day = 0; day < 40; day++) {
            data.putBeforeUpgrade("a.csv", numbered("shop,item,amount", day * rows, rows, 0));
        }
        data.upgrade();
        assertThat(data.calls).filteredOn("effect"::equals).hasSizeLessThan(40 * 5);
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

    /** Each cell has the number of its row, or a million more in so many last columns. Days repeat after 1,000 rows. */
    private static String[] numbered(String header, int first, int count, int changed) {
        String[] names = header.split(",", -1);
        return IntStream.range(first, first + count)
                .mapToObj(row -> IntStream.range(0, names.length)
                        .mapToObj(column -> names[column].equals("day")
                                ? LocalDate.of(2020, 1, 1).plusDays(row % 1_000).toString()
                                : String.valueOf(column < names.length - changed ? row : row + 1_000_000))
                        .collect(Collectors.joining(",")))
                .toArray(String[]::new);
    }

    private static List<List<String>> singleRows(int first, int last) {
        return IntStream.rangeClosed(first, last)
                .mapToObj(id -> List.of(id + "," + id))
                .toList();
    }
}
