package io.landfall.report.template;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Gives captions their numbers and references the text of what they refer to. Word keeps both as fields, whose results it
 * renews only when someone asks for it.
 */
final class Fields {
    private final Element body;
    private final Headings headings;
    private final List<Field> fields = new ArrayList<>();

    /** The levels of all headings, in their order. */
    private final List<Integer> levels = new ArrayList<>();

    private Fields(Element body, Headings headings) {
        this.body = body;
        this.headings = headings;
    }

    /** A field, with the number of headings before it. */
    private record Field(StringBuilder code, List<Element> result, int headings) {
        private String shown() {
            return result.stream().map(Element::getTextContent).collect(Collectors.joining());
        }

        private void show(String text) {
            for (int i = 0; i < result.size(); i++) {
                Word.text(result.get(i), i == 0 ? text : "");
            }
        }
    }

    /** Renews the fields of a body. */
    static void renew(Element body, Headings headings) {
        Fields all = new Fields(body, headings);
        all.collect();
        all.number();
        all.refer();
    }

    /** Whether a paragraph is the caption of a table or picture. */
    static boolean isCaption(Element paragraph) {
        return Stream.concat(
                        Word.below(paragraph, "instrText").stream().map(Element::getTextContent),
                        Word.below(paragraph, "fldSimple").stream().map(field -> Word.attribute(field, "instr")))
                .anyMatch(code -> FieldCode.of(code).type().equals("SEQ"));
    }

    private void collect() {
        Deque<Field> open = new ArrayDeque<>();
        Deque<Boolean> inResult = new ArrayDeque<>();
        for (Element element : Word.below(body, "*")) {
            if (Word.is(element, "fldChar")) {
                switch (Word.attribute(element, "fldCharType")) {
                    case "begin" -> {
                        open.push(new Field(new StringBuilder(), new ArrayList<>(), levels.size()));
                        inResult.push(false);
                    }
                    case "separate" -> {
                        if (!open.isEmpty()) {
                            inResult.pop();
                            inResult.push(true);
                        }
                    }
                    default -> {
                        if (!open.isEmpty()) {
                            fields.add(open.pop());
                            inResult.pop();
                        }
                    }
                }
            } else if (Word.is(element, "instrText") && !open.isEmpty()) {
                open.peek().code().append(element.getTextContent());
            } else if (Word.is(element, "t") && !open.isEmpty() && Boolean.TRUE.equals(inResult.peek())) {
                open.peek().result().add(element);
            } else if (Word.is(element, "fldSimple")) {
                StringBuilder code = new StringBuilder(Word.attribute(element, "instr"));
                fields.add(new Field(code, Word.below(element, "t"), levels.size()));
            } else if (Word.is(element, "p") && headings.level(element) > 0) {
                levels.add(headings.level(element));
            }
        }
    }

    /** The last number of a sequence, and the number of headings before it. */
    private record Count(int number, int headings) {}

    /** A field with a second argument refers to a number elsewhere, and does not count. */
    private void number() {
        Map<String, Count> counts = new HashMap<>();
        for (Field field : fields) {
            FieldCode code = FieldCode.of(field.code());
            if (code.type().equals("SEQ") && code.arguments().size() == 1) {
                String sequence = code.arguments().get(0).toLowerCase(Locale.ROOT);
                int number = next(counts.getOrDefault(sequence, new Count(0, 0)), code, field);
                counts.put(sequence, new Count(number, field.headings()));
                FieldResults.ofSequence(code, number, field.shown()).ifPresent(field::show);
            }
        }
    }

    /** {@code \r} sets the number, {@code \c} repeats it, and {@code \s} begins anew after a heading of its level or a higher one. */
    private int next(Count last, FieldCode code, Field field) {
        int deepest = code.number('s').orElse(0);
        boolean restarts = levels.subList(Math.min(last.headings(), field.headings()), field.headings()).stream()
                .anyMatch(level -> level <= deepest);
        return code.number('r').orElse((restarts ? 0 : last.number()) + (code.has('c') ? 0 : 1));
    }

    private void refer() {
        Map<String, String> marked = bookmarks();
        for (Field field : fields) {
            FieldCode code = FieldCode.of(field.code());
            if (code.type().equals("REF")) {
                code.arguments().stream()
                        .findFirst()
                        .map(marked::get)
                        .flatMap(text -> FieldResults.ofReference(code, text))
                        .ifPresent(field::show);
            }
        }
    }

    private Map<String, String> bookmarks() {
        Map<String, String> names = new HashMap<>();
        Map<String, StringBuilder> open = new HashMap<>();
        Map<String, String> texts = new HashMap<>();
        for (Element element : Word.below(body, "*")) {
            if (Word.is(element, "bookmarkStart")) {
                names.put(Word.attribute(element, "id"), Word.attribute(element, "name"));
                open.put(Word.attribute(element, "id"), new StringBuilder());
            } else if (Word.is(element, "bookmarkEnd")) {
                StringBuilder text = open.remove(Word.attribute(element, "id"));
                if (text != null) {
                    texts.put(names.getOrDefault(Word.attribute(element, "id"), ""), text.toString());
                }
            } else if (Word.is(element, "t")) {
                open.values().forEach(text -> text.append(element.getTextContent()));
            }
        }
        return texts;
    }
}
