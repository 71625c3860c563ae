package io.landfall.format.record;

import java.util.AbstractList;

/** The cells of a {@link Row} of a sheet, which knows more than their texts. */
public abstract class TypedCells extends AbstractList<String> {

    public abstract CellType type(int field);

    /** Whether a cell shows nothing. */
    public abstract boolean isBlank(int field);

    /** The value of a {@link CellType#NUMBER}, without making its text. NaN for other cells, and for numbers that are not known so cheaply. */
    public double plainNumber(int field) {
        return Double.NaN;
    }

    /** Whether a formula adds up cells above its own. */
    public abstract boolean hasSum();

    /** The text of a cell's formula; empty if it has none, or if that was not kept. */
    public abstract String formula(int field);

    /** Whether a cell is merged across several columns. */
    public abstract boolean isMergedAcross();

    /** Whether all cells are formulas. */
    public abstract boolean isCalculated();

    /** What sets the row apart. */
    public abstract RowMarks marks();
}
