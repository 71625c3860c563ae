package io.landfall.publish.postgres;

import java.util.Locale;

/** The types of published columns, and how DuckDB selects their values for PostgreSQL's binary format. */
enum PostgresType {
    BIGINT("bigint", "%s::BIGINT"),
    INTEGER("integer", "%s::INTEGER"),
    DOUBLE("double precision", "%s"),
    NUMERIC("numeric", "%s"),
    BOOLEAN("boolean", "%s"),
    DATE(
            "date",
            since2000("%1$s - DATE '2000-01-01'", "> '5874897-12-31'", Integer.MIN_VALUE, Integer.MAX_VALUE)
                    + "::INTEGER"),
    TIME("time without time zone", "epoch_us(%s)"),
    TIMESTAMP("timestamp without time zone", microsSince2000()),
    TIMESTAMP_WITH_ZONE("timestamp with time zone", microsSince2000()),
    TEXT("text", "%s::VARCHAR");

    private final String sqlName;
    private final String expression;

    PostgresType(String sqlName, String expression) {
        this.sqlName = sqlName;
        this.expression = expression;
    }

    private static String microsSince2000() {
        return since2000("epoch_us(%1$s) - 946684800000000", "= 'infinity'", Long.MIN_VALUE, Long.MAX_VALUE)
                + "::BIGINT";
    }

    /** PostgreSQL counts from 2000. The extremes of a number stand for infinity, which replaces values out of its range. */
    private static String since2000(String finite, String tooLate, long least, long greatest) {
        return "(CASE WHEN %1$s < '-4713-11-24' THEN " + least + " WHEN %1$s " + tooLate + " THEN " + greatest
                + " ELSE " + finite + " END)";
    }

    /** The type for one of DuckDB; text for all that PostgreSQL has no equal of. */
    static PostgresType of(String duckDbType) {
        return switch (duckDbType) {
            case "BIGINT", "INTEGER", "DOUBLE", "BOOLEAN", "DATE", "TIME", "TIMESTAMP" -> valueOf(duckDbType);
            case "TIMESTAMP WITH TIME ZONE" -> TIMESTAMP_WITH_ZONE;
            default -> duckDbType.matches("DECIMAL\\(\\d+,\\d+\\)") ? NUMERIC : TEXT;
        };
    }

    /** How a column for a type of DuckDB is declared, as PostgreSQL's {@code format_type} prints it. */
    static String declaration(String duckDbType) {
        PostgresType type = of(duckDbType);
        return type == NUMERIC ? duckDbType.toLowerCase(Locale.ROOT).replace("decimal", type.sqlName) : type.sqlName;
    }

    /** The expression that selects a value for {@link BinaryCopy}. */
    String select(String value) {
        return expression.formatted(value);
    }
}
