package io.landfall.report;

import io.landfall.contract.form.saved.FormArchive;
import io.landfall.contract.form.saved.FormRefusedException;
import io.landfall.contract.message.Message;
import io.landfall.report.template.ZipParts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.poi.ooxml.util.DocumentHelper;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.exceptions.OpenXML4JRuntimeException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;
import org.apache.poi.openxml4j.opc.TargetMode;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Refuses templates that would make LibreOffice read other files or addresses. */
final class UploadedTemplates {
    private static final long MAX_UNPACKED_BYTES = 50 << 20;
    private static final Pattern MARK = Pattern.compile("\\{\\{[^{}\\v]{0,120}}{0,2}");
    private static final Pattern LINKING_FIELD =
            Pattern.compile("(?i)\\b(INCLUDETEXT|INCLUDEPICTURE|DDE|DDEAUTO|WEBSERVICE)\\b");

    private UploadedTemplates() {}

    /** Returns the names of those without marks: empty workbooks, or finished reports. */
    static List<String> check(FormArchive upload) {
        List<String> unmarked = new ArrayList<>();
        for (String name :
                upload.names().stream().filter(FormArchive::isTemplate).toList()) {
            try {
                if (!check(name, upload.file(name).orElseThrow())) {
                    unmarked.add(name);
                }
            } catch (IOException
                    | SAXException
                    | InvalidFormatException
                    | OpenXML4JRuntimeException
                    | IllegalArgumentException e) {
                throw new FormRefusedException(Message.of("builder.unreadable").with("file", name), e);
            }
        }
        return unmarked;
    }

    /** Returns whether it has marks. */
    private static boolean check(String name, byte[] template)
            throws IOException, SAXException, InvalidFormatException {
        if (ZipParts.exceed(template, MAX_UNPACKED_BYTES)) { // POI unpacks all parts into memory
            throw FormArchive.tooLarge();
        }
        OPCPackage file = OPCPackage.open(new ByteArrayInputStream(template));
        try {
            boolean hasMarks = false;
            for (PackagePart part : file.getParts()) {
                if (!part.isRelationshipPart()) {
                    Optional<Element> xml = xml(part);
                    if (hasLinks(part)
                            || xml.filter(UploadedTemplates::hasLinkingFields).isPresent()) {
                        throw new FormRefusedException(Message.of("builder.linked")
                                .with("file", name)
                                .with("part", part.getPartName().getName()));
                    }
                    hasMarks |= xml.filter(root -> root.getTextContent().contains("{{"))
                            .isPresent();
                }
            }
            return hasMarks;
        } finally {
            file.revert();
        }
    }

    /** The marks of a checked template that no filler reaches. A chart's copies of cells are none. */
    static List<Message> unfilled(FormArchive alone) throws IOException {
        String name = alone.names().get(0);
        byte[] template = alone.file(name).orElseThrow();
        List<String> marks = new ArrayList<>();
        try (ZipArchiveInputStream parts = ZipParts.of(template)) {
            for (ZipEntry part = parts.getNextEntry(); part != null; part = parts.getNextEntry()) {
                if (part.getName().matches("\\w+/(drawings|charts|diagrams|comments).*\\.xml")) {
                    NodeList runs = DocumentHelper.readDocument(new ByteArrayInputStream(parts.readAllBytes()))
                            .getElementsByTagNameNS("*", "t");
                    String text = IntStream.range(0, runs.getLength())
                            .mapToObj(i -> runs.item(i).getTextContent())
                            .collect(Collectors.joining());
                    MARK.matcher(text).results().forEach(mark -> marks.add(mark.group()));
                }
            }
        } catch (SAXException e) {
            throw new FormRefusedException(Message.of("builder.unreadable").with("file", name), e);
        }
        return marks.stream()
                .distinct()
                .map(mark -> Message.of("own-form.unfilled").with("mark", mark))
                .toList();
    }

    private static Optional<Element> xml(PackagePart part) throws IOException, SAXException {
        if (!part.getContentType().matches(".*(wordprocessingml|spreadsheetml|drawing).*\\+xml")) {
            return Optional.empty();
        }
        try (InputStream in = part.getInputStream()) {
            return Optional.of(DocumentHelper.readDocument(in).getDocumentElement());
        }
    }

    /** Word notes the .dotx that a document was made from; neither that nor a hyperlink is opened for printing. */
    private static boolean hasLinks(PackagePart part) throws InvalidFormatException {
        for (PackageRelationship link : part.getRelationships()) {
            String type = link.getRelationshipType();
            if (type.endsWith("/aFChunk")
                    || (link.getTargetMode() == TargetMode.EXTERNAL
                            && !type.matches(".*/(hyperlink|attachedTemplate)"))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasLinkingFields(Element root) {
        StringBuilder code = new StringBuilder();
        NodeList all = root.getElementsByTagNameNS("*", "*");
        int count = all.getLength();
        for (int i = 0; i < count; i++) {
            Element element = (Element) all.item(i);
            code.append(
                    switch (element.getLocalName()) {
                        case "instrText" -> element.getTextContent();
                        case "f", "fldChar" -> " " + element.getTextContent();
                        case "fldSimple" -> " " + element.getAttributeNS(element.getNamespaceURI(), "instr") + " ";
                        default -> "";
                    });
        }
        return LINKING_FIELD.matcher(code).find();
    }
}
