package io.landfall.report.consolidation;

import io.landfall.contract.reading.Table;
import io.landfall.report.template.ZipParts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.poi.ooxml.util.DocumentHelper;
import org.apache.poi.ss.util.CellAddress;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** The lines above the header of files that lend no layout. They name the form and its unit. */
final class PlainTitles {
    private PlainTitles() {}

    static NavigableMap<CellAddress, String> ofText(String text, Table table) {
        NavigableMap<CellAddress, String> title = new TreeMap<>();
        List<String> lines =
                text.lines().limit(Math.max(0, table.lines().header() - 1)).toList();
        String delimiter = Pattern.quote(String.valueOf(table.syntax().delimiter()));
        for (int row = 0; row < lines.size(); row++) {
            String line = lines.get(row).replaceAll(delimiter + "(?! )|[\"\\p{Cf}\\t]", " ");
            if (line.chars().anyMatch(Character::isISOControl)) {
                return new TreeMap<>(); // the file is compressed
            }
            Sheets.put(title, new CellAddress(row, 0), line.strip().replaceAll(" +", " "));
        }
        return title;
    }

    static NavigableMap<CellAddress, String> ofOds(byte[] file, Table table) throws IOException {
        try (ZipArchiveInputStream parts = ZipParts.of(file)) {
            for (ZipEntry part = parts.getNextEntry(); part != null; part = parts.getNextEntry()) {
                if (part.getName().equals("content.xml")) {
                    byte[] xml = parts.readNBytes(Sheets.MAX_BYTES);
                    return above(
                            table,
                            DocumentHelper.readDocument(new ByteArrayInputStream(xml))
                                    .getDocumentElement());
                }
            }
            return new TreeMap<>();
        } catch (SAXException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static NavigableMap<CellAddress, String> above(Table table, Element content) {
        NavigableMap<CellAddress, String> title = new TreeMap<>();
        Iterator<Element> rows = inside(content, "table")
                .filter(sheet -> List.of("", sheet.getAttribute("table:name"))
                        .contains(table.syntax().sheet()))
                .flatMap(sheet -> inside(sheet, "table-row"))
                .iterator();
        int at = 0;
        while (at < table.lines().header() - 1 && rows.hasNext()) {
            Element row = rows.next();
            Sheets.put(
                    title,
                    new CellAddress(at, 0),
                    inside(row, "p")
                            .filter(text ->
                                    "table-cell".equals(text.getParentNode().getLocalName())) // no comments
                            .map(Element::getTextContent)
                            .collect(Collectors.joining(" ")));
            String repeated = row.getAttribute("table:number-rows-repeated");
            at += repeated.isEmpty() ? 1 : Integer.parseInt(repeated);
        }
        return title;
    }

    private static Stream<Element> inside(Element parent, String name) {
        NodeList all = parent.getElementsByTagNameNS("*", name);
        return IntStream.range(0, all.getLength()).mapToObj(i -> (Element) all.item(i));
    }
}
