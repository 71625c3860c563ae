package io.landfall.rows.validation.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FixedScaleParserTest {
    @Test
    void takesExactlyTheShortNumbersOfItsScaleAndAgreesWithTheJdk() {
        Random random = new Random(3);
        String signs = "00112233445566778899,,,--+./: °ÿ";
        int taken = 0;
        for (int round = 0; round < 100_000; round++) {
            StringBuilder line = new StringBuilder();
            random.ints(8L + random.nextInt(11), 0, signs.length()).forEach(at -> line.append(signs.charAt(at)));
            String field = line.substring(8);
            int scale = round % (FixedScaleParser.MAX_SCALE + 1);
            double[] value = new double[1];
            long[] slice = {(8L << Integer.SIZE) | field.length()};

            int rows = new FixedScaleParser(',', scale)
                    .parse(line.toString().getBytes(StandardCharsets.ISO_8859_1), slice, 0, 1, value);

            String notation = "-?(?=.{1,8}$)\\d+" + (scale == 0 ? "" : ",\\d{" + scale + "}");
            assertThat(rows == 1 ? Double.toString(value[0]) : "")
                    .as(field)
                    .isEqualTo(
                            field.matches(notation)
                                    ? Double.toString(Double.parseDouble(field.replace(',', '.')))
                                    : "");
            taken += rows;
        }
        assertThat(taken).isGreaterThan(2_000);
    }
}
