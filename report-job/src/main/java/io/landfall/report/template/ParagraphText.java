package io.landfall.report.template;

import java.util.List;
import org.w3c.dom.Element;

/** The text of a paragraph, which Word cuts into runs wherever it likes. */
final class ParagraphText {
    private final List<Element> parts;

    @SuppressWarnings("ReferenceEquality") // DOM nodes are compared by identity
    ParagraphText(Element paragraph) {
        this.parts = Word.below(paragraph, "t").stream()
                .filter(part -> Word.around(part, "p") == paragraph)
                .toList();
    }

    String text() {
        StringBuilder text = new StringBuilder();
        parts.forEach(part -> text.append(part.getTextContent()));
        return text.toString();
    }

    /** Replaces the characters from start to end. The new text looks like the first of them. */
    void replace(int start, int end, String value) {
        int position = 0;
        boolean isPut = false;
        for (Element part : parts) {
            String text = part.getTextContent();
            int from = Math.max(start - position, 0);
            int to = Math.min(end - position, text.length());
            if (from < to) {
                Word.text(part, text.substring(0, from) + (isPut ? "" : value) + text.substring(to));
                isPut = true;
            }
            position += text.length();
        }
    }
}
