package io.landfall.format.record;

import java.util.List;

/**
 * The cells of one record, before anything is known of their meaning.
 *
 * @param line where it starts, from 1
 * @param misquoted whether a quote in it is not closed, or has text behind it
 * @param ended whether a line end follows it
 */
public record Row(long line, List<String> cells, boolean misquoted, boolean ended) {
    /** A well-formed record. */
    public Row(long line, List<String> cells) {
        this(line, cells, false, true);
    }

    public int size() {
        return cells.size();
    }

    /** A cell without the spaces around it; empty behind the last one. */
    public String text(int field) {
        return field < cells.size() ? trimmed(cells.get(field)) : "";
    }

    /** Whether a cell shows nothing. */
    public boolean isBlank(int field) {
        return cells instanceof TypedCells typed
                ? field >= typed.size() || typed.isBlank(field)
                : text(field).isEmpty();
    }

    /** What the format knows of a cell. */
    public CellType type(int field) {
        return cells instanceof TypedCells typed && field < typed.size() ? typed.type(field) : CellType.UNKNOWN;
    }

    /** See {@link TypedCells#plainNumber}. */
    public double plainNumber(int field) {
        return cells instanceof TypedCells typed && field < typed.size() ? typed.plainNumber(field) : Double.NaN;
    }

    /** Whether it is a row of a sheet, which has one number whatever line breaks its cells have. */
    public boolean isOfSheet() {
        return cells instanceof TypedCells;
    }

    /** See {@link TypedCells#hasSum}. */
    public boolean hasSum() {
        return cells instanceof TypedCells typed && typed.hasSum();
    }

    /** See {@link TypedCells#formula}. */
    public String formula(int field) {
        return field < size() && cells instanceof TypedCells typed ? typed.formula(field) : "";
    }

    /** What sets it apart on its sheet. */
    public RowMarks marks() {
        return cells instanceof TypedCells typed ? typed.marks() : RowMarks.NONE;
    }

    /** Whether it is one text across several columns of a sheet. */
    public boolean isBanner() {
        return cells instanceof TypedCells typed && typed.isMergedAcross() && filled() == 1;
    }

    /** The number of characters in all cells. */
    public long length() {
        return cells.stream().mapToLong(String::length).sum();
    }

    /** The number of cells that are not blank. */
    public int filled() {
        int filled = 0;
        for (int field = 0; field < cells.size(); field++) {
            filled += isBlank(field) ? 0 : 1;
        }
        return filled;
    }

    /** The cells that are not blank. */
    public List<String> texts() {
        return cells.stream().map(Row::trimmed).filter(text -> !text.isEmpty()).toList();
    }

    /** The number of cells up to the last one that is not blank. */
    public int extent() {
        int extent = cells.size();
        while (extent > 0 && isBlank(extent - 1)) {
            extent--;
        }
        return extent;
    }

    /** A text without spaces of any kind around it. */
    public static String trimmed(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isSpace(text.charAt(from))) {
            from++;
        }
        while (from < to && isSpace(text.charAt(to - 1))) {
            to--;
        }
        return text.substring(from, to);
    }

    /** Whether a character shows nothing. */
    public static boolean isSpace(char c) {
        return c == ' '
                || (c >= '\t' && c <= '\r')
                || c == 0
                || c == '\032'
                || c == '\u00A0'
                || (c >= '\u2000' && (c <= '\u200B' || c == '\u202F' || c == '\uFEFF'));
    }
}
