package io.landfall.format.html;

import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.NumberStyle;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;

/** Puts the rows of tables on a sheet. Cells are texts without a type, unless Excel has added their number. */
final class HtmlRows {

    private static final Pattern HIDDEN = Pattern.compile("display: ?none");
    private static final Pattern SPAN = Pattern.compile("[1-9][0-9]{0,5}");
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9][\\d ,]*+)(\\.\\d+)?");

    private final BookBuilder book;

    /** For each column the last line that a cell from above covers. */
    private final int[] covered = new int[BookBuilder.MAX_COLUMNS];

    private int width;
    private boolean afterTable;

    HtmlRows(BookBuilder book) {
        this.book = book;
    }

    /** Leaves an empty line before the next table. */
    void endTable() {
        afterTable = true;
        Arrays.fill(covered, 0, width, 0);
        width = 0;
    }

    /** Adds a row, and removes it from the page with all that is before it. */
    void take(Element row) throws IOException {
        int line = book.line() + (afterTable ? 2 : 1);
        afterTable = false;
        book.row(
                line, row.hasAttr("hidden") || HIDDEN.matcher(row.attr("style")).find());
        int column = 0;
        for (Element cell : row.children()) {
            if (!cell.nameIs("td") && !cell.nameIs("th")) {
                continue;
            }
            while (column < width && covered[column] >= line) {
                column++;
            }
            book.cell(column);
            value(cell);
            int bottom = line + span(cell, "rowspan") - 1;
            int end = Math.min(covered.length, column + span(cell, "colspan"));
            book.merge(line, bottom, column, end - 1);
            Arrays.fill(covered, column, end, bottom);
            width = Math.max(width, end);
            column = end;
        }
        removeUpTo(row);
    }

    private void value(Element cell) throws IOException {
        String shown = cell.text();
        if (!cell.attr("x:num").isEmpty() && PLAIN_NUMBER.matcher(shown).matches()) {
            book.number(cell.attr("x:num"), NumberStyle.PLAIN);
        } else {
            book.value(cell.hasAttr("x:err") ? CellType.ERROR : CellType.UNKNOWN, shown);
        }
    }

    private static int span(Element cell, String name) {
        String span = cell.attr(name).strip();
        return SPAN.matcher(span).matches() ? Integer.parseInt(span) : 1;
    }

    /** The earlier cells of an outer row stay. */
    private static void removeUpTo(Element row) {
        for (Element level = row; level != null && !level.nameIs("td") && !level.nameIs("th"); level = level.parent()) {
            for (Node before = level.previousSibling(); before != null; before = level.previousSibling()) {
                before.remove();
            }
        }
        row.empty();
    }
}
