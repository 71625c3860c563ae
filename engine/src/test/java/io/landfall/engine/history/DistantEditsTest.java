package io.landfall.engine.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Doubt.Answer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One name is overwritten many times, and no time column tells which of its versions are edits of each other. */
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
        List<List<String>> contents = new ArrayList<>(List.of(List.of("1,1", "2,2", "3,3")));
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
    void comparesEachVersionOfRelease11WithOnlyAFewOthers() throws Exception {
        SmallDataset data = new SmallDataset(root, "id,amount", "reading: ask");
        data.adopt("a.csv", singleRows(1, 30));
        assertThat(data.calls).filteredOn("effect"::equals).hasSizeLessThan(30 * 8);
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
