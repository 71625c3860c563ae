package io.landfall.report.template;

import java.util.List;
import org.w3c.dom.Element;

/** A mark with its paragraph, and the block whose section it begins or ends. */
record WordMark(Mark mark, Element paragraph, Element block) {

    void remove() {
        new ParagraphText(paragraph).replace(mark.start(), mark.end(), "");
    }

    /** The marks of a block. Those of a row that begin and end in one cell belong to the cell. */
    static List<WordMark> in(Element block) {
        if (Word.is(block, "p")) {
            return in(List.of(block), block);
        }
        return Word.children(block, "tc").stream()
                .flatMap(cell -> Mark.unbalanced(in(Word.children(cell, "p"), block), WordMark::mark).stream())
                .toList();
    }

    private static List<WordMark> in(List<Element> paragraphs, Element block) {
        return paragraphs.stream()
                .flatMap(paragraph -> Mark.in(new ParagraphText(paragraph).text()).stream()
                        .map(mark -> new WordMark(mark, paragraph, block)))
                .toList();
    }
}
