package io.landfall.format.sheet;

import static io.landfall.format.OfficeFiles.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.format.record.CellType;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NumberCellTest {
    private final Random random = new Random(48);
    private final NumberCell cell = new NumberCell();

    private String read(String stored, CellType shown, boolean from1904) {
        cell.read(utf8(">" + stored + "<"), 1, stored.length(), NumberStyle.of(shown), from1904);
        return new String(cell.text, cell.start, cell.length, StandardCharsets.UTF_8);
    }

    @Test
    void aTimeIsThatOfTheShownDigitsAlsoHalfwayBetweenMilliseconds() {
        Random random = new Random(3);
        NumberCell time = new NumberCell();
        for (int i = 0; i < 5_000; i++) {
            double millis = random.nextInt(80_000_000) + 1.5 + random.nextGaussian() / (i % 2 == 0 ? 1 : 300);
            double days = 46_023 + millis / 86_400_000;
            double shown = new BigDecimal(days).round(new MathContext(15)).doubleValue();
            byte[] stored = String.valueOf(days).getBytes(StandardCharsets.UTF_8);

            time.read(stored, 0, stored.length, NumberStyle.builtIn(22), false);

            assertThat(LocalDateTime.parse(new String(time.text, time.start, time.length, StandardCharsets.UTF_8)))
                    .isEqualTo(LocalDateTime.of(1899, 12, 30, 0, 0)
                            .plus(Duration.ofMillis(Math.round(shown * 86_400_000))));
        }
    }

    @Test
    void roundsTheBinaryNumberToFifteenDigits() {
        List<String> ends = List.of("", "0", "5", "49", "50", "51", "499", "501", "999", "5000");
        for (int i = 0; i < 100_000; i++) {
            long digits = i % 50 == 0
                    ? 999_999_999_999_999L
                    : random.nextLong() % (long) Math.pow(10, Math.min(15, random.nextInt(40)));
            String end =
                    random.nextBoolean() ? ends.get(random.nextInt(ends.size())) : String.valueOf(random.nextInt(200));
            BigDecimal stored = new BigDecimal(digits + end).movePointLeft(end.length() + random.nextInt(18));
            assertThat(read(stored.toString(), CellType.NUMBER, false))
                    .as("%s", stored)
                    .isEqualTo(new BigDecimal(stored.doubleValue())
                            .round(new MathContext(15))
                            .stripTrailingZeros()
                            .toPlainString());
        }
    }

    @Test
    void countsDaysAndMillisecondsInBothCalendars() {
        for (int i = 0; i < 20_000; i++) {
            boolean from1904 = random.nextBoolean();
            int days = random.nextInt(61, 99_000);
            int millis = random.nextInt(1, 86_400) * 1_000 + random.nextInt(2) * random.nextInt(1_000);
            LocalDate day = (from1904 ? LocalDate.of(1904, 1, 1) : LocalDate.of(1899, 12, 30)).plusDays(days);
            LocalTime time = LocalTime.ofNanoOfDay(millis * 1_000_000L);
            assertThat(read(String.valueOf(days), CellType.DATE, from1904)).isEqualTo(day.toString());
            assertThat(read(String.valueOf(days + millis / 864e5), CellType.DATE, from1904))
                    .isEqualTo(DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(day.atTime(time)));
            assertThat(read(String.valueOf(millis / 864e5), CellType.TIME, from1904))
                    .isEqualTo(DateTimeFormatter.ISO_LOCAL_TIME.format(time));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "123456789012345678, NUMBER, 123456789012345678",
        "-0.0, NUMBER, 0",
        "-1, DATE, -1",
        "2958466, DATE, 2958466",
        "0.9999999999, TIME, 1900-01-01",
        "1.5, DURATION, 36:00:00",
        "1.2.3, DATE, 1.2.3"
    })
    void readsTheEdges(String stored, CellType shown, String value) {
        assertThat(read(stored, shown, false)).isEqualTo(value);
    }
}
