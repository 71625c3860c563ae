package io.landfall.audit;

import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.text.UntrustedText;
import io.landfall.format.record.Row;
import io.landfall.format.value.SpelledValue;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.WrittenNumber;
import io.landfall.format.value.WrittenTime;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads single cells, and names them in messages. */
final class Cells {

    private static final Pattern BOUND = Pattern.compile("^[<>≤≥]=? *");
    private static final int MAX_NAMED = 5;
    private static final int MAX_SHOWN = 40;
    private static final int MAX_SCALE = 6;

    private Cells() {}

    /** The number of a cell where figures are expected, also {@code 5 h} and {@code >20}. */
    static Optional<WrittenNumber> number(Row row, int field) {
        if (row.isBlank(field) || row.type(field).isTime() || row.type(field).isFaulty()) {
            return Optional.empty();
        }
        String text = BOUND.matcher(SpelledValue.unwrapped(row.text(field))).replaceFirst("");
        return row.type(field).isNumber() || row.filled() == 1
                ? WrittenNumber.of(text) // alone in its line, "5 records" is a remark
                : WrittenNumber.amongFigures(text);
    }

    /** Its value. {@code 1,200} is read with the decimal separator of its column; a workbook's own numbers have a point. */
    static Optional<BigDecimal> value(Row row, int field, String decimal) {
        return number(row, field).flatMap(number -> number.value(row.type(field).isNumber() ? "." : decimal));
    }

    static boolean isDate(Row row, int field) {
        return row.type(field).isTime()
                || WrittenTime.of(row.text(field)).isPresent()
                || SpelledValue.isSerial(row.text(field))
                || WrittenTime.beforeRemark(row.text(field)).isPresent();
    }

    /** Whether a cell has letters, and is neither a figure, a date nor a word for a missing value. */
    static boolean isWord(Row row, int field) {
        String text = row.text(field);
        return text.chars().anyMatch(Character::isLetter)
                && !row.type(field).isFaulty()
                && !Vocabulary.isMissing(text)
                && number(row, field).isEmpty()
                && !isDate(row, field);
    }

    /** A text without case, spaces and punctuation. */
    static String key(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        StringBuilder key = new StringBuilder(lower.length());
        for (int at = 0; at < lower.length(); at = lower.offsetByCodePoints(at, 1)) {
            if (Character.isLetterOrDigit(lower.codePointAt(at))) {
                key.appendCodePoint(lower.codePointAt(at));
            }
        }
        return key.toString();
    }

    /** Whether a cell has the name of a column, or the first or the last line of it. */
    static boolean isPartOf(String cell, String name) {
        String part = key(cell);
        String whole = key(name);
        return !part.isEmpty()
                && (whole.equals(part) || (part.length() > 2 && (whole.startsWith(part) || whole.endsWith(part))));
    }

    /** The words of a line, without its digits. */
    static String words(Row row) {
        return key(String.join("", row.texts()).replaceAll("\\d", ""));
    }

    /** The place of a number's last digit that is not 0: 100 for 1,200, and 0.01 for 1.25. */
    static double lastPlace(double value) {
        double place = Math.pow(10, Math.floor(Math.log10(Math.abs(value))));
        while (place > Math.pow(10, -MAX_SCALE) * 1.5
                && Math.abs(value - place * Math.rint(value / place)) > 1e-9 + 1e-14 * Math.abs(value)) {
            place /= 10;
        }
        return place;
    }

    static String shown(String text) {
        return UntrustedText.line(text, MAX_SHOWN);
    }

    /** The first few of some lines. */
    static Message lines(List<Long> lines) {
        return Phrases.first(lines, MAX_NAMED);
    }

    /** The same with the first text of each. */
    static Message labelled(List<Row> rows) {
        return Phrases.some(
                rows.stream()
                        .limit(MAX_NAMED)
                        .map(row -> row.line() + " (" + shown(row.texts().get(0)) + ")")
                        .toList(),
                rows.size());
    }
}
