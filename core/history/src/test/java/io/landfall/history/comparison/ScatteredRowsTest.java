package io.landfall.history.comparison;

import static io.landfall.history.comparison.StoredDataset.DATE;
import static io.landfall.history.comparison.StoredDataset.DOUBLE;
import static io.landfall.history.comparison.StoredDataset.INTEGER;
import static io.landfall.history.comparison.StoredDataset.KEY;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.rows.series.RelationRules;
import io.landfall.rows.stored.RowShape;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScatteredRowsTest {
    private static final DatasetContract CONTRACT = StoredDataset.contract(INTEGER + KEY, DATE, DOUBLE);
    private static final int ROWS = 150_000;

    private static String line(long row) {
        return 3 * row + "," + (row % 5 == 0 ? "" : "2026-03-1" + row % 7) + "," + (row % 11 == 0 ? "" : "c" + row)
                + "," + (row % 3 == 0 ? "" : row + ".25");
    }

    @Test
    void readsAFewRowsOfALargePartOnceForEachChange(@TempDir Path root) throws IOException {
        StoredDataset data = new StoredDataset(root);
        Version file = data.add(
                        CONTRACT, List.of(LongStream.rangeClosed(1, ROWS).mapToObj(ScatteredRowsTest::line)))
                .get(0);
        StoredBlocks blocks = new StoredBlocks(data.tables.hdfs(), new RowShape(new RelationRules(CONTRACT)), 32 << 20);
        long[] scattered = LongStream.rangeClosed(1, ROWS)
                .filter(row -> row % 197 < 3 || row % 4_096 < 2)
                .toArray();

        assertThat(read(blocks, file, 1, ROWS)).containsExactly(line(1), line(ROWS));
        assertThat(read(blocks, file, scattered))
                .isEqualTo(LongStream.of(scattered)
                        .mapToObj(ScatteredRowsTest::line)
                        .toList());
        data.deleteParts();
        assertThat(read(blocks, file, 198, 4_097)).containsExactly(line(198), line(4_097));
        blocks.retry();
        assertThat(read(blocks, file, 198)).isEmpty();
        assertThat(blocks.damage(file.stored())).isPresent();
    }

    @Test
    void findsNumbersInAnyOrder() {
        assertThat(RowSet.of(3, 4, 9).indexesIn(new long[] {9, 10, 2, 3, 4, 5, 0, 4, 8}))
                .containsExactly(0, 3, 4, 7);
    }

    private static List<String> read(StoredBlocks blocks, Version file, long... rows) throws IOException {
        List<String> lines = new ArrayList<>();
        blocks.each(
                file.stored(),
                RowSet.of(rows),
                block -> IntStream.range(0, block.size())
                        .mapToObj(row -> Stream.of("id", "day", "currency", "amount")
                                .map(name -> block.column(name).text(row))
                                .collect(Collectors.joining(",")))
                        .forEach(lines::add));
        return lines;
    }
}
