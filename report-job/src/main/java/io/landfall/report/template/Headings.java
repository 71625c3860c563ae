package io.landfall.report.template;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.w3c.dom.Element;

/** Finds the headings of a document by the outline levels of paragraphs, of their styles, and of the styles that these are based on. */
final class Headings {
    /** Word writes 9 for body text, as in its style "TOC Heading", which is based on "Heading 1". */
    private static final String LEVEL = "[0-8]";

    private final Map<String, Element> styles = new HashMap<>();

    /** Takes the root of the part with the styles. */
    Headings(Element styles) {
        Word.children(styles, "style").forEach(style -> this.styles.put(Word.attribute(style, "styleId"), style));
    }

    /** The level of a paragraph, from 1; 0 if it is no heading or has no text. */
    int level(Element paragraph) {
        Optional<String> level = value(paragraph, "outlineLvl");
        Element style = value(paragraph, "pStyle").map(styles::get).orElse(null);
        // The count ends a circle of styles.
        for (int left = styles.size(); level.isEmpty() && style != null && left > 0; left--) {
            level = value(style, "outlineLvl");
            style = Word.children(style, "basedOn").stream()
                    .findFirst()
                    .map(base -> styles.get(Word.attribute(base, "val")))
                    .orElse(null);
        }
        return level.filter(
                        found -> found.matches(LEVEL) && !Word.text(paragraph).isBlank())
                .map(found -> Integer.parseInt(found) + 1)
                .orElse(0);
    }

    private static Optional<String> value(Element owner, String property) {
        return TableGrid.property(owner, "pPr", property).map(found -> Word.attribute(found, "val"));
    }
}
