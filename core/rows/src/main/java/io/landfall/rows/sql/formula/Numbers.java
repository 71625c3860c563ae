package io.landfall.rows.sql.formula;

import io.landfall.rows.sql.recording.Terms;
import java.math.BigDecimal;
import java.util.List;

/** Arithmetic that is exact as long as 38 digits surely hold the result, and binary beyond, so that nothing overflows. */
final class Numbers {
    private static final int MAX_DIGITS = 38;

    /** Reads the text {@code _t}. {@code 1,200} has two meanings, and so it has none. */
    private static final String SPELLED = """
            TRY_CAST(replace(CASE
              WHEN regexp_full_match(_t, '[-+]?[1-9]\\d{0,2},\\d{3}%?') THEN NULL
              WHEN regexp_full_match(_t, '[-+]?[1-9]\\d{0,2}(,\\d{3})+(\\.\\d+)?%?') THEN replace(_t, ',', '')
              WHEN regexp_full_match(_t, '[-+]?\\d{1,3}(\\.\\d{3})+(,\\d+|\\.\\d{3})%?') THEN translate(_t, ',.', '.')
              WHEN regexp_full_match(_t, '[-+]?\\d{1,3}( \\d{3})+([.,]\\d+)?%?') THEN translate(_t, ', ', '.')
              ELSE replace(_t, ',', '.') END, '%', if(suffix(_t, '%'), 'e-2', '%')) AS DOUBLE)""";

    private Numbers() {}

    /** The number in a text, with a decimal comma, groups of thousands, or a percent sign. */
    static Term inText(String text) {
        String plain = "replace(replace(trim(regexp_replace(" + text + ", '\\pZ', ' ', 'g')), '−', '-'), ' %', '%')";
        return finite("list_transform([" + plain + "], lambda _t: " + SPELLED + ")[1]");
    }

    static Term literal(String text) {
        if (text.matches("[-+]?\\d{0,19}(\\.\\d{0,12})?")) {
            BigDecimal number = new BigDecimal(text);
            return Term.text(number.toPlainString())
                    .as(decimal(Math.max(1, number.precision() - number.scale()), number.scale()));
        }
        return finite(Term.text(text).asDouble());
    }

    private static String decimal(int digits, int scale) {
        return "DECIMAL(" + (digits + scale) + "," + scale + ")";
    }

    /** A result that is undefined or infinite is empty. */
    static Term finite(String sql) {
        return new Term("TRY(CASE WHEN isfinite(" + sql + ") THEN " + sql + " END)", Term.DOUBLE);
    }

    /** The type that holds all of some numbers. */
    static String common(List<Term> numbers) {
        int digits = numbers.stream().mapToInt(Term::digits).max().orElse(1);
        int scale = numbers.stream().mapToInt(Term::scale).max().orElse(0);
        return numbers.stream().allMatch(Term::isExact) && digits + scale <= MAX_DIGITS
                ? decimal(digits, scale)
                : Term.DOUBLE;
    }

    static Term calculate(Term left, String sign, Term right) {
        if (sign.equals("/")) {
            return new Term("(" + left.asDouble() + " / nullif(" + right.asDouble() + ", 0))", Term.DOUBLE);
        }
        boolean isProduct = sign.equals("*");
        int digits = isProduct ? left.digits() + right.digits() : Math.max(left.digits(), right.digits()) + 1;
        int scale = isProduct ? left.scale() + right.scale() : Math.max(left.scale(), right.scale());
        if (left.isExact() && right.isExact() && digits + scale <= MAX_DIGITS) {
            String wide = left.as(decimal(digits + scale - left.scale(), left.scale()))
                    .sql();
            String type = decimal(digits, scale);
            return new Term("CAST(" + wide + " " + sign + " " + right.sql() + " AS " + type + ")", type);
        }
        String size = "(" + left.size() + (isProduct ? " * " : " + ") + right.size() + ")";
        return new Term("(" + left.asDouble() + " " + sign + " " + right.asDouble() + ")", Term.DOUBLE, size);
    }

    /**
     * Compares. Numbers are equal if only binary fractions make them differ: 0.1 + 0.2 is 0.3.
     *
     * @param tolerance a further difference that does not count
     */
    static Term compare(Term left, String sign, Term right, BigDecimal tolerance) {
        Term difference = calculate(left, "-", right);
        String isEqual = difference.isExact()
                ? " <= " + tolerance.toPlainString()
                : " < " + Terms.number(tolerance) + " + 5e-16 * " + difference.size();
        return Term.condition("CASE WHEN abs(%1$s)%2$s THEN %3$s ELSE %1$s %4$s 0 END"
                .formatted(difference.sql(), isEqual, sign.contains("="), sign));
    }

    /** Rounds half away from zero, also where the binary fraction is slightly below the half, as for 1.005. */
    static Term round(Term number, int places) {
        if (number.isExact() && places >= 0) {
            return places >= number.scale() ? number : number.as(decimal(number.digits() + 1, places));
        }
        return rounded("round(%s)", number, Integer.toString(places));
    }

    /** Applies a pattern that rounds to an integer, at some decimal place. It sees 15 digits, as in a spreadsheet. */
    static Term rounded(String pattern, Term number, String places) {
        String up = "pow(10, greatest(" + places + ", 0))";
        String down = "pow(10, greatest(-(" + places + "), 0))";
        String shifted = "CAST(printf('%.15g', " + number.asDouble() + " * " + up + " / " + down + ") AS DOUBLE)";
        return new Term("(" + pattern.replace("%s", shifted) + " * " + down + " / " + up + " + 0)", Term.DOUBLE);
    }
}
