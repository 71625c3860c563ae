package io.landfall.rows.sql.standstill;

/**
 * Equal readings of a channel that follow each other. Empty cells do not interrupt them.
 *
 * @param toRow the row of the next other reading, or of its own last one at the end of a file
 */
public record Standstill(double value, long readings, long fromRow, long toRow) {}
