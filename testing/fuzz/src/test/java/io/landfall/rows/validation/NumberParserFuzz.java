package io.landfall.rows.validation;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.fuzz.Input;
import io.landfall.rows.validation.value.NumberParser;
import io.landfall.rows.validation.value.ThousandsSeparator;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Fuzzes {@link NumberParser} against regular expressions, {@link BigDecimal} and {@link Double#parseDouble}. */
public final class NumberParserFuzz {
    private static final BigInteger LEAST = BigInteger.valueOf(Long.MIN_VALUE);
    private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE);
    private static final Pattern FLOATING =
            Pattern.compile("[+-]?(?:[0-9]++\\.?[0-9]*+|\\.[0-9]++)(?:[eE][+-]?[0-9]++)?");

    private NumberParserFuzz() {}

    public static void take(byte[] bytes) {
        Input input = new Input(bytes);
        char separator = input.oneOf('.', ',');
        int precision = 1 + input.choice(18);
        int scale = input.choice(precision + 1);
        char thousands = input.oneOf(CsvDialect.NONE, ' ', '\'', '_');
        byte[] number = input.rest();
        String text = new String(number, StandardCharsets.ISO_8859_1);
        Optional<String> plain =
                separator == '.' || !text.contains(".") ? Optional.of(text.replace(separator, '.')) : Optional.empty();
        whole(number, separator, plain);
        decimal(number, separator, plain, precision, scale);
        floating(number, separator, plain);
        if (thousands != CsvDialect.NONE) {
            grouped(number, separator, thousands);
        }
    }

    private static void whole(byte[] number, char separator, Optional<String> plain) {
        NumberParser parser = new NumberParser(separator);
        boolean parsed = parser.parseLong(number, 0, number.length);
        Optional<BigInteger> expected = scaled(plain, 19, 0).filter(NumberParserFuzz::isLong);
        if (parsed != expected.isPresent()
                || (parsed && parser.longResult() != expected.get().longValueExact())) {
            throw new AssertionError("whole " + plain + ": " + parsed + " " + parser.longResult() + " " + expected);
        }
    }

    private static boolean isLong(BigInteger value) {
        return value.compareTo(LEAST) >= 0 && value.compareTo(MOST) <= 0;
    }

    private static void decimal(byte[] number, char separator, Optional<String> plain, int precision, int scale) {
        NumberParser parser = new NumberParser(separator);
        boolean parsed = parser.parseDecimal(number, 0, number.length, precision, scale);
        Optional<BigInteger> expected = scaled(plain, precision, scale);
        if (parsed != expected.isPresent()
                || (parsed && parser.longResult() != expected.get().longValueExact())) {
            throw new AssertionError("decimal(" + precision + "," + scale + ") " + plain + ": " + parsed + " "
                    + parser.longResult() + " " + expected);
        }
    }

    private static Optional<BigInteger> scaled(Optional<String> plain, int precision, int scale) {
        return plain.filter(text -> FLOATING.matcher(text).matches())
                .flatMap(NumberParserFuzz::exact)
                .map(value -> value.movePointRight(scale).stripTrailingZeros())
                .filter(value -> value.scale() <= 0)
                .filter(value -> value.precision() - value.scale() <= precision)
                .map(BigDecimal::toBigIntegerExact);
    }

    /** Its value, unless the exponent is too large for any input. */
    private static Optional<BigDecimal> exact(String text) {
        int exponentAt = text.toLowerCase(Locale.ROOT).indexOf('e');
        if (exponentAt < 0) {
            return Optional.of(new BigDecimal(text));
        }
        BigDecimal mantissa = new BigDecimal(text.substring(0, exponentAt));
        BigInteger exponent = new BigInteger(text.substring(exponentAt + 1));
        if (mantissa.signum() == 0) {
            return Optional.of(BigDecimal.ZERO);
        }
        return exponent.bitLength() > 30
                ? Optional.empty()
                : Optional.of(mantissa.scaleByPowerOfTen(exponent.intValue()));
    }

    private static void floating(byte[] number, char separator, Optional<String> plain) {
        NumberParser parser = new NumberParser(separator);
        boolean parsed = parser.parseDouble(number, 0, number.length);
        Optional<Double> expected = plain.filter(text -> FLOATING.matcher(text).matches())
                .map(Double::parseDouble)
                .filter(Double::isFinite);
        boolean same = !parsed
                || (expected.isPresent()
                        && Double.doubleToRawLongBits(parser.doubleResult())
                                == Double.doubleToRawLongBits(expected.get()));
        if (parsed != expected.isPresent() || !same) {
            throw new AssertionError("double " + plain + ": " + parsed + " " + parser.doubleResult() + " " + expected);
        }
    }

    /** Only separators between groups of three digits before the decimal separator are removed. */
    private static void grouped(byte[] number, char separator, char thousands) {
        CsvDialect dialect = new CsvDialect(
                "ISO-8859-1",
                ';',
                '"',
                CsvDialect.NONE,
                CsvDialect.NONE,
                CsvDialect.DEFAULT.header(),
                separator,
                thousands,
                List.of(),
                Optional.empty());
        ThousandsSeparator separators = new ThousandsSeparator(dialect);
        int length = separators.remove(number, 0, number.length);
        NumberParser parser = new NumberParser(separator);
        boolean parsed = length >= 0 && parser.parseDouble(separators.result(), 0, length);
        String between = thousands == ' ' ? "[ \u00a0]" : Pattern.quote(String.valueOf(thousands));
        String point = Pattern.quote(String.valueOf(separator));
        String text = new String(number, StandardCharsets.ISO_8859_1);
        boolean expected = text.matches("[+-]?(?:[0-9]++|[0-9]{1,3}(?:" + between + "[0-9]{3})+)?(?:" + point
                        + "[0-9]*+)?(?:[eE][+-]?[0-9]++)?")
                && text.matches("[+-]?" + point + "?[0-9](?s:.)*");
        if (parsed && !expected) {
            throw new AssertionError("grouped by '" + thousands + "': '" + text + "' is " + parser.doubleResult());
        }
        if (!parsed && expected && isFinite(text.replaceAll(between, "").replace(separator, '.'))) {
            throw new AssertionError("grouped by '" + thousands + "': '" + text + "' is refused");
        }
    }

    private static boolean isFinite(String text) {
        return Double.isFinite(Double.parseDouble(text));
    }
}
