package io.landfall.format.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Utf8BytesTest {
    private static final long SEED = 20270105;
    private static final byte[] BORDERS = HexFormat.of().parseHex("007f808f909fa0bec0c1c2dfe0e1ecedeeeff0f1f4f5f8ff");

    @Test
    void acceptsWhatTheJdkDecodes() {
        Random random = new Random(SEED);
        int accepted = 0;
        for (int round = 0; round < 100_000; round++) {
            byte[] bytes =
                    "aж№ё😀plain text€ก".repeat(2).substring(random.nextInt(30)).getBytes(UTF_8);
            int at = random.nextInt(bytes.length);
            for (int i = Math.min(bytes.length, at + random.nextInt(5)) - 1; i >= at; i--) {
                bytes[i] = BORDERS[random.nextInt(BORDERS.length)];
            }
            int from = random.nextInt(at + 1);
            int to = at + random.nextInt(bytes.length - at + 1);
            boolean expected = new String(bytes, from, to - from, UTF_8).indexOf(0xFFFD) < 0;
            accepted += expected ? 1 : 0;

            assertThat(Utf8Bytes.areValid(bytes, from, to))
                    .as(() -> HexFormat.of().formatHex(bytes, from, to))
                    .isEqualTo(expected);
        }
        assertThat(accepted).isBetween(10_000, 90_000);
    }
}
