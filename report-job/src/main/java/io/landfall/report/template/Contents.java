package io.landfall.report.template;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * The table of contents of a filled template: a line for each heading. Word keeps it as a field with an old result, whose page
 * numbers a printer would take as they are. So the lines are ordinary paragraphs until the pages are known.
 */
final class Contents {
    private static final Pattern LEVELS = Pattern.compile("(\\d)-(\\d)");
    private static final String MARK = "_Landfall";
    private static final int FIRST_MARK = 900_000;
    private static final int INDENT = 240;
    private static final int MOST_LEVELS = 3;

    private final Element body;
    private final Field field;
    private final List<Element> lines = new ArrayList<>();
    private final List<Element> pages = new ArrayList<>();

    /** Where a field begins and ends. */
    private record Field(Element first, Element last, String code) {}

    private Contents(Element body, Field field) {
        this.body = body;
        this.field = field;
    }

    /**
     * Makes the table of contents anew, if there is one.
     */
    static Optional<Contents> renew(Element body, Headings headings) {
        Optional<Contents> contents = find(body).map(field -> new Contents(body, field));
        contents.ifPresent(made -> made.write(headings));
        return contents;
    }

    @SuppressWarnings("ReferenceEquality") // DOM nodes are compared by identity
    private static Optional<Field> find(Element body) {
        Deque<Element> begins = new ArrayDeque<>();
        Deque<StringBuilder> codes = new ArrayDeque<>();
        for (Element element : Word.below(body, "*")) {
            if (Word.is(element, "instrText") && !codes.isEmpty()) {
                codes.element().append(element.getTextContent());
            } else if (Word.is(element, "fldChar")) {
                String kind = Word.attribute(element, "fldCharType");
                if (kind.equals("begin")) {
                    begins.push(paragraph(element));
                    codes.push(new StringBuilder());
                } else if (kind.equals("end") && !begins.isEmpty()) {
                    Element first = begins.pop();
                    String code = codes.pop().toString().strip();
                    Element last = paragraph(element);
                    if (listsHeadings(FieldCode.of(code)) && first.getParentNode() == last.getParentNode()) {
                        return Optional.of(new Field(first, last, code));
                    }
                }
            }
        }
        return Optional.empty();
    }

    /** The same field lists captions ({@code \c}, {@code \a}), or only styles or entries that it names. Such a list stays as it is. */
    private static boolean listsHeadings(FieldCode code) {
        return code.type().equals("TOC") && (code.has('o') || code.has('u') || code.hasOnly("hznpwx*"));
    }

    private static Element paragraph(Element element) {
        Element paragraph = Word.around(element, "p");
        if (paragraph == null) {
            throw new IllegalStateException("a field stands outside of a paragraph");
        }
        return paragraph;
    }

    private void write(Headings headings) {
        Matcher levels = LEVELS.matcher(FieldCode.of(field.code()).value('o').orElse(""));
        int highest = levels.matches() ? Integer.parseInt(levels.group(1)) : 1;
        int deepest = levels.matches() ? Integer.parseInt(levels.group(2)) : MOST_LEVELS;
        List<Element> look = Word.children(field.first(), "pPr");
        int number = 0;
        for (Element heading : Word.below(body, "p")) {
            int level = headings.level(heading);
            if (level > 0) {
                number++;
                mark(heading, number);
                Element line = line(
                        look.isEmpty() ? null : look.get(0), Word.text(heading).strip(), number, level);
                if (level >= highest && level <= deepest) {
                    field.first().getParentNode().insertBefore(line, field.first());
                    lines.add(line);
                }
            }
        }
        removeOld();
    }

    /** What was there before. A paragraph that ends a section stays. */
    @SuppressWarnings("ReferenceEquality") // DOM nodes are compared by identity
    private void removeOld() {
        Node next = field.first();
        boolean isLast = false;
        while (next != null && !isLast) {
            Node old = next;
            next = old.getNextSibling();
            isLast = old == field.last();
            if (old instanceof Element element && !Word.below(element, "sectPr").isEmpty()) {
                Word.children(element).stream()
                        .filter(child -> !Word.is(child, "pPr"))
                        .forEach(Word::remove);
            } else {
                old.getParentNode().removeChild(old);
            }
        }
    }

    private static void mark(Element heading, int number) {
        Element begin = Word.element(heading, "bookmarkStart");
        Word.attribute(begin, "id", Integer.toString(FIRST_MARK + number));
        Word.attribute(begin, "name", MARK + number);
        Element end = Word.element(heading, "bookmarkEnd");
        Word.attribute(end, "id", Integer.toString(FIRST_MARK + number));
        List<Element> look = Word.children(heading, "pPr");
        heading.insertBefore(
                begin, look.isEmpty() ? heading.getFirstChild() : look.get(0).getNextSibling());
        heading.appendChild(end);
    }

    private Element line(@Nullable Element look, String text, int number, int level) {
        Element line = Word.element(body, "p");
        if (look != null) {
            Element own = (Element) look.cloneNode(true);
            Word.children(own, "sectPr").forEach(Word::remove);
            line.appendChild(own);
            if (level > 1) {
                Word.attribute(WordProperties.put(line, "ind"), "left", Integer.toString(INDENT * (level - 1)));
            }
        }
        Element link = Word.element(body, "hyperlink");
        Word.attribute(link, "anchor", MARK + number);
        line.appendChild(link);
        Word.text(run(link, "t"), text);
        run(link, "tab");
        change(link, "begin");
        Word.text(run(link, "instrText"), " PAGEREF " + MARK + number + " \\h ");
        change(link, "separate");
        Element page = run(link, "t");
        change(link, "end");
        pages.add(page);
        return line;
    }

    /**
     * Writes the pages, and makes a field of the whole table, which Word can renew.
     *
     * @param numbers pages of all headings, in their order; none if they are not known
     */
    void number(List<Integer> numbers) {
        if (numbers.size() == pages.size()) {
            for (int i = 0; i < numbers.size(); i++) {
                Word.text(pages.get(i), Integer.toString(numbers.get(i)));
            }
        }
        if (!lines.isEmpty()) {
            Element first = lines.get(0);
            Element before = Word.element(body, "hyperlink"); // collects the runs
            change(before, "begin");
            Word.text(run(before, "instrText"), " " + field.code() + " ");
            change(before, "separate");
            Element link = Word.children(first, "hyperlink").get(0);
            Word.children(before).forEach(run -> first.insertBefore(run, link));
            change(lines.get(lines.size() - 1), "end");
        }
    }

    private static Element run(Element parent, String content) {
        Element run = Word.element(parent, "r");
        Element inner = Word.element(parent, content);
        run.appendChild(inner);
        parent.appendChild(run);
        return inner;
    }

    private static void change(Element parent, String kind) {
        Word.attribute(run(parent, "fldChar"), "fldCharType", kind);
    }
}
