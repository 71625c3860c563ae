package io.landfall.rows.validation;

import io.landfall.contract.reading.Spelling;
import io.landfall.format.record.ShortestDecimal;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.SliceBatch;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.Charset;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds numbers that a floating-point column stores with fewer digits than they have. Integers and decimals need no such check: they
 * reject what they can't hold. A number that a program printed from a double loses nothing, however long it is.
 */
final class LostDigits {
    /** A double keeps so many digits of any number. */
    private static final int KEPT = 15;

    /** From here on, a double lacks some integers. */
    private static final double LARGE = 0x1p53;

    /** An exact comparison is slow, and some files have only long numbers. After so many, a batch compares the longer and the large ones. */
    private static final int COMPARED = 4;

    private LostDigits() {}

    /** The first such number of each column, by its index. */
    static Map<Integer, Findings.Rounded> in(SliceBatch batch, TypedBatch typed) {
        Map<Integer, Findings.Rounded> found = new HashMap<>();
        boolean[] present = batch.context().present();
        for (int column = 0; column < present.length; column++) {
            int index = column;
            if (present[column] && typed.column(column) instanceof ColumnVector.Doubles values) {
                first(batch, typed, column, values)
                        .filter(any -> !isConverted(batch.context(), index))
                        .ifPresent(number -> found.put(index, number));
            }
        }
        return found;
    }

    private static boolean isConverted(RangeContext context, int column) {
        String name = context.contract().columns().get(column).name();
        return context.table()
                .map(table -> table.spellings().get(name))
                .flatMap(Spelling::conversion)
                .isPresent();
    }

    private static Optional<Findings.Rounded> first(
            SliceBatch batch, TypedBatch typed, int column, ColumnVector.Doubles values) {
        long[] slices = batch.slices(column);
        int[] rows = typed.selection();
        int selected = typed.selected();
        int compared = 0;
        int harmless = KEPT;
        int longest = KEPT;
        for (int n = 0; n < selected; n++) {
            int row = rows[n];
            int length = SliceBatch.length(slices[row]);
            if (length <= KEPT
                    || values.isMissing(row)
                    || (length <= harmless && Math.abs(values.value(row)) < LARGE)) {
                continue;
            }
            String digits = digits(batch.data(), SliceBatch.start(slices[row]), length);
            if (digits.length() <= KEPT) {
                continue;
            }
            if (!keeps(values.value(row), digits)) {
                Charset charset = Charset.forName(batch.context().dialect().charset());
                String text = new String(batch.data(), SliceBatch.start(slices[row]), length, charset);
                return Optional.of(
                        new Findings.Rounded(batch.line(row), text.strip(), ShortestDecimal.of(values.value(row))));
            }
            longest = Math.max(longest, length);
            harmless = ++compared < COMPARED ? KEPT : longest;
        }
        return Optional.empty();
    }

    /** The digits before an exponent, without the zeros at both ends. */
    private static String digits(byte[] data, int start, int length) {
        StringBuilder digits = new StringBuilder(length);
        int end = 0;
        for (int at = start; at < start + length && !(end > 0 && (data[at] | ' ') == 'e'); at++) {
            if (data[at] >= (end > 0 ? '0' : '1') && data[at] <= '9') {
                digits.append((char) data[at]);
                end = data[at] == '0' ? end : digits.length();
            }
        }
        return digits.substring(0, end);
    }

    private static boolean keeps(double value, String digits) {
        BigDecimal rounded = new BigDecimal(value).round(new MathContext(digits.length(), RoundingMode.HALF_EVEN));
        return digits(rounded).equals(digits)
                || digits(ShortestDecimal.shortest(value)).equals(digits);
    }

    private static String digits(BigDecimal number) {
        return number.stripTrailingZeros().unscaledValue().abs().toString();
    }
}
