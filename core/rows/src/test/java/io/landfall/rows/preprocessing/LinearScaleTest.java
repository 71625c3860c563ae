package io.landfall.rows.preprocessing;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LinearScaleTest {
    private static final long SEED = 20261217;
    private static final List<String> FACTORS =
            List.of("0.001", "0.01", "1000", "1e3", "0.3048", "1.8", "-0.5", "4.1868", "1e-30", "123456789.123456789");
    private static final List<String> OFFSETS = List.of("0", "0", "32", "-273.15", "1e-7", "5e20");

    /** The exact result comes from the text, which the code under test never sees. */
    @Test
    void givesTheDoubleNearestToTheExactResultOfWhatStoodInTheFile() {
        Random random = new Random(SEED);
        for (int round = 0; round < 5_000; round++) {
            BigDecimal factor = new BigDecimal(FACTORS.get(random.nextInt(FACTORS.size())));
            BigDecimal offset = new BigDecimal(OFFSETS.get(random.nextInt(OFFSETS.size())));
            LinearScale scale = new LinearScale(factor, offset);
            for (int value = 0; value < 20; value++) {
                String text = decimal(random);
                assertThat(scale.of(Double.parseDouble(text)))
                        .as("%s × %s + %s, seed %s", text, factor, offset, SEED)
                        .isEqualTo(new BigDecimal(text)
                                .multiply(factor)
                                .add(offset)
                                .doubleValue());
            }
        }
    }

    /** Decimals of at most 15 digits, which are unique as doubles. Most are short, as in real files. */
    private static String decimal(Random random) {
        int digits = 1 + random.nextInt(random.nextInt(4) == 0 ? 15 : 6);
        long mantissa = random.nextLong((long) Math.pow(10, digits));
        int exponent = random.nextInt(10) == 0 ? random.nextInt(400) - 200 : -random.nextInt(8);
        return (random.nextBoolean() ? "-" : "") + mantissa + "e" + exponent;
    }

    @Test
    void keepsZerosAndTakesTheLargestValues() {
        LinearScale thousandth = new LinearScale(new BigDecimal("0.001"), BigDecimal.ZERO);
        assertThat(thousandth.of(0.0)).isZero();
        assertThat(thousandth.of(Double.MAX_VALUE)).isEqualTo(Double.parseDouble("1.7976931348623157e305"));
        assertThat(thousandth.of(Double.MIN_VALUE)).isZero();
        LinearScale thousandfold = new LinearScale(new BigDecimal("1000"), BigDecimal.ONE);
        double beyond = thousandfold.of(Double.MAX_VALUE);
        assertThat(beyond).isInfinite();
        assertThat(thousandfold.of(beyond)).isInfinite();
    }
}
