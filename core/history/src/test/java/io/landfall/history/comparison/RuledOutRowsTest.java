package io.landfall.history.comparison;

import static io.landfall.history.comparison.StoredDataset.DATE;
import static io.landfall.history.comparison.StoredDataset.DECIMAL;
import static io.landfall.history.comparison.StoredDataset.TEXT;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.decision.VersionRows.Selection;
import io.landfall.history.decision.VersionRows.Shared;
import io.landfall.rows.series.By;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.RowShape;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are ruled out by their times or by the bounds of their texts have no pairs, and all others keep theirs. */
class RuledOutRowsTest {
    private static final DatasetContract CONTRACT =
            StoredDataset.contract(TEXT, DATE, DECIMAL, "series: additions", "overview: {time: day, sums: [amount]}");
    private static final List<String> COLUMNS = List.of("id", "day", "currency", "amount");

    private StoredDataset data;

    @BeforeEach
    void begin(@TempDir Path root) throws IOException {
        data = new StoredDataset(root);
    }

    /** A day has 100 orders. */
    private static String order(int number) {
        return String.format(
                Locale.ROOT,
                "A%06d,%s,EUR,%d.50",
                number,
                LocalDate.of(2026, 1, 1).plusDays(number / 100),
                number % 89);
    }

    private static Stream<String> orders(int from, int to) {
        return IntStream.range(from, to).mapToObj(RuledOutRowsTest::order);
    }

    private static Stream<String> withMiddle(int from, int to, String middle) {
        return Stream.of(orders(from, from + 4_500), Stream.of(middle), orders(from + 4_500, to))
                .flatMap(rows -> rows);
    }

    private Version add(Stream<String> rows) throws IOException {
        return data.add(CONTRACT, List.of(rows)).get(0);
    }

    private StoredBlocks blocks(long memory) {
        return new StoredBlocks(data.tables.hdfs(), new RowShape(new RelationRules(CONTRACT)), memory);
    }

    private static RowSet rows(long first, long last) {
        return RowSet.of(LongStream.rangeClosed(first, last).toArray());
    }

    @Test
    void shopsThatTakeTurnsWithTheirNumbersShareOnlyTheOrderThatBothHave() throws IOException {
        Version even = add(IntStream.range(0, 11_000).mapToObj(row -> order(2 * row)));
        Version odd = add(IntStream.range(0, 11_000).mapToObj(row -> order(2 * row + 1)));
        Version withOne = add(IntStream.range(0, 11_000).mapToObj(row -> order(row == 7_000 ? 14_000 : 2 * row + 1)));
        StoredVersionRows stored = data.warm(CONTRACT);

        assertThat(stored.compare(odd, even, By.VALUES).mine().isEmpty()).isTrue();
        assertThat(stored.compare(withOne, even, By.VALUES).mine()).isEqualTo(rows(7_001, 7_001));
    }

    @Test
    void exportsThatOverlapShareTheRowsOfTheirCommonDays() throws IOException {
        Version earlier = add(orders(0, 12_050));
        Version later = add(orders(9_020, 21_000));
        StoredVersionRows stored = data.warm(CONTRACT);

        Shared shared = stored.compare(later, earlier, By.VALUES);
        Effect effect = stored.effect(List.of(new Selection(earlier, shared.theirs())), StoredDataset.all(later));

        assertThat(shared.mine()).isEqualTo(rows(1, 3_030));
        assertThat(shared.theirs()).isEqualTo(rows(9_021, 12_050));
        assertThat(effect.slices().stream().mapToLong(Effect.Slice::added).sum())
                .isEqualTo(21_000 - 12_050);
        assertThat(effect.slices()).allMatch(slice -> slice.removed() == 0 && slice.changed() == 0);
    }

    @Test
    void anEffectIsTheSameWithAndWithoutAnEarlierComparison() throws IOException {
        Version earlier = add(withMiddle(0, 12_050, order(11_000)));
        Version later = add(withMiddle(6_000, 21_000, order(8_000))
                .filter(row -> !row.equals(order(7_000)))
                .map(row -> row.equals(order(9_000)) ? row.replace(".50", ".75") : row));
        StoredVersionRows compared = data.warm(CONTRACT);
        compared.compare(later, earlier, By.VALUES);

        // The second selection lacks some of the rows that have pairs.
        for (long first : new long[] {4_501, 7_502}) {
            List<Selection> ending = List.of(new Selection(earlier, rows(first, 12_051)));
            Effect effect = compared.effect(ending, StoredDataset.all(later));

            assertThat(effect).isEqualTo(data.cold(CONTRACT).effect(ending, StoredDataset.all(later)));
            assertThat(effect.added() - effect.removed()).isEqualTo(15_000 - (12_052 - first));
            assertThat(effect.changed()).isPositive();
        }
    }

    @Test
    void eachSpanFindsItsRowsAmongStrayDates() throws IOException {
        Version file = add(withMiddle(0, 9_000, order(150)));
        StoredVersionRows stored = data.warm(CONTRACT);

        assertThat(stored.within(file, january(2, 2))).isEqualTo(rows(101, 200).plus(RowSet.of(4_501)));
        assertThat(stored.within(file, january(3, 31))).isEqualTo(rows(201, 3_100));
        assertThat(stored.within(file, january(1, 2))).isEqualTo(rows(1, 200).plus(RowSet.of(4_501)));
    }

    private static Span january(int first, int last) {
        return new Span(
                LocalDate.of(2026, 1, first).atStartOfDay(),
                LocalDate.of(2026, 1, last).atStartOfDay());
    }

    @Test
    void oneRepeatedRowInTheMiddleIsFound() throws IOException {
        Version earlier = add(orders(0, 9_000));
        Version next = add(orders(9_000, 18_000));
        Version repeating = add(withMiddle(18_000, 27_000, order(77)));

        Shared shared = data.warm(CONTRACT).compare(repeating, earlier, By.VALUES);

        assertThat(blocks(1 << 20).differIn(COLUMNS, next.stored(), earlier.stored()))
                .isTrue();
        assertThat(shared.mine()).isEqualTo(RowSet.of(4_501));
        assertThat(shared.theirs()).isEqualTo(RowSet.of(78));
    }

    @Test
    void rowsWithoutANumberAndADateAreOutsideOfAllBounds() throws IOException {
        Version earlier = add(withMiddle(0, 9_000, ",,EUR,3.00"));
        Version later = add(withMiddle(18_000, 27_000, ",,EUR,3.00"));

        assertThat(data.warm(CONTRACT).compare(later, earlier, By.VALUES).mine())
                .isEqualTo(RowSet.of(4_501));
    }

    @Test
    void aFileHasItsRowsIfItsPartIsTooLargeToKeep() throws IOException {
        List<Version> files =
                data.add(CONTRACT, List.of(orders(0, 6_000), orders(6_000, 12_000), orders(12_000, 18_000)));
        StoredBlocks blocks = blocks(100_000);

        for (int file : new int[] {1, 0, 1, 2}) {
            List<String> read = new ArrayList<>();
            blocks.each(
                    files.get(file).stored(),
                    block -> IntStream.range(0, block.size())
                            .forEach(row -> read.add(String.join(
                                    ",",
                                    COLUMNS.stream()
                                            .map(name -> block.column(name).text(row))
                                            .toList()))));

            assertThat(read).isEqualTo(orders(file * 6_000, (file + 1) * 6_000).toList());
        }
    }
}
