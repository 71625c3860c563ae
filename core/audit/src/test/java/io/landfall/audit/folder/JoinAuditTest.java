package io.landfall.audit.folder;

import static io.landfall.audit.folder.JoinAudit.Verdict.CONTRADICTED;
import static io.landfall.audit.folder.JoinAudit.Verdict.SUPPORTED;
import static io.landfall.audit.folder.JoinAudit.Verdict.UNPROVEN;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JoinAuditTest {
    private static final int ROWS = 40;

    private static List<String> column(IntFunction<Object> cell) {
        return IntStream.range(0, ROWS).mapToObj(cell).map(String::valueOf).toList();
    }

    /** Four measures of one size for each shop. All change by up to a tenth, and the later table has other orders of rows and columns. */
    @Test
    void namesEachWrongJoinOfMeasuresThatLookAlike() {
        Set<Integer> renamed = Set.of(1, 2, 3, 4);
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            List<List<String>> before = new ArrayList<>(List.of(column(row -> "Shop " + row)));
            renamed.forEach(any -> before.add(column(row -> 1_000 + random.nextInt(9_000))));
            List<Integer> sources = new ArrayList<>(List.of(1, 2, 3, 4));
            Collections.shuffle(sources, random);
            List<List<String>> after = new ArrayList<>(List.of(column(row -> "SHOP " + (ROWS - 1 - row))));
            for (int source : sources) {
                after.add(column(row ->
                        Integer.parseInt(before.get(source).get(ROWS - 1 - row)) * (90 + random.nextInt(21)) / 100));
            }

            JoinAudit audit = new JoinAudit(before, after, renamed, renamed);

            for (int earlier : renamed) {
                for (int later : renamed) {
                    assertThat(audit.judge(earlier, later))
                            .as("seed %d, %d to %d", seed, earlier, later)
                            .isEqualTo(sources.get(later - 1) == earlier ? SUPPORTED : CONTRADICTED);
                }
            }
        }
    }

    @Test
    void namesSwappedTextsByTheValuesThatRecur() {
        List<String> towns = column(row -> "Town " + row % 5);
        List<String> goods = column(row -> "Item " + row % 7);

        JoinAudit audit = new JoinAudit(List.of(towns, goods), List.of(goods, towns), Set.of(0, 1), Set.of(0, 1));

        assertThat(audit.judge(0, 0)).isEqualTo(CONTRADICTED);
        assertThat(audit.judge(0, 1)).isEqualTo(SUPPORTED);
    }

    @Test
    void contradictsAnotherKindOrSize() {
        JoinAudit audit = new JoinAudit(
                List.of(column(row -> 400 + row)),
                List.of(column(row -> 40_000 + row), column(row -> "2026-01-15")),
                Set.of(0),
                Set.of(0, 1));

        assertThat(audit.judge(0, 0)).isEqualTo(CONTRADICTED);
        assertThat(audit.judge(0, 1)).isEqualTo(CONTRADICTED);
    }

    @Test
    void aLikeSizeIsEnoughOnlyWithoutARivalOrInTheSamePlace() {
        List<List<String>> before = List.of(column(row -> 400 + row), column(row -> 500 + row));
        List<List<String>> after = List.of(column(row -> 600 + row), column(row -> 700 + row));

        assertThat(new JoinAudit(before, after, Set.of(0), Set.of(1)).judge(0, 1))
                .isEqualTo(SUPPORTED);
        assertThat(new JoinAudit(before, after, Set.of(0), Set.of(0, 1)).judge(0, 0))
                .isEqualTo(UNPROVEN);
        JoinAudit both = new JoinAudit(before, after, Set.of(0, 1), Set.of(0, 1));
        assertThat(both.judge(0, 0)).isEqualTo(SUPPORTED);
        assertThat(both.judge(0, 1)).isEqualTo(UNPROVEN);
    }

    @Test
    void aLikeSizeProvesNothingAmongManyNewColumns() {
        List<List<String>> after = new ArrayList<>(Collections.nCopies(30, column(row -> "none")));
        after.add(column(row -> 600 + row));
        Set<Integer> begun = IntStream.range(0, after.size()).boxed().collect(Collectors.toSet());

        assertThat(new JoinAudit(List.of(column(row -> 400 + row)), after, Set.of(0), begun).judge(0, 30))
                .isEqualTo(UNPROVEN);
    }

    @Test
    void aTableWithoutRowsProvesNothing() {
        assertThat(new JoinAudit(List.of(column(row -> 400 + row)), List.of(List.of()), Set.of(0), Set.of(0))
                        .judge(0, 0))
                .isEqualTo(UNPROVEN);
    }
}
