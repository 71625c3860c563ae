package io.landfall.bench.data;

import java.util.Map;

/**
 * What a generator knows of valid rows that it wrote.
 *
 * @param rows of all files
 * @param repeats rows that an earlier file has too, and that count once
 * @param hundredths by column, a hundred times the sum of the rows that count
 */
record KnownRows(long rows, long repeats, Map<String, Long> hundredths) {}
