package io.landfall.report.xlsx;

import io.landfall.report.document.Cell;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellRangeAddress;
import org.apache.poi.xddf.usermodel.chart.XDDFDataSource;
import org.apache.poi.xddf.usermodel.chart.XDDFDataSourcesFactory;
import org.apache.poi.xddf.usermodel.chart.XDDFNumericalDataSource;

/**
 * The sheet with the values of charts. Its columns are collected first and then written row by row, so that the sheet
 * can be streamed: the cells of 200 charts do not fit into the heap.
 */
final class ChartData {
    private static final int FIRST_ROW = 3;
    private static final int WIDTH = 20 * 256;

    /** Charts keep a copy of their values for previews that do not read cells. The copies cannot be streamed. */
    private static final int MAX_CACHED_VALUES = 50_000;

    private final Sheet sheet;
    private final CellStyles styles;
    private final List<Column> columns = new ArrayList<>();
    private int nextIndex;
    private long earlierValues;

    ChartData(Sheet sheet, CellStyles styles) {
        this.sheet = sheet;
        this.styles = styles;
    }

    /** Only the column of an axis has a title, which is that of its chart. */
    record Column(int index, Optional<String> title, String head, int size, IntFunction<Optional<Cell>> cells) {
        CellRangeAddress range() {
            return new CellRangeAddress(FIRST_ROW, FIRST_ROW + Math.max(size, 1) - 1, index, index);
        }
    }

    Column addAxis(String title, String head, int size, IntFunction<Cell> cells) {
        return add(new Column(nextIndex, Optional.of(title), head, size, row -> Optional.of(cells.apply(row))));
    }

    Column addValues(String head, int size, IntFunction<Optional<Cell>> cells) {
        return add(new Column(nextIndex, Optional.empty(), head, size, cells));
    }

    /** Leaves a blank column. */
    void endChart() {
        earlierValues = columns.stream().mapToLong(Column::size).sum();
        nextIndex++;
    }

    private Column add(Column column) {
        columns.add(column);
        sheet.setColumnWidth(nextIndex++, WIDTH);
        return column;
    }

    XDDFDataSource<String> texts(Column column) {
        String[] texts = new String[column.size()];
        for (int row = 0; row < texts.length; row++) {
            texts[row] = column.cells().apply(row).map(Cell::shown).orElse("");
        }
        return XDDFDataSourcesFactory.fromArray(texts, reference(column));
    }

    XDDFNumericalDataSource<Double> numbers(Column column) {
        Double[] cached = new Double[column.size()];
        if (earlierValues < MAX_CACHED_VALUES) {
            for (int row = 0; row < cached.length; row++) {
                cached[row] =
                        column.cells().apply(row).flatMap(CellStyles::number).orElse(null);
            }
        }
        return XDDFDataSourcesFactory.fromArray(cached, reference(column));
    }

    private String reference(Column column) {
        return column.range().formatAsString(sheet.getSheetName(), true);
    }

    void write() {
        styles.text(sheet, 0, 0, sheet.getSheetName(), styles.title());
        for (Column column : columns) {
            column.title().ifPresent(title -> styles.text(sheet, 1, column.index(), title, styles.heading()));
            styles.text(
                    sheet,
                    2,
                    column.index(),
                    column.head(),
                    column.title().isPresent() ? styles.headLeft() : styles.headRight());
        }
        int rows = columns.stream().mapToInt(Column::size).max().orElse(0);
        for (int row = 0; row < rows; row++) {
            writeRow(row);
        }
    }

    private void writeRow(int row) {
        for (Column column : columns) {
            if (row < column.size()) {
                Alignment alignment = column.title().isPresent() ? Alignment.LEFT : Alignment.RIGHT;
                column.cells()
                        .apply(row)
                        .ifPresent(cell -> styles.cell(sheet, FIRST_ROW + row, column.index(), cell, alignment));
            }
        }
    }
}
