package io.landfall.contract.text;

import java.util.regex.Pattern;

/**
 * The rule of all CSV files for people: a text that a spreadsheet would take for a formula gets a leading apostrophe. Such a
 * text begins with {@code =}, {@code +}, {@code -} or {@code @}. Numbers, a sign alone and all other texts stay as they are.
 */
public final class FormulaEscape {
    // Java and DuckDB must read these expressions alike. Some spreadsheets drop white space before the sign.
    private static final String SPACE = "[ \\t\\r\\n]*";
    private static final String DIGITS = "([0-9]{1,3}([ .,\\x{A0}\\x{202F}][0-9]{3}){1,12}|[0-9]+)";
    private static final String NUMBER = "[+-](" + DIGITS + "([.,][0-9]*)?|[.,][0-9]+)([eE][+-]?[0-9]+)?%?";
    private static final Pattern SIGNED = Pattern.compile("^" + SPACE + "[=+@-]");
    private static final Pattern HARMLESS = Pattern.compile(SPACE + "([=+@-]|" + NUMBER + ")" + SPACE);

    private FormulaEscape() {}

    /** Whether a spreadsheet would evaluate the text. */
    public static boolean isFormula(String text) {
        return isSigned(text) && !HARMLESS.matcher(text).matches();
    }

    /** Whether the text begins as a formula does; a negative number does so, too. */
    public static boolean isSigned(String text) {
        // Writers ask for each cell, and most cells need no matcher.
        return !text.isEmpty()
                && !Character.isLetterOrDigit(text.charAt(0))
                && SIGNED.matcher(text).lookingAt();
    }

    /** The text for a cell, before it is quoted. */
    public static String escape(String text) {
        return isFormula(text) ? "'" + text : text;
    }

    /** {@link #escape} in DuckDB's SQL, for an expression of the type VARCHAR. */
    public static String escapeInSql(String expression) {
        return "CASE WHEN regexp_matches(%1$s, '%2$s') AND NOT regexp_full_match(%1$s, '%3$s') THEN '''' || %1$s ELSE %1$s END"
                .formatted(expression, SIGNED.pattern(), HARMLESS.pattern());
    }

    /**
     * The text that a returned cell means, edited or not. Data may begin with an apostrophe, too, so the cell's previous text
     * decides. Signed numbers count: a table may come twice, and the first time have corrected a formula to one.
     */
    public static String unescape(String cell, String previous) {
        return cell.startsWith("'") && isSigned(previous) ? cell.substring(1) : cell;
    }
}
