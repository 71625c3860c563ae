package io.landfall.rows.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.rows.batch.ColumnVector;
import org.junit.jupiter.api.Test;

class TextDecoderTest {
    @Test
    void acceptsThePairsOfBytesThatTheJdkDecodes() {
        TextDecoder decoder = new TextDecoder(UTF_8);
        ColumnVector.Texts vector = new ColumnVector.Texts();
        for (int pair = 0; pair < 1 << 16; pair++) {
            byte[] bytes = {'a', (byte) (pair >> 8), (byte) pair, (byte) 0x80};
            vector.begin(1, bytes);

            assertThat(decoder.decode(bytes, 1, 2, vector, 0))
                    .as("%x", pair)
                    .isEqualTo(new String(bytes, 1, 2, UTF_8).indexOf(0xFFFD) < 0);
        }
    }
}
