package io.landfall.rows.key;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SpilledKeysTest {
    @Test
    void findsFirstPositionsAfterTheTableHasLeftTheHeap() throws IOException {
        Random random = new Random(3);
        long[] hashes = random.longs(20_000).toArray();
        Map<List<Long>, Long> expected = new HashMap<>();
        try (KeyPositions table = new KeyPositions(16 << 10)) {
            for (long position = KeySink.POSITION - 60_000; position <= KeySink.POSITION; position++) {
                long hash = hashes[random.nextInt(hashes.length)];
                long more = random.nextBoolean() ? 0 : Long.MIN_VALUE;

                assertThat(table.put(hash, more | position)).isEqualTo(expected.getOrDefault(List.of(hash, more), 0L));
                expected.putIfAbsent(List.of(hash, more), position);
            }
            assertThat(table.isSpilled()).isTrue();
        }
    }

    @Test
    void keepsTheOrderOfABucketThatIsPartlyOnDisk() throws IOException {
        try (KeyBuckets buckets = new KeyBuckets(3)) {
            for (int n = 0; n < 30_000; n++) {
                buckets.add(n % 3, n, -n);
            }
            List<Long> read = new ArrayList<>();

            buckets.each(1, (hash, rest) -> read.add(hash - rest));

            assertThat(buckets.size(1)).isEqualTo(10_000);
            assertThat(read)
                    .isEqualTo(LongStream.range(0, 10_000)
                            .map(n -> 6 * n + 2)
                            .boxed()
                            .toList());
        }
    }

    @Test
    void findsAppendedKeysOnceAnotherIsPut() throws IOException {
        try (KeyPositions table = new KeyPositions(16 << 10)) {
            table.expect(400);
            int count = 0;
            while (table.canAppend(1)) {
                count++;
                table.append(new long[] {Long.reverse(count), count});
            }

            assertThat(count).as("half of the memory").isEqualTo(512);
            for (int n = 1; n <= count; n++) {
                assertThat(table.put(Long.reverse(n), 1_000)).isEqualTo(n);
            }
            assertThat(table.put(7, 1_000)).isZero();
        }
    }
}
