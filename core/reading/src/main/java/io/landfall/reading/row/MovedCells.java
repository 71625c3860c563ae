package io.landfall.reading.row;

import io.landfall.format.record.CellType;
import io.landfall.format.record.RowMarks;
import io.landfall.format.record.TypedCells;
import java.util.List;

/** The cells of a sheet's row in another order. */
final class MovedCells extends TypedCells {
    private final TypedCells cells;
    private final List<Integer> sources;

    /** {@code sources} has for each field the one whose cell it gets. */
    MovedCells(TypedCells cells, List<Integer> sources) {
        this.cells = cells;
        this.sources = List.copyOf(sources);
    }

    private int source(int field) {
        return field < sources.size() ? sources.get(field) : field;
    }

    @Override
    public int size() {
        return cells.size();
    }

    @Override
    public String get(int field) {
        return cells.get(source(field));
    }

    @Override
    public CellType type(int field) {
        return cells.type(source(field));
    }

    @Override
    public boolean isBlank(int field) {
        return cells.isBlank(source(field));
    }

    @Override
    public String formula(int field) {
        return cells.formula(source(field));
    }

    @Override
    public boolean hasSum() {
        return cells.hasSum();
    }

    @Override
    public boolean isMergedAcross() {
        return cells.isMergedAcross();
    }

    @Override
    public boolean isCalculated() {
        return cells.isCalculated();
    }

    @Override
    public RowMarks marks() {
        return cells.marks();
    }
}
