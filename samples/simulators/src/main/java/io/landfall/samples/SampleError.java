package io.landfall.samples;

/**
 * A deliberate error in a row.
 *
 * @param field name of the column that it is written to; empty if the row has another number of fields
 * @param rule the rule that the row breaks by it
 * @param text what is written; for the rule {@code columns} the number of fields. In a text that breaks {@code encoding},
 *     {@code U+FFFD} stands for a byte that is not UTF-8.
 */
public record SampleError(String field, String rule, String text) {
    /** A good row. */
    public static final SampleError NONE = new SampleError("", "", "");

    /**
     * What must be reported of a bad row.
     *
     * @param column its column; empty if the shape of the row is wrong
     * @param rule the rule's name
     * @param value the value that breaks it
     */
    public record Reject(String column, String rule, String value) {
        /** {@code <column>:<rule>}, as rejects are counted. */
        public String key() {
            return column + ":" + rule;
        }
    }

    boolean isBad() {
        return !rule.isEmpty();
    }

    /** The same error with the dialect's decimal separator. */
    SampleError in(TextDialect dialect) {
        boolean number = rule.equals("minimum") || rule.equals("maximum");
        return number ? new SampleError(field, rule, text.replace('.', dialect.decimalSeparator())) : this;
    }

    /** What must be reported. */
    public Reject reject() {
        boolean malformed = rule.equals("quoting");
        return new Reject(malformed ? "" : field, rule, malformed ? "" : text);
    }
}
