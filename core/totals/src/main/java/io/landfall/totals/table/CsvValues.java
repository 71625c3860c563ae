package io.landfall.totals.table;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Spells values as DuckDB does, so that a row has the same bytes from a query and from its part. */
final class CsvValues {
    private static final int MIN_PLAIN_EXPONENT = -4;
    private static final int MAX_PLAIN_EXPONENT = 15;

    private CsvValues() {}

    static String text(Object value) {
        return switch (value) {
            case BigDecimal number -> number.toPlainString();
            case Double number -> number(number);
            case LocalDate day -> day(day, "");
            case LocalTime time -> time(time);
            case LocalDateTime time -> day(time.toLocalDate(), " " + time(time.toLocalTime()));
            case OffsetDateTime time -> {
                OffsetDateTime utc = time.withOffsetSameInstant(ZoneOffset.UTC);
                yield day(utc.toLocalDate(), " " + time(utc.toLocalTime()) + "+00");
            }
            default -> value.toString();
        };
    }

    private static String number(double value) {
        if (!Double.isFinite(value)) {
            return Double.isNaN(value) ? "nan" : value > 0 ? "inf" : "-inf";
        }
        String shortest = Double.toString(value);
        if (shortest.indexOf('E') < 0) {
            return shortest;
        }
        BigDecimal number = new BigDecimal(shortest).stripTrailingZeros();
        int exponent = number.precision() - number.scale() - 1;
        return exponent < MIN_PLAIN_EXPONENT || exponent > MAX_PLAIN_EXPONENT
                ? String.format(Locale.ROOT, "%se%+03d", number.scaleByPowerOfTen(-exponent), exponent)
                : number.setScale(Math.max(1, number.scale())).toPlainString();
    }

    private static String day(LocalDate day, String time) {
        int year = day.getYear();
        if (Math.abs(year) > RowWriter.MAX_FINITE_YEAR) {
            return year > 0 ? "infinity" : "-infinity";
        }
        return year > 0
                ? day.toString().replace("+", "") + time
                : String.format(Locale.ROOT, "%04d-%tm-%<td (BC)%s", 1 - year, day, time);
    }

    /** With seconds, and without zeros at the end of their fraction. */
    private static String time(LocalTime time) {
        if (time.getNano() == 0) {
            return time.getSecond() == 0 ? time + ":00" : time.toString();
        }
        return time.equals(LocalTime.MAX) ? "24:00:00" : time.format(DateTimeFormatter.ISO_LOCAL_TIME);
    }
}
