package io.landfall.rows.sql.recording;

import io.landfall.contract.internal.recording.Placeholders;

/**
 * Mends spikes. A reading that is more than a jump from the median of the readings around it becomes the mean of the good readings
 * before and after it; at an end of the file, the one that there is. Empty cells stay empty, and are not counted. Placeholders are
 * not counted either, and are mended only where too few stand together to leave a gap.
 */
public final class SpikeSql {
    private static final int MAX_PLACEHOLDERS = 4;

    private SpikeSql() {}

    /**
     * A query for all columns of a relation with {@code _row}. The mended one is a DOUBLE, so that no mean is rounded.
     *
     * @param readings how many the median is taken of
     */
    public static String of(String from, String column, Number jump, int readings, Placeholders placeholders) {
        String reading = placeholders.without(column, Terms.reading(column), "DOUBLE");
        String isSpike =
                Terms.isAbove("abs(_reading - _median)", Terms.number(jump), "abs(_median) + " + Terms.number(jump));
        return """
                SELECT * EXCLUDE (_reading, _read_so_far, _placeholders, _median, _good, _before, _after) REPLACE (CASE
                  WHEN %3$s IS NULL OR _good IS NOT NULL OR _placeholders > %7$s THEN CAST(%2$s AS DOUBLE)
                  ELSE coalesce((_before + _after) / 2, _before, _after, %3$s) END AS %2$s)
                FROM (SELECT *, last_value(_good IGNORE NULLS) OVER (ORDER BY _row) AS _before,
                    first_value(_good IGNORE NULLS) OVER (ORDER BY _row ROWS BETWEEN CURRENT ROW AND UNBOUNDED FOLLOWING) AS _after
                  FROM (SELECT *, CASE WHEN NOT (%4$s) THEN _reading END AS _good,
                      if(_reading IS NULL, count(%3$s) FILTER (_reading IS NULL) OVER (PARTITION BY _read_so_far), 0) AS _placeholders
                    FROM (SELECT *, median(_reading) OVER (PARTITION BY _reading IS NULL ORDER BY _row
                        ROWS BETWEEN %5$s PRECEDING AND %5$s FOLLOWING) AS _median, count(_reading) OVER (ORDER BY _row) AS _read_so_far
                      FROM (SELECT *, %6$s AS _reading FROM %1$s))))
                """.formatted(
                        from,
                        Terms.name(column),
                        Terms.reading(column),
                        isSpike,
                        readings / 2,
                        reading,
                        Math.min(readings / 2, MAX_PLACEHOLDERS));
    }
}
