package io.landfall.bot.state.selection;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A condition on one column, written {@code amount:ge:1234.5}.
 *
 * @param value numbers have a point and days are in ISO 8601, so that an address means the same in every language
 */
public record RowFilter(String column, Operator operator, String value) {
    private static final Pattern WRITTEN = Pattern.compile("(?s)(.+?):(has|eq|ne|ge|le|empty|filled)(?::(.*))?");

    /** The ways to compare. */
    public enum Operator {
        HAS,
        EQ,
        NE,
        GE,
        LE,
        EMPTY,
        FILLED;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        public boolean takesValue() {
            return this != EMPTY && this != FILLED;
        }
    }

    /** Reads what {@link #written} returns, or throws a {@link SelectionException}. */
    public static RowFilter parse(String text) {
        Matcher parts = WRITTEN.matcher(text);
        if (!parts.matches()) {
            throw new SelectionException("grid.wrong.filter", text);
        }
        Operator operator = Operator.valueOf(parts.group(2).toUpperCase(Locale.ROOT));
        return new RowFilter(
                parts.group(1), operator, operator.takesValue() ? Objects.toString(parts.group(3), "") : "");
    }

    public String written() {
        return column + ":" + operator.word() + ":" + value;
    }
}
