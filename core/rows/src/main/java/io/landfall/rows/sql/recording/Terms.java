package io.landfall.rows.sql.recording;

/** Names, values and comparisons in SQL. */
public final class Terms {
    private Terms() {}

    /** A name, whatever its characters are. */
    public static String name(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** A text, whatever its characters are. */
    public static String text(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** The nearest DOUBLE. */
    public static String number(Number number) {
        return "CAST('" + number + "' AS DOUBLE)";
    }

    /** The reading of a column; NaN is none. */
    public static String reading(String column) {
        return "nullif(TRY_CAST(" + name(column) + " AS DOUBLE), CAST('NaN' AS DOUBLE))";
    }

    /**
     * Whether one value is above another by more than binary fractions explain. As in a spreadsheet, 0.1 + 0.2 is not above 0.3.
     *
     * @param size of the values that the two were computed from
     */
    static String isAbove(String one, String other, String size) {
        return "(%s) - (%s) > 5e-16 * (%s)".formatted(one, other, size);
    }

    /** The size for a result whose inputs are not known. It leaves 12 digits, since 100.4 - 100.1 is 0.3000000000000114. */
    public static String sizeOfResult(String value) {
        return "(2e3 * abs(" + value + "))";
    }

    /** Whether at least so many seconds lie between two times: from 1.1 to 4.1 are 3, and not 2.9999999999999996. */
    public static String lasts(String from, String to, Number seconds) {
        return "NOT (" + isAbove(number(seconds), to + " - " + from, "greatest(abs(" + from + "), abs(" + to + "))")
                + ")";
    }
}
