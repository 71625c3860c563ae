package io.landfall.rows.validation;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.format.text.EightBytes;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.validation.value.FixedScaleParser;
import io.landfall.rows.validation.value.FixedWidthTimeParser;
import io.landfall.rows.validation.value.ShortNumberParser;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Checks one column of a batch. Common notations are parsed here; all other values are passed to
 * {@link ColumnRules}, which handles every notation and decides which rule is broken.
 *
 * <p>Each type has its own loop on purpose. A shared loop would need a virtual call per value, which the JIT compiler
 * can't inline if a contract has three or more column types.
 */
abstract class ColumnValidator {
    private final ColumnRules rules;
    private final FieldUnquoter fields;
    private final TextSet nullWords;

    ColumnValidator(ColumnRules rules, FieldUnquoter fields, CsvDialect dialect) {
        this.rules = rules;
        this.fields = fields;
        // A word without digits is never parsed as a number, so numbers of its length need not take the slow path.
        List<String> confusable = dialect.nullWords().stream()
                .filter(word ->
                        !rules.column().type().isNumber() || word.chars().anyMatch(Character::isDigit))
                .toList();
        this.nullWords = new TextSet(confusable, Charset.forName(dialect.charset()));
    }

    static ColumnValidator of(WrittenColumn written, FieldUnquoter fields) {
        Column column = written.column();
        CsvDialect dialect = written.dialect();
        ColumnRules rules = new ColumnRules(written);
        if (column.type() instanceof ColumnType.Text) {
            return new TextValues(rules, fields, written);
        }
        boolean usual = column.pattern().isEmpty()
                && written.conversion().isEmpty()
                && column.allowed().isEmpty();
        if (usual && column.type() instanceof ColumnType.Float64) {
            return new DoubleValues(rules, fields, written);
        }
        if (usual && (column.type() instanceof ColumnType.Int64 || column.type() instanceof ColumnType.Decimal)) {
            return new LongValues(rules, fields, written);
        }
        if (usual && column.type() instanceof ColumnType.Bool) {
            return new BooleanValues(rules, fields, dialect);
        }
        if (usual && rules.fixedWidthTimes().isPresent()) {
            return new TimeValues(rules, fields, rules.fixedWidthTimes().get(), dialect);
        }
        return new AnyValues(rules, fields, dialect);
    }

    /** Creates a validator that passes every value to {@link ColumnRules}, as a reference for tests. */
    static ColumnValidator slow(WrittenColumn written, FieldUnquoter fields) {
        return new AnyValues(new ColumnRules(written), fields, written.dialect());
    }

    final Column column() {
        return rules.column();
    }

    final ColumnVector vector() {
        return rules.vector();
    }

    /** Checks all rows without an earlier violation, and fills the vector. */
    final void check(SliceBatch batch, int column, ColumnVector vector, RowViolations broken) {
        int row = takeCommon(batch, column, 0, vector, broken);
        while (row < batch.rows()) {
            checkSlowly(batch, column, row, vector, broken);
            row = takeCommon(batch, column, row + 1, vector, broken);
        }
    }

    /**
     * Takes valid values in common notations, and skips rows with a violation. The loop ends at any other value, since a
     * call in it would keep the JIT compiler from holding its state in registers.
     *
     * @return the row of that value, or the number of rows
     */
    abstract int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken);

    /** Whether a field has no escapes and is not a null word. */
    final boolean isLiteral(long slice) {
        return !SliceBatch.isEscaped(slice) && !nullWords.hasLength(SliceBatch.length(slice));
    }

    final boolean isNullWord(byte[] bytes, int start, int length) {
        return nullWords.contains(bytes, start, length);
    }

    /** The rule that a row breaks, or {@link ColumnRules#HOLDS}; keeps no value. */
    final String brokenRule(SliceBatch batch, int column, int row) {
        return brokenRule(fields.of(batch, column, row));
    }

    /** The same for a text in the file's charset. */
    final String brokenRule(byte[] text) {
        ColumnVector nowhere = vector();
        nowhere.begin(1, text);
        return rules.take(text, 0, text.length, nowhere, 0);
    }

    /** A vector with the value of a text; empty if that breaks a rule. */
    final Optional<ColumnVector> parsed(byte[] text) {
        ColumnVector one = vector();
        one.begin(1, text);
        return rules.take(text, 0, text.length, one, 0).equals(ColumnRules.HOLDS) ? Optional.of(one) : Optional.empty();
    }

    /** Checks one row with {@link ColumnRules}. */
    private void checkSlowly(SliceBatch batch, int column, int row, ColumnVector vector, RowViolations broken) {
        String rule;
        if (batch.isEscaped(column, row)) {
            byte[] plain = fields.unescaped(batch, column, row);
            rule = rules.take(plain, 0, plain.length, vector, row);
        } else {
            rule = rules.take(batch.data(), batch.start(column, row), batch.length(column, row), vector, row);
        }
        if (!rule.equals(ColumnRules.HOLDS)) {
            broken.add(row, column, rule);
        }
    }

    private static final class AnyValues extends ColumnValidator {
        AnyValues(ColumnRules rules, FieldUnquoter fields, CsvDialect dialect) {
            super(rules, fields, dialect);
        }

        @Override
        int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            int rows = batch.rows();
            for (int row = from; row < rows; row++) {
                if (!broken.contains(row)) {
                    return row;
                }
            }
            return rows;
        }
    }

    private static final class DoubleValues extends ColumnValidator {
        private final ShortNumberParser number;
        private final double minimum;
        private final double maximum;

        /** By their scale. None if a null word looks like a number. */
        private final FixedScaleParser[] runs;

        private final boolean hasLimits;

        /** The rows of the batch before this one are parsed. */
        private int runEnd;

        DoubleValues(ColumnRules rules, FieldUnquoter fields, WrittenColumn written) {
            super(rules, fields, written.dialect());
            Column column = written.column();
            CsvDialect dialect = written.dialect();
            this.number = new ShortNumberParser(dialect.decimalSeparator(), written.groupSeparators());
            this.minimum = column.minimum().map(BigDecimal::doubleValue).orElse(Double.NEGATIVE_INFINITY);
            this.maximum = column.maximum().map(BigDecimal::doubleValue).orElse(Double.POSITIVE_INFINITY);
            this.hasLimits = column.minimum().isPresent() || column.maximum().isPresent();
            this.runs = new FixedScaleParser[super.nullWords.isEmpty() ? FixedScaleParser.MAX_SCALE + 1 : 0];
            Arrays.setAll(runs, scale -> new FixedScaleParser(dialect.decimalSeparator(), scale));
        }

        @Override
        int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            if (from >= runEnd || from == 0) {
                double[] values = ((ColumnVector.Doubles) vector).values();
                runEnd = number.scale() < runs.length
                        ? runs[number.scale()].parse(batch.data(), batch.slices(column), from, batch.rows(), values)
                        : from;
            }
            for (int row = from; hasLimits && row < runEnd; row++) {
                double value = ((ColumnVector.Doubles) vector).value(row);
                if ((value < minimum || value > maximum) && !broken.contains(row)) {
                    return row;
                }
            }
            return takeAnyScale(batch, column, runEnd, vector, broken);
        }

        private int takeAnyScale(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            ColumnVector.Doubles target = (ColumnVector.Doubles) vector;
            byte[] data = batch.data();
            long[] slices = batch.slices(column);
            int rows = batch.rows();
            for (int row = from; row < rows; row++) {
                if (!broken.contains(row)) {
                    long slice = slices[row];
                    int start = SliceBatch.start(slice);
                    int length = SliceBatch.length(slice);
                    boolean read = isLiteral(slice)
                            && (number.parse(data, start, length)
                                    || number.parseGrouped(data, start, length)
                                    || number.parseLonger(data, start, length));
                    double value = number.value();
                    if (read && value >= minimum && value <= maximum) {
                        target.set(row, value);
                    } else {
                        return row;
                    }
                }
            }
            return rows;
        }
    }

    private static final class LongValues extends ColumnValidator {
        /** A long holds every number with this many digits. */
        private static final int DIGITS = 18;

        private static final long[] POWERS_OF_TEN =
                LongStream.iterate(1, power -> power * 10).limit(DIGITS + 1).toArray();

        private final ShortNumberParser number;
        private final int scale;
        private final long minimum;
        private final long maximum;

        /** For the column's scale. None if a null word looks like a number. */
        private final Optional<FixedScaleParser> runs;

        LongValues(ColumnRules rules, FieldUnquoter fields, WrittenColumn written) {
            super(rules, fields, written.dialect());
            Column column = written.column();
            CsvDialect dialect = written.dialect();
            this.number = new ShortNumberParser(dialect.decimalSeparator(), written.groupSeparators());
            int digits = column.type() instanceof ColumnType.Decimal decimal ? decimal.precision() : Long.SIZE;
            this.scale = column.type() instanceof ColumnType.Decimal decimal ? decimal.scale() : 0;
            long largest = digits < DIGITS ? BigDecimal.TEN.pow(digits).longValueExact() - 1 : Long.MAX_VALUE;
            this.minimum = Math.max(rules.minimumLong(), -largest);
            this.maximum = Math.min(rules.maximumLong(), largest);
            this.runs = super.nullWords.isEmpty() && scale <= FixedScaleParser.MAX_SCALE
                    ? Optional.of(new FixedScaleParser(dialect.decimalSeparator(), scale))
                    : Optional.empty();
        }

        @Override
        int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            long[] values = ((ColumnVector.Longs) vector).values();
            int runEnd = runs.isEmpty()
                    ? from
                    : runs.get()
                            .parse(batch.data(), batch.slices(column), from, batch.rows(), values, minimum, maximum);
            return takeAnyScale(batch, column, runEnd, vector, broken);
        }

        private int takeAnyScale(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            ColumnVector.Longs target = (ColumnVector.Longs) vector;
            byte[] data = batch.data();
            long[] slices = batch.slices(column);
            int rows = batch.rows();
            for (int row = from; row < rows; row++) {
                if (!broken.contains(row)) {
                    long slice = slices[row];
                    int start = SliceBatch.start(slice);
                    int length = SliceBatch.length(slice);
                    boolean read = isLiteral(slice)
                            && (number.parse(data, start, length)
                                    || number.parseGrouped(data, start, length)
                                    || number.parseLonger(data, start, length));
                    int missing = scale - number.scale();
                    boolean fits = missing >= 0
                            && missing <= DIGITS
                            && Math.abs(number.mantissa()) < POWERS_OF_TEN[DIGITS - missing];
                    long value = fits ? number.mantissa() * POWERS_OF_TEN[missing] : 0;
                    if (read && fits && value >= minimum && value <= maximum) {
                        target.set(row, value);
                    } else {
                        return row;
                    }
                }
            }
            return rows;
        }
    }

    private static final class BooleanValues extends ColumnValidator {
        /** By the lowest bit of their length, since a branch on the value would often be mispredicted. */
        private static final long[] WORDS = {
            EightBytes.upToSeven("true".getBytes(StandardCharsets.US_ASCII), 0, 4),
            EightBytes.upToSeven("false".getBytes(StandardCharsets.US_ASCII), 0, 5)
        };

        BooleanValues(ColumnRules rules, FieldUnquoter fields, CsvDialect dialect) {
            super(rules, fields, dialect);
        }

        @Override
        int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            ColumnVector.Longs target = (ColumnVector.Longs) vector;
            byte[] data = batch.data();
            long[] slices = batch.slices(column);
            int rows = batch.rows();
            for (int row = from; row < rows; row++) {
                if (!broken.contains(row)) {
                    long slice = slices[row];
                    int length = SliceBatch.length(slice);
                    boolean usual = (length | 1) == 5 && isLiteral(slice);
                    long word = usual ? EightBytes.upToSeven(data, SliceBatch.start(slice), length) : 0;
                    if (word == WORDS[length & 1]) {
                        target.set(row, 5 - length);
                    } else {
                        return row;
                    }
                }
            }
            return rows;
        }
    }

    private static final class TimeValues extends ColumnValidator {
        private final FixedWidthTimeParser times;
        private final boolean days;
        private final long minimum;
        private final long maximum;

        TimeValues(ColumnRules rules, FieldUnquoter fields, FixedWidthTimeParser times, CsvDialect dialect) {
            super(rules, fields, dialect);
            this.times = times;
            this.days = rules.column().type() instanceof ColumnType.Date;
            this.minimum = rules.minimumLong();
            this.maximum = rules.maximumLong();
        }

        @Override
        int takeCommon(SliceBatch batch, int column, int from, ColumnVector vector, RowViolations broken) {
            ColumnVector.Longs target = (ColumnVector.Longs) vector;
            byte[] data = batch.data();
            long[] slices = batch.slices(column);
            int rows = batch.rows();
            for (int row = from; row < rows; row++) {
                if (!broken.contains(row)) {
                    long slice = slices[row];
                    int start = SliceBatch.start(slice);
                    int length = SliceBatch.length(slice);
                    boolean usual = isLiteral(slice);
                    boolean read;
                    long value;
                    if (days) {
                        value = usual ? times.parseDate(data, start, length) : Long.MIN_VALUE;
                        read = value != Long.MIN_VALUE;
                    } else {
                        read = usual && times.parse(data, start, length);
                        value = times.micros();
                    }
                    if (!read || value < minimum || value > maximum) {
                        return row;
                    }
                    target.set(row, value);
                    if (row > from && value == target.value(row - 1)) {
                        row = repeat(data, slices, row, rows, target.values());
                    }
                }
            }
            return rows;
        }

        /** Gives the value of a row to those below it with the same text, as in a table by date. Returns the last of them. */
        private static int repeat(byte[] data, long[] slices, int first, int rows, long[] values) {
            int start = SliceBatch.start(slices[first]);
            int length = SliceBatch.length(slices[first]);
            int back = length - Long.BYTES;
            if (back < 0 || back > 2 * Long.BYTES) {
                return first;
            }
            long front = EightBytes.at(data, start);
            long middle = EightBytes.at(data, start + back / 2);
            long end = EightBytes.at(data, start + back);
            for (int row = first + 1; row < rows; row++) {
                int at = SliceBatch.start(slices[row]);
                if ((int) slices[row] != length // negative if it is escaped
                        || at > data.length - length // a row without this field has the slice of an earlier batch
                        || EightBytes.at(data, at + back) != end
                        || EightBytes.at(data, at + back / 2) != middle
                        || EightBytes.at(data, at) != front) {
                    return row - 1;
                }
                values[row] = values[first];
            }
            return rows - 1;
        }
    }
}
