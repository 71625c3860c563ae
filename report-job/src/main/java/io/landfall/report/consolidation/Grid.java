package io.landfall.report.consolidation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellAddress;
import org.apache.poi.ss.util.CellRangeAddress;

/** The styles, {@linkplain OwnFormula arithmetic}, merged cells and pictures of a sheet. Rows can be inserted; the sheet itself stays as it is. */
final class Grid {
    private final Sheet sheet;
    /** For each row, the sheet's row that it looks like. */
    private final List<Integer> origins =
            new ArrayList<>(IntStream.range(0, Sheets.MAX_ROWS).boxed().toList());

    private final Map<CellAddress, OwnFormula> formulas = new HashMap<>();
    private final List<CellRangeAddress> merged = new ArrayList<>();
    private final List<SheetPicture> pictures;

    Grid(Sheet sheet, boolean allowsConstants, List<SheetPicture> pictures) {
        this.sheet = sheet;
        this.pictures = new ArrayList<>(pictures);
        sheet.getMergedRegions().forEach(cells -> merged.add(cells.copy()));
        sheet.forEach(row -> row.forEach(cell ->
                OwnFormula.of(cell, allowsConstants).ifPresent(formula -> formulas.put(cell.getAddress(), formula))));
    }

    Sheet sheet() {
        return sheet;
    }

    List<CellRangeAddress> merged() {
        return merged;
    }

    List<SheetPicture> pictures() {
        return pictures;
    }

    Optional<Row> row(int index) {
        return index < origins.size() ? Optional.ofNullable(sheet.getRow(origins.get(index))) : Optional.empty();
    }

    Optional<Cell> cell(CellAddress at) {
        return row(at.getRow()).map(row -> row.getCell(at.getColumn()));
    }

    Optional<OwnFormula> formula(CellAddress at) {
        return Optional.ofNullable(formulas.get(at));
    }

    void setFormula(CellAddress at, OwnFormula formula) {
        formulas.put(at, formula);
    }

    /** The new place of each row after one was inserted at this index. */
    static IntUnaryOperator movedBy(int inserted) {
        return row -> row < inserted ? row : row + 1;
    }

    /** Inserts a row with the look of another one, and with those of its formulas that read their own row. Both count before the insertion. */
    void insert(int index, int like) {
        IntUnaryOperator moved = movedBy(index);
        origins.add(index, origins.get(like));
        pictures.replaceAll(picture -> picture.moved(moved));
        Map<CellAddress, OwnFormula> before = Map.copyOf(formulas);
        formulas.clear();
        before.forEach((at, formula) -> {
            formulas.put(new CellAddress(moved.applyAsInt(at.getRow()), at.getColumn()), formula.moved(moved));
            if (at.getRow() == like && formula.reads().stream().anyMatch(cells -> isWithin(cells, like))) {
                formulas.put(
                        new CellAddress(index, at.getColumn()),
                        formula.moved(row -> row == like ? index : moved.applyAsInt(row)));
            }
        });
        for (CellRangeAddress cells : List.copyOf(merged)) {
            if (isWithin(cells, like)) {
                merged.add(new CellRangeAddress(index, index, cells.getFirstColumn(), cells.getLastColumn()));
            }
            cells.setFirstRow(moved.applyAsInt(cells.getFirstRow()));
            cells.setLastRow(moved.applyAsInt(cells.getLastRow()));
        }
    }

    private static boolean isWithin(CellRangeAddress cells, int row) {
        return cells.getFirstRow() == row && cells.getLastRow() == row;
    }
}
