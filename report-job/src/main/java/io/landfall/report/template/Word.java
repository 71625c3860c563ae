package io.landfall.report.template;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** The elements of WordprocessingML that templates are made of. */
final class Word {
    /** Namespace of text. */
    static final String MAIN = "http://schemas.openxmlformats.org/wordprocessingml/2006/main";

    /** Namespace of the place of pictures. */
    static final String DRAWING = "http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing";

    private static final String XML = "http://www.w3.org/XML/1998/namespace";

    private Word() {}

    static boolean is(@Nullable Node node, String name) {
        return node != null && MAIN.equals(node.getNamespaceURI()) && name.equals(node.getLocalName());
    }

    static List<Element> children(Element parent) {
        List<Element> children = new ArrayList<>();
        for (Node child = parent.getFirstChild(); child != null; child = child.getNextSibling()) {
            if (child instanceof Element element) {
                children.add(element);
            }
        }
        return children;
    }

    static List<Element> children(Element parent, String name) {
        return children(parent).stream().filter(child -> is(child, name)).toList();
    }

    /** All elements of a name below another, in the order of the document. */
    static List<Element> below(Element parent, String name) {
        return below(parent, MAIN, name);
    }

    static List<Element> below(Element parent, String namespace, String name) {
        NodeList found = parent.getElementsByTagNameNS(namespace, name);
        List<Element> elements = new ArrayList<>();
        int length = found.getLength(); // each call searches the rest of the tree
        for (int i = 0; i < length; i++) {
            elements.add((Element) found.item(i));
        }
        return elements;
    }

    /** The nearest element of a name around a node. */
    static @Nullable Element around(Node node, String name) {
        Node parent = node.getParentNode();
        while (parent != null && !is(parent, name)) {
            parent = parent.getParentNode();
        }
        return (Element) parent;
    }

    static String attribute(Element element, String name) {
        return element.getAttributeNS(MAIN, name);
    }

    static void attribute(Element element, String name, String value) {
        element.setAttributeNS(MAIN, "w:" + name, value);
    }

    /** The text of a paragraph, row or table. */
    static String text(Element element) {
        StringBuilder text = new StringBuilder();
        below(element, "t").forEach(part -> text.append(part.getTextContent()));
        return text.toString();
    }

    /** Sets the text of a {@code w:t}; spaces at its ends stay. */
    static void text(Element part, String text) {
        part.setTextContent(text);
        part.setAttributeNS(XML, "xml:space", "preserve");
    }

    /** A new element for the document of another. */
    static Element element(Element beside, String name) {
        return beside.getOwnerDocument().createElementNS(MAIN, "w:" + name);
    }

    static void remove(Element element) {
        Node parent = element.getParentNode();
        if (parent != null) {
            parent.removeChild(element);
        }
    }
}
