package io.landfall.format.text;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

class Utf8BlockTest {
    private static final long SEED = 20270105;
    private static final String LINE = "жук,№ 5,plain,თბილისი,é\n";
    private static final byte[] BORDERS = HexFormat.of().parseHex("2c7f808f909fa0bec0c1c2dfe0e1ecedeeeff0f1f4f5f8ff");

    @Test
    void checksCommonCharactersToTheEnd() {
        for (int lines : new int[] {1, 100, 1_000}) {
            byte[] block = LINE.repeat(lines).getBytes(UTF_8);

            assertThat(Utf8Block.checkedUntil(block, block.length)).isEqualTo(block.length - 1);
        }
    }

    @Test
    void checksNothingOfAnEmptyBlockOrOfOneByte() {
        assertThat(Utf8Block.checkedUntil(new byte[0], 0)).isZero();
        assertThat(Utf8Block.checkedUntil(new byte[] {(byte) 0xD0}, 1)).isZero();
    }

    @Test
    void passesNoFieldThatTheJdkCannotDecode() {
        Random random = new Random(SEED);
        byte[] text = LINE.repeat(120).getBytes(UTF_8);
        int passed = 0;
        for (int round = 0; round < 20_000; round++) {
            byte[] block = text.clone();
            int place = new int[] {0, 2_000, 4_090, block.length - 12}[round % 4] + random.nextInt(9);
            for (int i = random.nextInt(4); i >= 0; i--) {
                block[place + i] = BORDERS[random.nextInt(BORDERS.length)];
            }

            int end = Utf8Block.checkedUntil(block, block.length);

            while (end > 0 && block[end] < 0) {
                end--;
            }
            passed += end > place ? 1 : 0;
            assertThat(new String(block, 0, end, UTF_8)).as("round %d", round).doesNotContain("\uFFFD");
        }
        assertThat(passed).isGreaterThan(100);
    }
}
