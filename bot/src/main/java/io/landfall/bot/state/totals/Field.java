package io.landfall.bot.state.totals;

import java.util.regex.Pattern;

/**
 * A column that a picture can show.
 *
 * @param name its name in the contract or its SQL; requests name it so
 * @param title what people call it
 * @param term its value in SQL
 */
public record Field(String name, String title, Kind kind, String term) {
    private static final Pattern ELAPSED = Pattern.compile(
            "(?iuU)(t|time|elapsed|seconds|время|zeit)([ _,(\\[]+(s|ms|sec|min|h|с|мс|сек|мин|ч)[.)\\]]*)?");

    /** What its values are. */
    public enum Kind {
        NUMBER,
        TEXT,
        DATE,
        TIME,
        TIMESTAMP,
        INSTANT;

        static Kind of(String postgresType) {
            return switch (postgresType) {
                case "int4", "int8", "float8", "numeric" -> NUMBER;
                case "date" -> DATE;
                case "time" -> TIME;
                case "timestamp" -> TIMESTAMP;
                case "timestamptz" -> INSTANT;
                default -> TEXT;
            };
        }
    }

    public boolean hasMonths() {
        return kind == Kind.DATE || kind == Kind.TIMESTAMP || kind == Kind.INSTANT;
    }

    /** Whether it is a number such as {@code Time, s}. */
    public boolean isElapsedTime() {
        return kind == Kind.NUMBER
                && (ELAPSED.matcher(title).matches() || ELAPSED.matcher(name).matches());
    }

    /** Its value as a finite double in SQL, or NULL. Times are seconds since 1970 or since midnight. */
    public String coordinate() {
        String value = kind == Kind.NUMBER ? term + "::float8" : "date_part('epoch', " + term + ")";
        return "nullif(nullif(nullif(" + value + ", 'NaN'), 'Infinity'), '-Infinity')";
    }

    /** A finite number as a decimal in SQL, or NULL. */
    public String exact() {
        return "CASE WHEN " + coordinate() + " IS NOT NULL THEN " + term + "::numeric END";
    }
}
