package io.landfall.report.template;

import io.landfall.report.document.Cell;
import io.landfall.report.query.Scope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;

/**
 * Fills the blocks of a template. A block with a mark begins a section; a row of a table that names another query is
 * repeated for each of its rows; all other placeholders get the value that their scope has.
 */
final class TemplateFiller {
    private final Formats formats;
    private final Charts charts;
    private final Copies copies = new Copies();
    private final Map<Element, Cell> cells = new HashMap<>();

    /** Puts charts into paragraphs. */
    interface Charts {
        /** Puts a chart in the place of a paragraph's text. */
        void put(String name, Scope scope, Element paragraph);
    }

    TemplateFiller(Formats formats, Charts charts) {
        this.formats = formats;
        this.charts = charts;
    }

    /** Typed values of paragraphs that have nothing else. */
    Map<Element, Cell> cells() {
        return cells;
    }

    /** Fills a body, header, footer or cell. */
    void fill(Element container, Scope scope) {
        fill(
                Word.children(container).stream()
                        .filter(block -> !Word.is(block, "sectPr") && !Word.is(block, "tcPr"))
                        .toList(),
                scope);
    }

    private void fill(List<Element> blocks, Scope scope) {
        int next = 0;
        while (next < blocks.size()) {
            if (WordMark.in(blocks.get(next)).isEmpty()) {
                fillBlock(blocks.get(next), scope);
                next++;
            } else {
                next = fillSection(blocks, next, scope);
            }
        }
    }

    /** Returns the index after the section. */
    private int fillSection(List<Element> blocks, int first, Scope scope) {
        List<WordMark> marks = blocks.stream()
                .skip(first)
                .flatMap(block -> WordMark.in(block).stream())
                .toList();
        WordMark closing =
                marks.get(Mark.endOfFirst(marks.stream().map(WordMark::mark).toList()));
        int last = blocks.indexOf(closing.block());
        closing.remove();
        marks.get(0).remove();
        section(marks.get(0).mark(), region(blocks, first, last), scope);
        return last + 1;
    }

    /** The blocks of a section, without those that held only its marks. */
    private static List<Element> region(List<Element> blocks, int first, int last) {
        List<Element> region = new ArrayList<>(blocks.subList(first, last + 1));
        for (Element edge : List.of(blocks.get(first), blocks.get(last))) {
            boolean isSpent = Word.text(edge).isBlank()
                    && Word.below(edge, "drawing").isEmpty()
                    && Word.below(edge, "sectPr").isEmpty();
            if (isSpent && region.remove(edge)) {
                Word.remove(edge);
            }
        }
        return region;
    }

    private void section(Mark mark, List<Element> region, Scope scope) {
        if (mark.repeats()) {
            repeat(mark.query(), scope.rows(mark.query()), region, scope);
        } else if (mark.holdsIn(scope)) {
            fill(region, scope);
        } else {
            region.forEach(Word::remove);
        }
    }

    private void repeat(String query, List<Integer> rows, List<Element> region, Scope scope) {
        for (int row : rows) {
            fill(copies.before(region), scope.at(query, row));
        }
        region.forEach(Word::remove);
    }

    private void fillBlock(Element block, Scope scope) {
        if (Word.is(block, "p")) {
            fillParagraph(block, scope);
        } else if (Word.is(block, "tbl")) {
            new TableGrid(block).removeUnwanted(scope);
            fill(Word.children(block, "tr"), scope);
        } else if (Word.is(block, "tr")) {
            Optional<String> source = sourceOf(block, scope);
            if (source.isPresent()) {
                repeat(source.get(), scope.rows(source.get()), List.of(block), scope);
            } else {
                Word.children(block, "tc").forEach(cell -> fillCell(cell, scope));
            }
        } else {
            // Content controls, such as that around a table of contents.
            Word.children(block, "sdtContent").forEach(content -> fill(content, scope));
        }
    }

    /** A cell must end with a paragraph. */
    private void fillCell(Element cell, Scope scope) {
        fill(cell, scope);
        List<Element> blocks = Word.children(cell);
        if (blocks.isEmpty() || !Word.is(blocks.get(blocks.size() - 1), "p")) {
            cell.appendChild(cell.getOwnerDocument().createElementNS(Word.MAIN, "w:p"));
        }
    }

    /** The query for whose rows a table's row is repeated: the first one it names that no section around it is about. */
    private static Optional<String> sourceOf(Element row, Scope scope) {
        for (Element cell : Word.children(row, "tc")) {
            Deque<String> inside = new ArrayDeque<>();
            for (Element paragraph : Word.children(cell, "p")) {
                for (Mark mark : Mark.in(new ParagraphText(paragraph).text())) {
                    if (mark.ends()) {
                        inside.poll();
                    } else {
                        inside.push(mark.query());
                    }
                }
                for (Placeholder place : Placeholder.in(new ParagraphText(paragraph).text())) {
                    if (!place.isChart() && !scope.isAt(place.query()) && !inside.contains(place.query())) {
                        return Optional.of(place.query());
                    }
                }
            }
        }
        return Optional.empty();
    }

    private void fillParagraph(Element paragraph, Scope scope) {
        for (Element box : Word.below(paragraph, "txbxContent")) {
            fill(box, scope);
        }
        ParagraphText text = new ParagraphText(paragraph);
        String before = text.text();
        List<Placeholder> places = Placeholder.in(before);
        for (int i = places.size() - 1; i >= 0; i--) {
            Placeholder place = places.get(i);
            if (place.isChart()) {
                text.replace(place.start(), place.end(), "");
                charts.put(place.column(), scope, paragraph);
            } else {
                Formats.Shown shown = formats.of(
                        scope.table(place.query()), scope.row(place.query(), place.column()), place.column());
                boolean isAlone = before.strip().length() == place.end() - place.start();
                boolean isInSentence = !isAlone || shown.text().contains(" ");
                text.replace(place.start(), place.end(), isInSentence ? withMinusSigns(shown.text()) : shown.text());
                if (isAlone) {
                    cells.put(paragraph, shown.cell());
                }
            }
        }
    }

    /** A line may end after a hyphen, and the number on the next one would read as positive. */
    private static String withMinusSigns(String text) {
        return text.replaceAll("(?U)(?<![^\\s(])-(?=\\d++(?:[.,]\\d++)?+(?![.,]?[\\w-]))", "−");
    }
}
