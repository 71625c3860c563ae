package io.landfall.report.template;

import io.landfall.contract.message.Message;
import io.landfall.report.form.ReportRefusedException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.poi.UnsupportedFileFormatException;
import org.apache.poi.ooxml.util.DocumentHelper;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JRuntimeException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.opc.PackageRelationshipCollection;
import org.apache.poi.openxml4j.opc.PackageRelationshipTypes;
import org.apache.poi.openxml4j.opc.PackagingURIHelper;
import org.apache.poi.openxml4j.opc.StreamHelper;
import org.apache.poi.openxml4j.opc.TargetMode;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.xml.sax.SAXException;

/** A Word file whose texts are changed. */
final class WordFile implements AutoCloseable {
    private static final int WORD_FONT_SIZE = 20;
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships/";

    private final OPCPackage file;
    private final PackagePart main;
    private final Document text;
    private final Map<PackagePart, Document> edges = new LinkedHashMap<>();
    private final Document styles;
    private final Map<PackagePart, CompletableFuture<byte[]>> pictures = new LinkedHashMap<>();
    private CompletableFuture<byte[]> lastPicture = CompletableFuture.completedFuture(new byte[0]);

    private WordFile(OPCPackage file) throws InvalidFormatException, IOException, SAXException {
        this.file = file;
        PackageRelationshipCollection core = file.getRelationshipsByType(PackageRelationshipTypes.CORE_DOCUMENT);
        if (core.isEmpty()) {
            throw new InvalidFormatException("it has no text");
        }
        this.main = file.getPart(core.getRelationship(0));
        this.text = read(main);
        for (String kind : List.of("header", "footer", "footnotes", "endnotes")) {
            for (PackageRelationship relation : main.getRelationshipsByType(RELATIONS + kind)) {
                PackagePart part = main.getRelatedPart(relation);
                edges.put(part, read(part));
            }
        }
        this.styles = read(main.getRelatedPart(
                main.getRelationshipsByType(RELATIONS + "styles").getRelationship(0)));
    }

    /**
     * Opens a template.
     *
     * @throws ReportRefusedException if it is no Word document
     */
    static WordFile open(Path template) throws IOException {
        if (!Files.isRegularFile(template)) {
            throw new ReportRefusedException(Message.of("report.no-template").with("path", template));
        }
        try (InputStream bytes = Files.newInputStream(template)) {
            return new WordFile(OPCPackage.open(bytes));
        } catch (InvalidFormatException | OpenXML4JRuntimeException | UnsupportedFileFormatException | SAXException e) {
            throw new ReportRefusedException(
                    Message.of("report.bad-template").with("path", template).with("error", e.getMessage()), e);
        }
    }

    Element body() {
        return Word.children(text.getDocumentElement(), "body").get(0);
    }

    /** Headers, footers, and each footnote and endnote. */
    List<Element> edges() {
        return edges.values().stream()
                .map(Document::getDocumentElement)
                .flatMap(part -> part.getLocalName().endsWith("notes") ? Word.children(part).stream() : Stream.of(part))
                .toList();
    }

    Headings headings() {
        return new Headings(styles.getDocumentElement());
    }

    /** Word may call a file unreadable in which two drawings have one id, also if one of them is in a header or a note. */
    void numberDrawings() {
        int id = 1;
        for (Element part : Stream.concat(Stream.of(body()), edges().stream()).toList()) {
            for (Element place : Word.below(part, Word.DRAWING, "docPr")) {
                place.setAttribute("id", Integer.toString(id++));
            }
        }
    }

    /** The size of usual text, in half points. */
    int fontSize() {
        Element all = styles.getDocumentElement();
        int ofDocument = Word.below(all, "rPrDefault").stream()
                .mapToInt(usual -> TableGrid.number(usual, "rPr", "sz", WORD_FONT_SIZE))
                .findFirst()
                .orElse(WORD_FONT_SIZE);
        return Word.children(all, "style").stream()
                .filter(style -> Word.attribute(style, "type").equals("paragraph")
                        && Word.attribute(style, "default").equals("1"))
                .mapToInt(style -> TableGrid.number(style, "rPr", "sz", ofDocument))
                .findFirst()
                .orElse(ofDocument);
    }

    /** Draws a picture in the background while further queries run, and returns the name by which the text refers to it. */
    String addPicture(Supplier<byte[]> png) throws IOException {
        try {
            PackagePart picture = file.createPart(
                    PackagingURIHelper.createPartName("/word/media/landfall" + (pictures.size() + 1) + ".png"),
                    "image/png");
            lastPicture = lastPicture.thenApplyAsync(before -> png.get());
            pictures.put(picture, lastPicture);
            return main.addRelationship(picture.getPartName(), TargetMode.INTERNAL, RELATIONS + "image")
                    .getId();
        } catch (InvalidFormatException e) {
            throw new IOException("can't add a picture", e);
        }
    }

    /** Waits for the pictures and stores them. */
    void completePictures() throws IOException {
        for (Map.Entry<PackagePart, CompletableFuture<byte[]>> picture : pictures.entrySet()) {
            try (OutputStream target = picture.getKey().getOutputStream()) {
                target.write(picture.getValue().join());
            }
        }
    }

    /** Writes the file; the same content gives the same bytes. */
    void write(String title, OutputStream target) throws IOException {
        describe(title);
        write(main, text);
        for (Map.Entry<PackagePart, Document> edge : edges.entrySet()) {
            write(edge.getKey(), edge.getValue());
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        file.save(bytes);
        TimelessZip.copy(bytes.toByteArray(), target);
    }

    private void describe(String title) throws IOException {
        try {
            file.getPackageProperties().setTitleProperty(title);
            file.getPackageProperties().setCreatorProperty("Landfall");
            file.getPackageProperties().setModifiedProperty(Optional.empty());
        } catch (InvalidFormatException e) {
            throw new IOException("can't describe the document", e);
        }
    }

    @Override
    public void close() {
        file.revert();
    }

    private static Document read(PackagePart part) throws IOException, SAXException {
        try (InputStream stream = part.getInputStream()) {
            return DocumentHelper.readDocument(stream);
        }
    }

    private static void write(PackagePart part, Document document) throws IOException {
        try (OutputStream target = part.getOutputStream()) {
            StreamHelper.saveXmlInStream(document, target);
        }
    }
}
