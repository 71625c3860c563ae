package io.landfall.rows.storage.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.parquet.bytes.ByteBufferInputStream;
import org.apache.parquet.bytes.HeapByteBufferAllocator;
import org.apache.parquet.column.values.ValuesWriter;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesReader;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForInteger;
import org.apache.parquet.column.values.delta.DeltaBinaryPackingValuesWriterForLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pages are read by parquet-java, and are as long as those that it writes. */
class DeltaEncoderTest {
    private static final long SEED = 20261226;
    private static final int[] COUNTS = {1, 2, 32, 33, 34, 128, 129, 130, 257, 1_000};

    @ParameterizedTest
    @ValueSource(ints = {Integer.SIZE, Long.SIZE})
    void encodesDifferencesOfEveryWidth(int bits) throws IOException {
        Random random = new Random(SEED);
        for (int width = 0; width <= bits; width++) {
            for (int count : COUNTS) {
                long[] numbers = new long[count];
                long number = random.nextLong();
                for (int n = 0; n < count; n++) {
                    number += width == 0 ? -7 : random.nextLong() >> (Long.SIZE - width);
                    numbers[n] = bits == Integer.SIZE ? (int) number : number;
                }
                assertEncodes(numbers, bits, count + " differences of " + width + " bits, seed " + SEED);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {Integer.SIZE, Long.SIZE})
    void encodesJumpsBetweenTheExtremes(int bits) throws IOException {
        long most = Long.MAX_VALUE >> (Long.SIZE - bits);
        assertEncodes(new long[] {-most - 1, most, 0, -most - 1, 0, most, -1, most}, bits, "extremes");
    }

    private static void assertEncodes(long[] numbers, int bits, String what) throws IOException {
        LittleEndianBuffer page = new LittleEndianBuffer();
        DeltaEncoder.encode(numbers, numbers.length, bits, page);

        ByteBufferInputStream in = page.content().toInputStream();
        DeltaBinaryPackingValuesReader reader = new DeltaBinaryPackingValuesReader();
        reader.initFromPage(numbers.length, in);
        long[] read = LongStream.generate(() -> bits == Integer.SIZE ? reader.readInteger() : reader.readLong())
                .limit(numbers.length)
                .toArray();
        assertThat(read).as(what).isEqualTo(numbers);
        assertThat(page.size()).as(what).isEqualTo(sizeByParquet(numbers, bits));
    }

    private static long sizeByParquet(long[] numbers, int bits) {
        HeapByteBufferAllocator heap = new HeapByteBufferAllocator();
        try (ValuesWriter writer = bits == Integer.SIZE
                ? new DeltaBinaryPackingValuesWriterForInteger(64, 1 << 16, heap)
                : new DeltaBinaryPackingValuesWriterForLong(64, 1 << 16, heap)) {
            for (long number : numbers) {
                if (bits == Integer.SIZE) {
                    writer.writeInteger((int) number);
                } else {
                    writer.writeLong(number);
                }
            }
            return writer.getBytes().size();
        }
    }
}
