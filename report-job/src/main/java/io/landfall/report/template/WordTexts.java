package io.landfall.report.template;

import io.landfall.contract.message.Message;
import io.landfall.contract.text.UntrustedText;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.w3c.dom.Element;

/** Changes the texts of a Word template before it is filled. */
public final class WordTexts {

    private static final int QUOTED_LENGTH = 30;

    private WordTexts() {}

    /** Passes all paragraphs to a change, and saves the file in its place. */
    public static void change(Path template, Consumer<List<TemplateText>> change) throws IOException {
        try (WordFile file = WordFile.open(template)) {
            List<TemplateText> texts = new ArrayList<>(texts(file.body(), false));
            file.edges().forEach(edge -> texts.addAll(texts(edge, true)));
            change.accept(texts);
            try (OutputStream target = new BufferedOutputStream(Files.newOutputStream(template))) {
                file.write("", target);
            }
        }
    }

    private static List<TemplateText> texts(Element part, boolean isEdge) {
        Word.below(part, "sdt").stream()
                .filter(control -> Word.text(control).contains("{{"))
                .forEach(WordTexts::unwrap);
        List<Element> tables = Word.below(part, "tbl");
        List<TemplateText> texts = new ArrayList<>();
        int number = 0;
        for (Element paragraph : Word.below(part, "p")) {
            ParagraphText text = new ParagraphText(paragraph);
            if (text.text().isBlank()) {
                continue;
            }
            Element parent = (Element) paragraph.getParentNode();
            boolean isInCell = Word.is(parent, "tc");
            Message place = isInCell
                    ? place(parent, tables)
                    : Message.of("own-form.paragraph")
                            .with("number", ++number)
                            .with("text", UntrustedText.line(text.text(), QUOTED_LENGTH));
            texts.add(new TemplateText(
                    isEdge ? Message.of("own-form.edge") : place,
                    isInCell ? Optional.of(parent.getParentNode()) : Optional.empty(),
                    isEdge,
                    text.text(),
                    text::replace));
        }
        return texts;
    }

    private static Message place(Element cell, List<Element> tables) {
        Element row = (Element) cell.getParentNode();
        Element table = (Element) row.getParentNode();
        return Message.of("own-form.cell")
                .with("table", tables.indexOf(table) + 1)
                .with("row", Word.children(table, "tr").indexOf(row) + 1)
                .with("cell", Word.children(row, "tc").indexOf(cell) + 1);
    }

    /** A content control may be around a whole row or cell, and Word may put the data that it is bound to over the filled value. */
    private static void unwrap(Element control) {
        for (Element content : Word.children(control, "sdtContent")) {
            Word.children(content).forEach(child -> control.getParentNode().insertBefore(child, control));
        }
        Word.remove(control);
    }
}
