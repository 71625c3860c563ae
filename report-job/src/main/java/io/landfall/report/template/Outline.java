package io.landfall.report.template;

import io.landfall.report.document.Cell;
import io.landfall.report.document.Chart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.w3c.dom.Element;

/**
 * What a workbook takes from a document.
 *
 * @param blocks headings, captions and tables in their order
 * @param charts its charts
 * @param remarks about rows that it does not count
 * @param isRussian whether it is in Russian; otherwise in English
 */
public record Outline(List<Block> blocks, List<Chart> charts, List<String> remarks, boolean isRussian) {

    /** A part of the document. */
    public sealed interface Block {}

    /** A heading; chapters have level 1. */
    public record Heading(int level, String text) implements Block {}

    /** The caption of a table. */
    public record Caption(String text) implements Block {}

    /** A table. */
    public record Table(List<Row> rows) implements Block {}

    /** A row, which may be the head. */
    public record Row(boolean isHead, List<Value> values) {}

    /** A cell over one or more columns. */
    public record Value(Cell cell, int columns) {}

    /** The outline of a filled template. */
    static Outline of(
            Element body,
            Headings headings,
            Map<Element, Cell> cells,
            List<Chart> charts,
            List<String> remarks,
            boolean isRussian) {
        List<Block> blocks = new ArrayList<>();
        for (Element block : Word.children(body)) {
            if (Word.is(block, "tbl")) {
                blocks.add(new Table(Word.children(block, "tr").stream()
                        .map(row -> row(row, cells))
                        .toList()));
            } else if (Word.is(block, "p")) {
                String text = Word.text(block).strip();
                int level = headings.level(block);
                if (level > 0) {
                    blocks.add(new Heading(level, text));
                } else if (Fields.isCaption(block)) {
                    blocks.add(new Caption(text));
                }
            }
        }
        return new Outline(blocks, List.copyOf(charts), List.copyOf(remarks), isRussian);
    }

    private static Row row(Element row, Map<Element, Cell> cells) {
        List<Value> values = new ArrayList<>();
        for (Element cell : Word.children(row, "tc")) {
            int columns = Word.below(cell, "gridSpan").stream()
                    .mapToInt(span -> Integer.parseInt(Word.attribute(span, "val")))
                    .findFirst()
                    .orElse(1);
            List<Element> paragraphs = Word.children(cell, "p");
            Cell typed = paragraphs.size() == 1 ? cells.get(paragraphs.get(0)) : null;
            values.add(new Value(typed == null ? Cell.text(Word.text(cell)) : typed, columns));
        }
        return new Row(!Word.below(row, "tblHeader").isEmpty(), values);
    }
}
