package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlainTextsTest {
    private static final int NUMBERS = 25;

    @ParameterizedTest
    @ValueSource(strings = {"Store %s, %s, %s Northern Mall", "Склад %s, ряд %s, место %s", "%s%s%s", "%s-%s-%s"})
    void takesNoTextForASimilarOne(String pattern) {
        PlainTexts plain = new PlainTexts();
        for (int n = 0; n < NUMBERS * NUMBERS * NUMBERS; n++) {
            String text = pattern.formatted(10 + n / NUMBERS / NUMBERS, 10 + n / NUMBERS % NUMBERS, 10 + n % NUMBERS);
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);

            assertThat(plain.contains(bytes, 0, bytes.length)).as(text).isFalse();
            plain.add(bytes, 0, bytes.length);
            assertThat(plain.contains(bytes, 0, bytes.length)).as(text).isTrue();
        }
    }
}
