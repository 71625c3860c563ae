package io.landfall.format.record;

/**
 * What sets a row of a sheet apart from others.
 *
 * @param outline its level in the outline, from 0
 * @param indent of the texts in its first two cells, in steps and leading spaces
 * @param bold whether its first cell is
 */
public record RowMarks(int outline, int indent, boolean bold) {

    public static final RowMarks NONE = new RowMarks(0, 0, false);
}
