package io.landfall.bot.totals;

import io.landfall.contract.total.UnitTotals;
import java.math.BigDecimal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;

/** Adds up a column in PostgreSQL for each currency or unit of its rows. */
public final class UnitsQuery {
    private UnitsQuery() {}

    /** The query for two terms. The source is a table and a condition, to follow {@code FROM}. */
    public static String sql(String unit, String number, String source) {
        return "select coalesce(%1$s::text, ''), sum(%2$s) from %3$s and %2$s is not null group by 1 limit %4$s"
                .formatted(unit, number, source, UnitTotals.MAX_UNITS + 1);
    }

    /** Reads a row of it for {@link UnitTotals#of}. */
    public static Map.Entry<String, BigDecimal> read(ResultSet row) throws SQLException {
        return Map.entry(row.getString(1), row.getBigDecimal(2));
    }
}
