package io.landfall.report.document;

import java.util.List;

/**
 * A field of cells, each darker the higher its value is.
 *
 * @param title what it shows
 * @param xTitle title of the horizontal axis
 * @param yTitle title of the vertical axis
 * @param columns names from left to right
 * @param rows names from top to bottom
 * @param cells the values
 */
public record HeatChart(
        String title, String xTitle, String yTitle, List<String> columns, List<String> rows, List<Cell> cells)
        implements Chart {

    private static final int MAX_COLUMNS_ACROSS = 4;
    private static final int MAX_LETTERS_ACROSS = 8;
    private static final int MAX_LETTERS_UPWARDS = 30;

    /** A value at a place, which counts from 0. */
    public record Cell(int column, int row, double value) {}

    /** Cleans the texts and copies the lists. */
    public HeatChart {
        title = PrintableText.of(title);
        xTitle = PrintableText.of(xTitle);
        yTitle = PrintableText.of(yTitle);
        columns = columns.stream().map(PrintableText::of).toList();
        rows = rows.stream().map(PrintableText::of).toList();
        cells = List.copyOf(cells);
    }

    @Override
    public boolean isEmpty() {
        return cells.isEmpty();
    }

    /** How many letters of the columns' names are written upwards; 0 if they are few or short enough to be written across. */
    public int lettersUpwards() {
        int longest = columns.stream().mapToInt(String::length).max().orElse(0);
        return columns.size() <= MAX_COLUMNS_ACROSS || longest <= MAX_LETTERS_ACROSS
                ? 0
                : Math.min(MAX_LETTERS_UPWARDS, longest);
    }

    public double highest() {
        return cells.stream().mapToDouble(Cell::value).max().orElse(0);
    }

    public double lowest() {
        return cells.stream().mapToDouble(Cell::value).min().orElse(0);
    }
}
