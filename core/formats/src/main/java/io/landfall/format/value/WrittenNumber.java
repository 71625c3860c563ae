package io.landfall.format.value;

import io.landfall.format.record.Row;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A number in any usual spelling, with both of its possible meanings. Each is in Java's notation, or empty if the text can't
 * be read that way: {@code 1,200} has two, {@code 1,2} has one.
 *
 * @param withPoint its value if the decimal separator is a point
 * @param withComma its value if the decimal separator is a comma
 * @param symbol the currency, unit or percent sign as written; empty if there is none
 */
public record WrittenNumber(String withPoint, String withComma, String symbol, NumberAffix affix) {
    private static final int MAX_LENGTH = 64;
    private static final String MINUS_SIGNS = "-−–";
    private static final Pattern NO_CENTS = Pattern.compile("^[.,][-–—]{1,2}");
    private static final Pattern LETTERS = Pattern.compile("\\p{L}{2,4}\\.?");
    private static final Pattern AMOUNT = Pattern.compile(".*[.,']\\d{2,3}");
    private static final Pattern EXPONENT = Pattern.compile("[eE][-+−]?\\d{1,3}");

    /** Their smallest coins are hundreds, so {@code Rp15.000} has no fraction. */
    private static final Set<String> CURRENCIES_IN_THOUSANDS = Set.of("IDR", "VND");

    /** Without an affix. */
    public WrittenNumber(String withPoint, String withComma, String symbol) {
        this(withPoint, withComma, symbol, NumberAffix.NONE);
    }

    /** Reads a text without spaces around it. */
    public static Optional<WrittenNumber> of(String text) {
        Optional<WrittenNumber> plain = plain(text);
        return plain.isPresent() ? plain : NumberAffix.number(text);
    }

    /** The same in a column of figures, where {@code 1,234E}, {@code 12-50} and {@code 5 h} may be numbers too. */
    public static Optional<WrittenNumber> amongFigures(String text) {
        Optional<WrittenNumber> number = of(text);
        return number.isPresent() ? number : NumberAffix.amongFigures(text);
    }

    /** The same, unless it has an affix. */
    public static Optional<WrittenNumber> plain(String text) {
        if (!text.isEmpty() && text.charAt(text.length() - 1) >= '０' && text.charAt(text.length() - 1) <= '９') {
            return plain(Normalizer.normalize(text, Normalizer.Form.NFKC));
        }
        int from = 0;
        int to = text.length() > MAX_LENGTH ? 0 : text.length();
        while (from < to && !isDigit(text.charAt(from))) {
            from++;
        }
        while (from < to && !isDigit(text.charAt(to - 1))) {
            to--;
        }
        if (from == to) {
            return Optional.empty();
        }
        if (from > 0
                && ".,".indexOf(text.charAt(from - 1)) >= 0
                && (from == 1 || !Character.isLetter(text.charAt(from - 2)))) {
            from--;
        }
        String digits = text.substring(from, to);
        String point = value(digits, '.', ',');
        String comma = value(digits, ',', '.');
        if (point.isEmpty() && comma.isEmpty()) {
            return Optional.empty();
        }
        WrittenNumber bare = new WrittenNumber(point, comma, "");
        return digits.length() == text.length()
                ? Optional.of(bare)
                : bare.between(
                        text.substring(0, from),
                        digits,
                        NO_CENTS.matcher(text.substring(to)).replaceFirst(""));
    }

    private Optional<WrittenNumber> between(String before, String digits, String behind) {
        String around = before + behind;
        int signs = 0;
        boolean negative = false;
        if (before.contains("(") && behind.contains(")")) {
            around = before.replace("(", "") + behind.replace(")", "");
            signs++;
            negative = true;
        }
        StringBuilder rest = new StringBuilder();
        for (int i = 0; i < around.length(); i++) {
            char c = around.charAt(i);
            if (MINUS_SIGNS.indexOf(c) >= 0 || (c == '+' && i < before.length())) {
                signs++;
                negative = c != '+';
            } else if (!Row.isSpace(c)) {
                rest.append(c);
            }
        }
        String sign = rest.toString();
        // "Р-12" is a code, not a debt in roubles.
        boolean isCode = !before.isEmpty()
                && Character.isLetter(before.charAt(0))
                && !before.contains(" ")
                && !before.contains("$")
                && !before.contains("\u00A0")
                && !isAmountAfterLetters(before, digits);
        if (signs > 1
                || isCode
                || !(sign.isEmpty()
                        || sign.equals("%")
                        || !Vocabulary.currency(sign).isEmpty())) {
            return Optional.empty();
        }
        WrittenNumber number = new WrittenNumber(signed(withPoint, negative), signed(withComma, negative), sign);
        return Optional.of(number.isAmbiguous() && isInThousands(sign) ? number.whole() : number);
    }

    private static boolean isInThousands(String symbol) {
        return CURRENCIES_IN_THOUSANDS.contains(Vocabulary.currency(symbol));
    }

    /** Of two values, the one in which the separator parts thousands. */
    private WrittenNumber whole() {
        return withPoint.contains(".")
                ? new WrittenNumber("", withComma, symbol)
                : new WrittenNumber(withPoint, "", symbol);
    }

    /** Codes are in capitals and have plain digits, unlike {@code Rp500} and {@code USD1,200.50}. */
    private static boolean isAmountAfterLetters(String before, String digits) {
        return LETTERS.matcher(before).matches()
                && (before.matches("\\p{Lu}.*\\p{Ll}.*")
                        || AMOUNT.matcher(digits).matches());
    }

    WrittenNumber with(NumberAffix found) {
        boolean negative = found == NumberAffix.DEBIT;
        return new WrittenNumber(signed(withPoint, negative), signed(withComma, negative), symbol, found);
    }

    private static String signed(String value, boolean negative) {
        return negative && !value.isEmpty() ? "-" + value : value;
    }

    private static String value(String text, char decimal, char other) {
        int end = integerEnd(text, other);
        if (end < 0) {
            return "";
        }
        int at = end;
        if (at < text.length() && text.charAt(at) == decimal) {
            do {
                at++;
            } while (at < text.length() && isDigit(text.charAt(at)));
        }
        if (at == 0
                || (at < text.length()
                        && ((text.charAt(at) | ' ') != 'e'
                                || !EXPONENT.matcher(text)
                                        .region(at, text.length())
                                        .matches()))) {
            return "";
        }
        StringBuilder value = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (i >= end || isDigit(c)) {
                value.append(c == decimal ? '.' : c == '−' ? '-' : c);
            }
        }
        return value.toString();
    }

    /** Where the digits before the decimal separator end; -1 if their groups are irregular. Inner groups of two are Indian. */
    private static int integerEnd(String text, char other) {
        char separator = 0;
        int digits = 0;
        int at = 0;
        for (; at < text.length(); at++) {
            char c = Row.isSpace(text.charAt(at)) ? ' ' : text.charAt(at);
            if (isDigit(c)) {
                digits++;
                continue;
            }
            if (c != other && " '’".indexOf(c) < 0) {
                break;
            }
            boolean regular = separator == 0
                    ? digits >= 1 && digits <= 3 && text.charAt(0) != '0'
                    : c == separator && (digits == 3 || (digits == 2 && c == ','));
            if (!regular) {
                return -1;
            }
            separator = c;
            digits = 0;
        }
        return separator == 0 || digits == 3 ? at : -1;
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    /** Whether the two separators give two values. */
    public boolean isAmbiguous() {
        return !withPoint.isEmpty() && !withComma.isEmpty() && !withPoint.equals(withComma);
    }

    public boolean isPercent() {
        return symbol.equals("%");
    }

    /** Its only value, or the one with this decimal separator; empty if it has two and the separator is empty. */
    public Optional<BigDecimal> value(String decimal) {
        if (isAmbiguous() && decimal.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new BigDecimal(
                withPoint.isEmpty() || (decimal.equals(",") && !withComma.isEmpty()) ? withComma : withPoint));
    }
}
