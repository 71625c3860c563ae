package io.landfall.rows.stored;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIndexOutOfBoundsException;

import io.landfall.contract.internal.history.RowSet;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.parquet.bytes.BytesInput;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForInteger;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForLong;
import org.apache.parquet.column.values.plain.BooleanPlainValuesWriter;
import org.apache.parquet.column.values.rle.RunLengthBitPackingHybridEncoder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Our decoders read what parquet-java and DuckDB write. */
class PageValuesTest {
    private static final HeapByteBufferAllocator HEAP = new HeapByteBufferAllocator();
    private static final int PAGE = 1 << 20;

    private final Random random = new Random(11);

    @Test
    void readsAndSkipsRunsOfEachWidth() throws IOException {
        for (int width = 0; width < Integer.SIZE; width++) {
            int[] written = runs(width);
            RunLengthValues values = encoded(written, width);
            for (int at = 0; at < written.length; ) {
                assertThat(values.readInteger()).isEqualTo(written[at++]);
                int gap = gap(written.length - at);
                values.skip(gap);
                at += gap;
            }
        }
    }

    @Test
    void countsTheLevelsThatItSkips() throws IOException {
        int[] written = runs(1);
        RunLengthValues levels = encoded(written, 1);
        for (int at = 0; at < written.length; ) {
            int gap = gap(written.length - at);
            assertThat(levels.skipAndCount(gap))
                    .isEqualTo(Arrays.stream(written, at, at + gap).sum());
            at += gap;
        }
        assertThatIndexOutOfBoundsException().isThrownBy(() -> levels.skipAndCount(8));
    }

    @Test
    void readsPlainBooleansUpToTheEndOfThePage() throws IOException {
        try (ValuesWriter writer = new BooleanPlainValuesWriter()) {
            for (int n = 0; n < 200; n++) {
                writer.writeBoolean(n % 3 == 0);
            }
            RunLengthValues values = RunLengthValues.ofBooleans(bytes(writer.getBytes()));
            for (int n = 0; n < 200; n += 5) {
                assertThat(values.readBoolean()).isEqualTo(n % 3 == 0);
                values.skip(4);
            }
            assertThatIndexOutOfBoundsException().isThrownBy(values::readBoolean);
        }
    }

    @Test
    void readsDifferencesOfEachWidth() throws IOException {
        for (int shift = 0; shift < Long.SIZE; shift++) {
            long mask = -1L >>> shift;
            for (int count : new int[] {0, 1, 2, 33, 129, 130, 300}) {
                checkDifferences(random.longs(count).map(value -> value & mask).toArray());
            }
        }
        checkDifferences(new long[] {5, 2, -1, -4});
    }

    @Test
    void readsAPartThatSqlHasWritten(@TempDir Path root) throws IOException, SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    COPY (SELECT n AS _row, if(n % 5 = 0 OR n > 9000, NULL, 'w' || n % 13) AS word, n % 3 = 0 AS flag, 7 AS same,
                    NULL::VARCHAR AS absent FROM range(1, 10002) AS numbers(n)) TO
                    """ + "'" + root.resolve("part.parquet") + "'");
        }
        for (int step : new int[] {1, 37}) {
            long[] rows = LongStream.iterate(1, n -> n <= 10_001, n -> n + step).toArray();
            List<String> read = new ArrayList<>();
            try (PartReader part = new PartReader(Hdfs.connect(Hdfs.scratchRoot(root)), "part.parquet")) {
                part.each(RowSet.of(rows), block -> {
                    for (int row = 0; row < block.size(); row++) {
                        read.add(block.column("word").text(row) + "," + block.column("flag").numbers[row]
                                + block.column("same").text(row)
                                + block.column("absent").text(row));
                    }
                });
            }
            assertThat(read)
                    .isEqualTo(LongStream.of(rows)
                            .mapToObj(n -> (n % 5 == 0 || n > 9_000 ? "" : "w" + n % 13) + (n % 3 == 0 ? ",17" : ",07"))
                            .toList());
        }
    }

    private static void checkDifferences(long[] written) throws IOException {
        try (ValuesWriter wide = new DeltaBinaryPackingValuesWriterForLong(64, PAGE, HEAP);
                ValuesWriter narrow = new DeltaBinaryPackingValuesWriterForInteger(256, 2, 64, PAGE, HEAP)) {
            for (long value : written) {
                wide.writeLong(value);
                narrow.writeInteger((int) value);
            }
            DeltaValues longs = new DeltaValues(bytes(wide.getBytes()), written.length);
            DeltaValues integers = new DeltaValues(bytes(narrow.getBytes()), written.length);
            for (long value : written) {
                assertThat(longs.readLong()).isEqualTo(value);
                assertThat(integers.readInteger()).isEqualTo((int) value);
            }
        }
    }

    private int gap(int max) {
        return Math.min(max, random.nextInt(random.nextBoolean() ? 3 : 200));
    }

    private int[] runs(int width) {
        int[] values = new int[20_000];
        for (int at = 0; at < values.length; ) {
            int end = Math.min(values.length, at + (random.nextInt(100) == 0 ? random.nextInt(300) : 1));
            Arrays.fill(values, at, end, (int) random.nextLong(1L << width));
            at = end;
        }
        return values;
    }

    private static RunLengthValues encoded(int[] values, int width) throws IOException {
        try (RunLengthBitPackingHybridEncoder encoder = new RunLengthBitPackingHybridEncoder(width, 64, PAGE, HEAP)) {
            for (int value : values) {
                encoder.writeInt(value);
            }
            return new RunLengthValues(bytes(encoder.toBytes()), width);
        }
    }

    private static PackedBytes bytes(BytesInput page) throws IOException {
        return new PackedBytes(page.toInputStream(), (int) page.size());
    }
}
