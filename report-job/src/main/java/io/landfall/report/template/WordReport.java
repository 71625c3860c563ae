package io.landfall.report.template;

import io.landfall.contract.message.Message;
import io.landfall.report.document.Chart;
import io.landfall.report.query.FormQueries;
import io.landfall.report.query.FormRemarks;
import io.landfall.report.query.Results;
import io.landfall.report.query.Scope;
import io.landfall.report.query.source.ReportSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.poi.ooxml.util.DocumentHelper;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;

/** Makes a Word document from a template and the results of a form's queries. */
public final class WordReport implements AutoCloseable {
    private static final double TWIPS_A_POINT = 20;
    private static final int EMU_A_POINT = 12_700;

    private static final double CELL_MARGINS = 216;
    private static final double USUAL_WIDTH = 9000;

    private final WordFile file;
    private final FormCharts pictures;
    private final String language;
    private final String title;
    private final String fileName;
    private final TemplateFiller filler;
    private final List<Chart> charts = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private Optional<Contents> contents = Optional.empty();

    private WordReport(
            WordFile file, Results queries, Formats formats, String language, String title, String fileName) {
        this.file = file;
        this.pictures = new FormCharts(queries, formats, language);
        this.language = language;
        this.title = formats.fill(title, new Scope(queries::result));
        this.fileName = fileName.isEmpty() ? this.title : formats.fill(fileName, new Scope(queries::result));
        this.filler = new TemplateFiller(formats, this::chart);
    }

    /** The document of a report. Remarks about omitted rows stand at its end, unless the form has a place for them. */
    public static WordReport of(ReportSource source, FormQueries queries) throws IOException {
        String language = source.language();
        List<String> remarks =
                queries.remarks().stream().map(remark -> remark.in(language)).toList();
        WordReport report = fill(
                source.form().template(language),
                queries,
                Formats.of(source, queries),
                language,
                source.form().file().title().in(language),
                source.form().file().fileName().in(language));
        Stream.of(queries.warnings(), remarks, queries.unreadRemarks())
                .flatMap(List::stream)
                .distinct()
                .forEach(report.remarks::add);
        report.add(queries.formRemarks());
        return report;
    }

    private void add(FormRemarks added) {
        Element body = file.body();
        added.warning().ifPresent(line -> body.insertBefore(bold(line), body.getFirstChild()));
        Element end = Word.children(body, "sectPr").stream().findFirst().orElse(null);
        if (added.heading().isPresent() && !added.texts().isEmpty()) {
            Element heading = bold(added.heading().get());
            WordProperties.put(heading, "pageBreakBefore");
            body.insertBefore(heading, end);
        }
        added.texts().forEach(text -> body.insertBefore(paragraph(text), end));
    }

    private Element bold(Message text) {
        Element paragraph = paragraph(text.in(language));
        Word.children(paragraph, "r").forEach(run -> WordProperties.put(run, "b"));
        return paragraph;
    }

    private Element paragraph(String text) {
        Element paragraph = Word.element(file.body(), "p");
        addText(paragraph, text);
        return paragraph;
    }

    private static void addText(Element paragraph, String content) {
        Element run = paragraph.getOwnerDocument().createElementNS(Word.MAIN, "w:r");
        Element text = paragraph.getOwnerDocument().createElementNS(Word.MAIN, "w:t");
        Word.text(text, content);
        run.appendChild(text);
        paragraph.appendChild(run);
    }

    /**
     * Fills a template.
     *
     * @param title title of the document; may contain placeholders
     * @param fileName what people call it; may contain placeholders; empty: the title
     */
    static WordReport fill(
            Path template, Results queries, Formats formats, String language, String title, String fileName)
            throws IOException {
        WordReport report = new WordReport(WordFile.open(template), queries, formats, language, title, fileName);
        Scope scope = new Scope(queries::result);
        Element body = report.file.body();
        report.filler.fill(body, scope);
        report.file.edges().forEach(edge -> report.filler.fill(edge, scope));
        Word.below(body, "tbl").forEach(new NumberFit(report.filler.cells(), report.file.fontSize())::fit);
        Fields.renew(body, report.file.headings());
        report.contents = Contents.renew(body, report.file.headings());
        report.file.numberDrawings();
        report.file.completePictures();
        return report;
    }

    /** Writes the document. */
    public void write(OutputStream target) throws IOException {
        file.write(title, target);
    }

    /** Whether it has a table of contents, which needs the pages of its headings. */
    public boolean hasContents() {
        return contents.isPresent();
    }

    /**
     * Completes the table of contents after the document was printed.
     *
     * @param pages of all headings, in their order; none if they are not known
     */
    public void completeContents(List<Integer> pages) {
        contents.ifPresent(table -> table.number(pages));
    }

    /** Its title. */
    public String title() {
        return title;
    }

    /** What people call it as a file, without the ending. */
    public String fileName() {
        return fileName;
    }

    /** Its tables and charts, for the workbook. */
    public Outline outline() {
        return Outline.of(file.body(), file.headings(), filler.cells(), charts, remarks, language.equals("ru"));
    }

    @Override
    public void close() {
        file.close();
    }

    private void chart(String name, Scope scope, Element paragraph) {
        double width = width(paragraph) / TWIPS_A_POINT;
        Optional<FormCharts.Picture> picture = pictures.draw(name, scope, width);
        if (picture.isEmpty()) {
            addText(paragraph, pictures.noData());
            return;
        }
        charts.addAll(picture.get().charts());
        double height = picture.get().height();
        try {
            String id = file.addPicture(picture.get().png());
            String xml = """
                    <w:r xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"\
                     xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"\
                     xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"\
                     xmlns:pic="http://schemas.openxmlformats.org/drawingml/2006/picture"\
                     xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"><w:drawing>\
                    <wp:inline distT="0" distB="0" distL="0" distR="0"><wp:extent cx="%1$d" cy="%2$d"/>\
                    <wp:docPr id="1" name="chart"/><a:graphic>\
                    <a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/picture"><pic:pic>\
                    <pic:nvPicPr><pic:cNvPr id="1" name="chart"/><pic:cNvPicPr/></pic:nvPicPr>\
                    <pic:blipFill><a:blip r:embed="%3$s"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>\
                    <pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext cx="%1$d" cy="%2$d"/></a:xfrm>\
                    <a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr></pic:pic></a:graphicData></a:graphic>\
                    </wp:inline></w:drawing></w:r>""".formatted((long) (width * EMU_A_POINT), (long) (height * EMU_A_POINT), id);
            Node run = DocumentHelper.readDocument(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8)))
                    .getDocumentElement();
            paragraph.appendChild(paragraph.getOwnerDocument().importNode(run, true));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SAXException e) {
            throw new IllegalStateException("a picture can't be described", e);
        }
    }

    /** Width of the text around a paragraph, in twentieths of a point. */
    private double width(Element paragraph) {
        Element cell = Word.around(paragraph, "tc");
        Element table = Word.around(paragraph, "tbl");
        if (cell != null && table != null) {
            double width = new TableGrid(table).width(cell);
            if (width > CELL_MARGINS) {
                return width - CELL_MARGINS;
            }
        }
        for (Element section : Word.below(file.body(), "sectPr")) {
            if ((paragraph.compareDocumentPosition(section) & Node.DOCUMENT_POSITION_FOLLOWING) != 0
                    && !Word.below(section, "pgSz").isEmpty()
                    && !Word.below(section, "pgMar").isEmpty()) {
                Element page = Word.below(section, "pgSz").get(0);
                Element margins = Word.below(section, "pgMar").get(0);
                return Double.parseDouble(Word.attribute(page, "w"))
                        - Double.parseDouble(Word.attribute(margins, "left"))
                        - Double.parseDouble(Word.attribute(margins, "right"));
            }
        }
        return USUAL_WIDTH;
    }
}
