package io.landfall.engine.likeness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RowDifferenceTest {
    private static List<List<String>> rows(String... lines) {
        return Stream.of(lines).map(line -> List.of(line.split(",", -1))).toList();
    }

    @Test
    void pairsRowsByTheirKeyInAnyOrder() {
        RowDifference found =
                RowDifference.of(rows("1,a,5", "2,b,6", "3,c,7"), rows("4,c,7", "2,x,9", "1,a,5"), List.of(0));

        assertThat(found)
                .isEqualTo(new RowDifference(
                        1,
                        List.of(new RowDifference.Change(List.of("2", "b", "6"), List.of("2", "x", "9"))),
                        rows("4,c,7"),
                        rows("3,c,7")));
        assertThat(found.sharesMost(true)).isTrue();
        assertThat(found.sharesMost(false)).isFalse();
    }

    @Test
    void withoutAKeyAChangedRowKeepsMostOfItsValues() {
        RowDifference found = RowDifference.of(rows("2,b,6", "3,c,7"), rows("3,c,8", "2,x,9"), List.of());

        assertThat(found)
                .isEqualTo(new RowDifference(
                        0,
                        List.of(new RowDifference.Change(List.of("3", "c", "7"), List.of("3", "c", "8"))),
                        rows("2,x,9"),
                        rows("2,b,6")));
    }

    @Test
    void countsARowAsOftenAsItIsThere() {
        assertThat(RowDifference.of(rows("a", "a", "a"), rows("a"), List.of()))
                .isEqualTo(new RowDifference(1, List.of(), List.of(), rows("a", "a")));
    }
}
