package io.landfall.report.template;

import java.util.List;
import org.w3c.dom.Element;

/** Adds properties to paragraphs and runs in the order that the schema demands (ECMA-376, CT_PPr and CT_RPr). */
final class WordProperties {
    private static final List<String> OF_PARAGRAPH = names("""
            pStyle keepNext keepLines pageBreakBefore framePr widowControl numPr suppressLineNumbers pBdr shd tabs
            suppressAutoHyphens kinsoku wordWrap overflowPunct topLinePunct autoSpaceDE autoSpaceDN bidi adjustRightInd
            snapToGrid spacing ind""");
    private static final List<String> OF_RUN = names("""
            rStyle rFonts b bCs i iCs caps smallCaps strike dstrike outline shadow emboss imprint noProof snapToGrid
            vanish webHidden color spacing w kern position sz""");

    private WordProperties() {}

    /** Gives a paragraph or run an empty property in the place of the one that it has. The lists end with the last one that is used. */
    static Element put(Element owner, String name) {
        boolean isParagraph = Word.is(owner, "p");
        List<String> order = isParagraph ? OF_PARAGRAPH : OF_RUN;
        List<String> earlier = order.subList(0, order.indexOf(name));
        String group = isParagraph ? "pPr" : "rPr";
        if (Word.children(owner, group).isEmpty()) {
            owner.insertBefore(Word.element(owner, group), owner.getFirstChild());
        }
        Element all = Word.children(owner, group).get(0);
        Word.children(all, name).forEach(Word::remove);
        Element next = Word.children(all).stream()
                .filter(other -> earlier.stream().noneMatch(known -> Word.is(other, known)))
                .findFirst()
                .orElse(null);
        return (Element) all.insertBefore(Word.element(owner, name), next);
    }

    private static List<String> names(String text) {
        return List.of(text.split("\\s+"));
    }
}
