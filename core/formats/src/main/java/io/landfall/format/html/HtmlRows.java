package io.landfall.format.html;

import io.landfall.format.record.CellType;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.NumberStyle;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.sheet.Superscripts;
import java.io.IOException;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.regex.Pattern;
import org.jsoup.nodes.Element;
import org.jsoup.nodes.Node;
import org.jsoup.nodes.TextNode;

/** Puts the rows of tables on a sheet. Cells are texts without a type, unless Excel has added their number. */
final class HtmlRows {

    private static final Pattern HIDDEN = Pattern.compile("(?i)display\\s*:\\s*none");
    private static final Pattern SPAN = Pattern.compile("[1-9][0-9]{0,5}");
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9][\\d ,]*+)(\\.\\d+)?");

    private static final int MAX_NUMBER_LENGTH = 64;

    private final BookBuilder book;

    /** The cells that reach into later rows, and their columns. */
    private final Queue<Sheet.Merge> spans = new PriorityQueue<>(Comparator.comparingInt(Sheet.Merge::bottom));

    private final BitSet covered = new BitSet();
    private Optional<Element> section = Optional.empty();
    private Optional<Element> table = Optional.empty();

    HtmlRows(BookBuilder book) {
        this.book = book;
    }

    /** Ends all spans at the current row, as the end of a table or of its head does. */
    void endSpans() throws IOException {
        endSpansAbove(Integer.MAX_VALUE);
    }

    private void endSpansAbove(int line) throws IOException {
        while (!spans.isEmpty() && spans.element().bottom() < line) {
            Sheet.Merge span = spans.remove();
            book.merge(span.top(), Math.min(span.bottom(), book.line()), span.left(), span.right());
            covered.clear(span.left(), span.right() + 1);
        }
    }

    /** The line for a row. There is an empty one between two tables. */
    private int nextLine(Element row) throws IOException {
        Optional<Element> parent = Optional.ofNullable(row.parent());
        int line = book.line() + (table.isEmpty() || table.equals(parent.map(Element::parent)) ? 1 : 2);
        endSpansAbove(section.equals(parent) ? line : Integer.MAX_VALUE);
        section = parent;
        table = parent.map(Element::parent);
        return line;
    }

    /** Whether a row is all of a table that only positions one text within a cell. */
    private boolean isWrapper(Element row) {
        Element body = row.parent();
        return row.previousElementSibling() == null
                && row.nextElementSibling() == null
                && body != null
                && body.nameIs("tbody")
                && !Optional.ofNullable(body.parent()).equals(table)
                && row.parents().stream().anyMatch(outer -> outer.nameIs("tr"))
                && row.children().stream().filter(Element::hasText).count() == 1;
    }

    /** Adds a row, and removes it from the page with all that is before it. Returns false if it stays as the text of an outer cell. */
    boolean take(Element row) throws IOException {
        if (isWrapper(row)) {
            return false;
        }
        int line = nextLine(row);
        book.row(
                line, row.hasAttr("hidden") || HIDDEN.matcher(row.attr("style")).find());
        int column = 0;
        for (Element cell : row.children()) {
            if (!cell.nameIs("td") && !cell.nameIs("th")) {
                continue;
            }
            column = covered.nextClearBit(column);
            book.cell(column);
            value(cell);
            int rows = cell.attr("rowspan").equals("0") ? BookBuilder.MAX_ROWS : span(cell, "rowspan");
            int end = Math.min(BookBuilder.MAX_COLUMNS, column + span(cell, "colspan"));
            if (rows > 1 && spans.size() < BookBuilder.MAX_COLUMNS) {
                spans.add(new Sheet.Merge(line, line + rows - 1, column, end - 1));
                covered.set(column, end);
            } else {
                book.merge(line, line, column, end - 1);
            }
            column = end;
        }
        removeUpTo(row);
        return true;
    }

    private void value(Element cell) throws IOException {
        String shown = text(cell);
        if (!cell.attr("x:num").isEmpty() && PLAIN_NUMBER.matcher(shown).matches()) {
            book.number(cell.attr("x:num"), NumberStyle.PLAIN);
        } else {
            book.value(cell.hasAttr("x:err") ? CellType.ERROR : CellType.UNKNOWN, shown);
        }
    }

    private static String text(Element cell) {
        String text = cell.text();
        if (text.length() > MAX_NUMBER_LENGTH || cell.firstElementChild() == null) {
            return text;
        }
        BitSet raised = new BitSet();
        int end = 0;
        for (TextNode node : cell.nodeStream(TextNode.class).toList()) {
            String run = node.text().strip();
            int start = run.isEmpty() ? -1 : text.indexOf(run, end);
            if (start >= 0) {
                end = start + run.length();
                Node parent = node.parent();
                raised.set(start, end, parent instanceof Element around && around.closest("sup") != null);
            }
        }
        return Superscripts.shown(text, raised);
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
