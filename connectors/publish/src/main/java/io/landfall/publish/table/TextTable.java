package io.landfall.publish.table;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/** Rows as aligned columns in a terminal. */
public final class TextTable {
    private static final int LONGEST_CELL = 60;

    private final boolean[] isNumber;
    private final List<List<String>> cells = new ArrayList<>();

    /**
     * Begins with the header.
     *
     * @param isNumber which columns stand to the right
     */
    public TextTable(List<String> names, boolean[] isNumber) {
        this.isNumber = isNumber.clone();
        cells.add(List.copyOf(names));
    }

    /** Adds a row; a missing value is an empty text. */
    public void add(List<String> row) {
        cells.add(row.stream().map(TextTable::cell).toList());
    }

    public int rows() {
        return cells.size() - 1;
    }

    public void print(PrintStream out) {
        int[] widths = new int[isNumber.length];
        for (List<String> row : cells) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        for (List<String> row : cells) {
            StringBuilder line = new StringBuilder();
            for (int i = 0; i < widths.length; i++) {
                String space = " ".repeat(widths[i] - row.get(i).length());
                line.append(isNumber[i] ? space + row.get(i) : row.get(i) + space)
                        .append("  ");
            }
            out.println(line.toString().stripTrailing());
        }
    }

    private static String cell(String value) {
        String line = value.replaceAll("\\p{Cntrl}", " ");
        return line.length() > LONGEST_CELL ? line.substring(0, LONGEST_CELL - 1) + "…" : line;
    }
}
