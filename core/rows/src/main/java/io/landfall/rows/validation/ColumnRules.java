package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.reading.Conversion;
import io.landfall.format.value.SpelledValue;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.validation.value.FixedWidthTimeParser;
import io.landfall.rows.validation.value.NumberParser;
import io.landfall.rows.validation.value.NumberSymbols;
import io.landfall.rows.validation.value.PatternRule;
import io.landfall.rows.validation.value.ThousandsSeparator;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The compiled rules of one column. Parses the bytes of a field into a typed value, or returns the name of the rule
 * that it breaks.
 */
final class ColumnRules {
    /** Result if no rule is broken. */
    static final String HOLDS = "";

    /** A long holds all numbers of this length. */
    private static final int MAX_DIGITS = 18;

    private final Column column;
    private final Charset charset;
    private final char decimalSeparator;
    private final Optional<SpelledValue> spelled;
    private final Optional<Conversion> conversion;
    private final int places;
    private final boolean hasPlaceholders;
    private final NumberParser numbers;
    private final Optional<ThousandsSeparator> thousands;
    private final Optional<NumberSymbols> symbols;
    private final Optional<TimeParser> times;
    private final TextDecoder texts;
    private final TextSet nullWords;
    private final TextSet allowed;
    private final TextSet yes;
    private final TextSet no;
    private final long[] allowedNumbers;
    private final Optional<PatternRule> pattern;
    private final long minimumLong;
    private final long maximumLong;
    private final double minimumDouble;
    private final double maximumDouble;

    ColumnRules(WrittenColumn written) {
        Column column = written.column();
        CsvDialect dialect = written.dialect();
        this.spelled = written.spelling().map(spelling -> new SpelledValue(column.type(), spelling));
        this.decimalSeparator = dialect.decimalSeparator();
        this.charset = Charset.forName(dialect.charset());
        this.column = column;
        this.conversion = written.conversion();
        this.places = conversion.map(Conversion::places).orElse(0);
        this.hasPlaceholders = conversion.isPresent() && written.isOfRun();
        this.numbers = new NumberParser(dialect.decimalSeparator());
        this.thousands = dialect.thousandsSeparator() == CsvDialect.NONE
                ? Optional.empty()
                : Optional.of(new ThousandsSeparator(dialect));
        this.symbols = dialect.numberSymbols().isEmpty() ? Optional.empty() : Optional.of(new NumberSymbols(dialect));
        this.times = times(column.type(), charset);
        this.texts = new TextDecoder(charset);
        this.nullWords = new TextSet(dialect.nullWords(), charset);
        boolean whole = column.type() instanceof ColumnType.Int64;
        this.allowed = new TextSet(whole ? List.of() : column.allowed(), charset);
        ColumnType.Bool words = column.type() instanceof ColumnType.Bool bool ? bool : new ColumnType.Bool();
        this.yes = new TextSet(words.yes(), charset);
        this.no = new TextSet(words.no(), charset);
        this.allowedNumbers = whole
                ? column.allowed().stream().mapToLong(Long::parseLong).sorted().toArray()
                : new long[0];
        this.pattern = column.pattern().map(text -> new PatternRule(text, charset));
        int scale = column.type() instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
        this.minimumLong = bound(column.minimum(), scale, RoundingMode.CEILING, Long.MIN_VALUE);
        this.maximumLong = bound(column.maximum(), scale, RoundingMode.FLOOR, Long.MAX_VALUE);
        this.minimumDouble = column.minimum().map(BigDecimal::doubleValue).orElse(Double.NEGATIVE_INFINITY);
        this.maximumDouble = column.maximum().map(BigDecimal::doubleValue).orElse(Double.POSITIVE_INFINITY);
    }

    private static Optional<TimeParser> times(ColumnType type, Charset charset) {
        if (type instanceof ColumnType.Time clock) {
            return Optional.of(TimeParser.of(clock.onFirstDay(), charset));
        }
        if (type instanceof ColumnType.Timestamp timestamp) {
            return Optional.of(TimeParser.of(timestamp, charset));
        }
        return type instanceof ColumnType.Date day ? Optional.of(TimeParser.of(day, charset)) : Optional.empty();
    }

    private static long bound(Optional<BigDecimal> bound, int scale, RoundingMode rounding, long unbounded) {
        if (bound.isEmpty()) {
            return unbounded;
        }
        BigDecimal scaled = bound.get().movePointRight(scale).setScale(0, rounding);
        return scaled.min(BigDecimal.valueOf(Long.MAX_VALUE))
                .max(BigDecimal.valueOf(Long.MIN_VALUE))
                .longValueExact();
    }

    /** Minimum of an integer, decimal, date, time or timestamp column, as stored. */
    long minimumLong() {
        return minimumLong;
    }

    /** Maximum of an integer, decimal, date, time or timestamp column, as stored. */
    long maximumLong() {
        return maximumLong;
    }

    /** The fast parser for the column's dates or timestamps, if their format has fixed widths. */
    Optional<FixedWidthTimeParser> fixedWidthTimes() {
        return times.flatMap(
                column.type() instanceof ColumnType.Date
                        ? TimeParser::fixedWidthDates
                        : TimeParser::fixedWidthTimestamps);
    }

    /** Whether a text has no pattern to match, or matches it. */
    boolean matchesPattern(byte[] bytes, int start, int length) {
        return pattern.isEmpty() || pattern.get().matches(bytes, start, length);
    }

    Column column() {
        return column;
    }

    ColumnVector vector() {
        if (column.type() instanceof ColumnType.Text) {
            return new ColumnVector.Texts();
        }
        return column.type() instanceof ColumnType.Float64 ? new ColumnVector.Doubles() : new ColumnVector.Longs();
    }

    /**
     * Checks a field and stores its value in the vector.
     *
     * @return the broken rule, or {@link #HOLDS}
     */
    String take(byte[] bytes, int start, int length, ColumnVector vector, int row) {
        String broken = check(bytes, start, length, vector, row, false);
        if (spelled.isEmpty()
                || (vector instanceof ColumnVector.Texts ? broken.equals("encoding") : !broken.equals("type"))) {
            return broken;
        }
        byte[] bare = spelled.get().text(texts.lenient(bytes, start, length)).getBytes(charset);
        return check(bare, 0, bare.length, vector, row, true);
    }

    /** Stores a value that is not written as declared. */
    private String respelled(SpelledValue value, String text, ColumnVector vector, int row) {
        if (column.type().isNumber()) {
            return value.number(text)
                    .map(number ->
                            number.toString().replace('.', decimalSeparator).getBytes(charset))
                    .map(digits -> typed(digits, 0, digits.length, vector, row))
                    .orElse("type");
        }
        return value.stored(text)
                .map(stored -> bounded(stored, (ColumnVector.Longs) vector, row))
                .orElse("type");
    }

    private String check(byte[] bytes, int start, int length, ColumnVector vector, int row, boolean respell) {
        int from = start;
        int to = start + length;
        if (!(vector instanceof ColumnVector.Texts)) {
            while (from < to && isBlank(bytes[from])) {
                from++;
            }
            while (from < to && isBlank(bytes[to - 1])) {
                to--;
            }
        }
        if (from == to || nullWords.contains(bytes, from, to - from)) {
            vector.markMissing(row);
            return column.required() ? "required" : HOLDS;
        }
        String broken;
        if (column.type().isNumber() && symbols.isPresent()) {
            int alone = symbols.get().strip(bytes, from, to - from);
            broken = number(symbols.get().result(), 0, alone, vector, row);
        } else {
            broken = number(bytes, from, to - from, vector, row);
        }
        if (respell && broken.equals("type")) {
            broken = respelled(spelled.orElseThrow(), texts.lenient(bytes, from, to - from), vector, row);
        }
        if (broken.isEmpty() && !matchesPattern(bytes, from, to - from)) {
            broken = "pattern";
        }
        if (broken.isEmpty() && !isAllowed(bytes, from, to - from, vector, row)) {
            broken = "enum";
        }
        return broken;
    }

    private String number(byte[] bytes, int start, int length, ColumnVector vector, int row) {
        return column.type().isNumber() && thousands.isPresent()
                ? withoutThousands(thousands.get(), bytes, start, length, vector, row)
                : typed(bytes, start, length, vector, row);
    }

    /** Integers are compared by value: 12.0 equals 12. */
    private boolean isAllowed(byte[] bytes, int start, int length, ColumnVector vector, int row) {
        if (allowedNumbers.length > 0 && vector instanceof ColumnVector.Longs longs) {
            return Arrays.binarySearch(allowedNumbers, longs.value(row)) >= 0;
        }
        return allowed.isEmpty() || allowed.contains(bytes, start, length);
    }

    private String withoutThousands(
            ThousandsSeparator separator, byte[] bytes, int start, int length, ColumnVector vector, int row) {
        int shorter = separator.remove(bytes, start, length);
        return shorter < 0 ? "type" : typed(separator.result(), 0, shorter, vector, row);
    }

    private String typed(byte[] bytes, int start, int length, ColumnVector vector, int row) {
        if (vector instanceof ColumnVector.Texts text) {
            return texts.decode(bytes, start, length, text, row) ? HOLDS : "encoding";
        }
        if (vector instanceof ColumnVector.Doubles doubles) {
            if (!numbers.parseDouble(bytes, start, length)) {
                return "type";
            }
            if (hasPlaceholders && Recording.PLACEHOLDERS.contains(numbers.doubleResult())) {
                vector.markMissing(row); // converted, it would pass for a reading
                return column.required() ? "required" : HOLDS;
            }
            double value =
                    conversion.isPresent() ? conversion.get().of(numbers.doubleResult()) : numbers.doubleResult();
            doubles.set(row, value);
            return value < minimumDouble ? "minimum" : value > maximumDouble ? "maximum" : HOLDS;
        }
        return typedLong(bytes, start, length, (ColumnVector.Longs) vector, row);
    }

    private String typedLong(byte[] bytes, int start, int length, ColumnVector.Longs vector, int row) {
        ColumnType type = column.type();
        if (type instanceof ColumnType.Bool) {
            return bool(bytes, start, length, vector, row);
        }
        long value;
        if (times.isPresent()) {
            TimeParser parser = times.get();
            boolean parsed = type instanceof ColumnType.Date
                    ? parser.parseDate(bytes, start, length)
                    : parser.parseTimestamp(bytes, start, length);
            if (!parsed) {
                return "type";
            }
            value = parser.result();
        } else {
            boolean parsed = type instanceof ColumnType.Decimal decimal
                    ? numbers.parseDecimal(bytes, start, length, decimal.precision(), decimal.scale() + places)
                    : places > 0
                            ? numbers.parseDecimal(bytes, start, length, MAX_DIGITS, places)
                            : numbers.parseLong(bytes, start, length);
            if (!parsed) {
                return "type";
            }
            value = numbers.longResult();
        }
        return bounded(value, vector, row);
    }

    private String bounded(long value, ColumnVector.Longs vector, int row) {
        vector.set(row, value);
        return value < minimumLong ? "minimum" : value > maximumLong ? "maximum" : HOLDS;
    }

    private String bool(byte[] bytes, int start, int length, ColumnVector.Longs vector, int row) {
        if (equalsIgnoreCase(bytes, start, length, "true")
                || equalsIgnoreCase(bytes, start, length, "1")
                || yes.contains(bytes, start, length)) {
            vector.set(row, 1);
            return HOLDS;
        }
        vector.set(row, 0);
        boolean isFalse = equalsIgnoreCase(bytes, start, length, "false")
                || equalsIgnoreCase(bytes, start, length, "0")
                || no.contains(bytes, start, length);
        return isFalse ? HOLDS : "type";
    }

    private static boolean isBlank(byte b) {
        return b == ' ' || b == '\t';
    }

    private static boolean equalsIgnoreCase(byte[] bytes, int start, int length, String word) {
        if (length != word.length()) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            byte b = bytes[start + i];
            int lower = b >= 'A' && b <= 'Z' ? b + 32 : b;
            if (lower != word.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
