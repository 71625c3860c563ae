package io.landfall.format.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class SignFinderTest {
    private static final long SEED = 20261226;

    @Test
    void findsTheSameAsAComparisonOfEachByte() {
        Random random = new Random(SEED);
        for (int round = 0; round < 100; round++) {
            byte one = (byte) random.nextInt(128);
            byte other = (byte) random.nextInt(128);
            SignFinder finder = new SignFinder(one, other, (byte) '\n');
            for (int longest : new int[] {50_000, 200, 50_000}) {
                byte[] text = new byte[1 + random.nextInt(longest)];
                random.nextBytes(text);
                int end = 1 + random.nextInt(text.length);
                finder.begin(text, end);
                for (int from = random.nextInt(end); from < end; from += random.nextInt(100)) {
                    assertThat(finder.signs(from))
                            .as("round %s, seed %s, offset %s of %s", round, SEED, from, end)
                            .isEqualTo(compared(text, from, end, one, other));
                }
            }
        }
    }

    private static long compared(byte[] text, int from, int end, byte one, byte other) {
        long signs = 0;
        for (int i = from; i < Math.min(end, from + 64); i++) {
            if (text[i] == '\n' || text[i] == one || text[i] == other) {
                signs |= 1L << (i - from);
            }
        }
        return signs;
    }
}
