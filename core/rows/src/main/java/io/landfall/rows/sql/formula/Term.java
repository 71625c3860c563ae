package io.landfall.rows.sql.formula;

import io.landfall.contract.edit.EditWords;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.message.Message;
import io.landfall.rows.sql.recording.Terms;
import java.util.Locale;

/**
 * A translated part of a formula.
 *
 * @param type in SQL
 * @param size of the numbers that were added up to it, on which the error of binary fractions depends
 */
record Term(String sql, String type, String size) {
    static final String DOUBLE = "DOUBLE";
    static final String INTEGER = "BIGINT";
    static final String TEXT = "VARCHAR";
    static final String BOOLEAN = "BOOLEAN";
    static final String INSTANT = "TIMESTAMP WITH TIME ZONE";

    /** No value, which fits every type. */
    static final Term EMPTY = new Term("NULL", "");

    /** Some translations repeat their parts, so nesting multiplies the length. */
    private static final int MAX_LENGTH = 200_000;

    Term {
        if (sql.length() > MAX_LENGTH) {
            throw new FormulaException(Message.of("formula.too-complex"));
        }
    }

    Term(String sql, String type) {
        this(sql, type, "abs(CAST(" + sql + " AS DOUBLE))");
    }

    static Term condition(String sql) {
        return new Term("(" + sql + ")", BOOLEAN);
    }

    static Term text(String text) {
        return text.isEmpty() ? EMPTY : new Term(Terms.text(text.replace('\0', ' ')), TEXT);
    }

    boolean isEmpty() {
        return type.isEmpty();
    }

    boolean is(String other) {
        return type.equals(other);
    }

    boolean isExact() {
        return type.matches("[A-Z]*INT(EGER)?|DECIMAL\\(.*\\)");
    }

    boolean isNumber() {
        return isExact() || is(DOUBLE) || is("FLOAT");
    }

    boolean isTime() {
        return type.matches("DATE|TIME[A-Z_ ]*");
    }

    /** Decimal places of an exact number. */
    int scale() {
        return type.startsWith("DECIMAL") ? Integer.parseInt(type.replaceAll(".*,|\\)", "")) : 0;
    }

    /** The most digits before the point of an exact number. */
    int digits() {
        return type.startsWith("DECIMAL") ? Integer.parseInt(type.replaceAll(".*\\(|,.*", "")) - scale() : 19;
    }

    Term as(String other) {
        return is(other) ? this : new Term("CAST(" + sql + " AS " + other + ")", other);
    }

    /** Empty where a condition is not true. */
    Term onlyIf(Term condition) {
        return isEmpty() ? this : new Term("(CASE WHEN " + condition.sql() + " THEN " + sql + " END)", type);
    }

    String asDouble() {
        return as(DOUBLE).sql();
    }

    /** As a spreadsheet shows it: with 15 digits, and no zeros at the end. */
    String asText() {
        if (is(DOUBLE)) {
            return "printf('%.15g', " + sql + ")";
        }
        return scale() > 0 ? "rtrim(rtrim(" + as(TEXT).sql() + ", '0'), '.')" : as(TEXT).sql();
    }

    /** Its type among those of columns, as the edit {@code type} takes it. */
    String kind() {
        if (isNumber() || isEmpty()) {
            return "number";
        }
        if (is(TEXT)) {
            return "string";
        }
        return type.startsWith("TIMESTAMP") ? "timestamp" : type.toLowerCase(Locale.ROOT);
    }

    Message kindInWords() {
        return isNumber() ? Message.of("formula.number") : EditWords.choice(kind());
    }
}
