package io.landfall.cli.combine.generated;

import io.landfall.cli.combine.generated.Line.Role;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes a sheet as XLSX. It uses no library, so that formulas have their results and equal sheets give equal bytes. */
final class WorkbookWriter {
    private static final String MAIN = " xmlns=\"http://schemas.openxmlformats.org/spreadsheetml/2006/main\"";
    private static final String RELATIONS = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private static final LocalDate DAY_ZERO = LocalDate.of(1899, 12, 30);
    private static final Set<Role> BOLD = Set.of(Role.HEADER, Role.HEADING, Role.SUBTOTAL, Role.TOTAL);

    // Built-in number formats.
    private static final int GENERAL = 0;
    private static final int CENTS = 4;
    private static final int DATE = 14;

    private final Sheet sheet;
    private final List<String> styles;
    private final List<String> strings;

    private WorkbookWriter(Sheet sheet, List<String> styles, List<String> strings) {
        this.sheet = sheet;
        this.styles = styles;
        this.strings = strings;
    }

    static byte[] write(Sheet sheet) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            List<String> styles = new ArrayList<>(List.of("<xf numFmtId=\"0\" fontId=\"0\"/>"));
            new WorkbookWriter(sheet, styles, new ArrayList<>()).write(zip);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void write(ZipOutputStream zip) throws IOException {
        StringBuilder names = new StringBuilder();
        StringBuilder parts = new StringBuilder();
        List<Sheet> sheets = new ArrayList<>(List.of(sheet));
        sheets.addAll(sheet.furtherSheets);
        for (int number = 1; number <= sheets.size(); number++) {
            names.append("<sheet name=\"%s\" sheetId=\"%d\" r:id=\"sheet%d\"/>"
                    .formatted(sheets.get(number - 1).name, number, number));
            parts.append(relation("sheet" + number, "worksheet", "worksheets/sheet" + number + ".xml"));
        }
        put(zip, "[Content_Types].xml", contentTypes(sheets.size()));
        put(zip, "_rels/.rels", relations(relation("officeDocument", "xl/workbook.xml")));
        put(
                zip,
                "xl/workbook.xml",
                "<workbook" + MAIN + " xmlns:r=\"" + RELATIONS + "\"><sheets>" + names + "</sheets></workbook>");
        put(
                zip,
                "xl/_rels/workbook.xml.rels",
                relations(parts + relation("styles", "styles.xml") + relation("sharedStrings", "sharedStrings.xml")));
        for (int number = 1; number <= sheets.size(); number++) {
            WorkbookWriter each = new WorkbookWriter(sheets.get(number - 1), styles, strings);
            put(
                    zip,
                    "xl/worksheets/sheet" + number + ".xml",
                    "<worksheet" + MAIN + ">" + each.rows() + each.merges() + "</worksheet>");
        }
        put(zip, "xl/sharedStrings.xml", "<sst" + MAIN + ">" + String.join("", strings) + "</sst>");
        put(
                zip,
                "xl/styles.xml",
                "<styleSheet" + MAIN + "><fonts count=\"2\"><font/><font><b/></font></fonts>"
                        + "<fills count=\"1\"><fill><patternFill patternType=\"none\"/></fill></fills>"
                        + "<borders count=\"1\"><border/></borders><cellXfs count=\"" + styles.size() + "\">"
                        + String.join("", styles) + "</cellXfs></styleSheet>");
    }

    private String rows() {
        StringBuilder xml = new StringBuilder("<sheetData>");
        for (Line line : sheet.lines) {
            xml.append("<row r=\"").append(sheet.lines.indexOf(line) + 1).append("\">");
            sheet.columns.stream()
                    .filter(field -> !line.shown(field).isEmpty())
                    .forEach(field -> xml.append(cell(line, field)));
            xml.append("</row>");
        }
        return xml.append("</sheetData>").toString();
    }

    private String cell(Line line, Field field) {
        Cell cell = line.shown(field);
        boolean typed = !sheet.hasAny(Habit.VALUES_AS_TEXT);
        if (typed && cell instanceof Cell.Day day) {
            return start(line, field, DATE) + "><v>" + ChronoUnit.DAYS.between(DAY_ZERO, day.date()) + "</v></c>";
        }
        if (typed && cell instanceof Cell.Figure figure) {
            return start(line, field, figure.value().scale() == 0 ? GENERAL : CENTS) + ">" + formula(line, field)
                    + "<v>" + figure.value().stripTrailingZeros().toPlainString() + "</v></c>";
        }
        String text = TextWriter.spell(sheet, line, field).replace("&", "&amp;").replace("<", "&lt;");
        return start(line, field, GENERAL) + " t=\"s\"><v>" + index(strings, "<si><t>" + text + "</t></si>")
                + "</v></c>";
    }

    private String start(Line line, Field field, int format) {
        int font = sheet.hasAny(Habit.BOLD) && BOLD.contains(line.role) ? 1 : 0;
        int indent = TextWriter.indent(sheet, line, field);
        String style =
                "<xf numFmtId=\"" + format + "\" fontId=\"" + font + "\" applyNumberFormat=\"1\" applyFont=\"1\">"
                        + (indent == 0 ? "" : "<alignment horizontal=\"left\" indent=\"" + indent + "\"/>") + "</xf>";
        return "<c r=\"" + address(line, field) + "\" s=\"" + index(styles, style) + "\"";
    }

    /** SUBTOTAL skips other subtotals in its range. A range with a repeated header, which may hold numbers, gets no formula. */
    private String formula(Line line, Field field) {
        if (!sheet.hasAny(Habit.FORMULAS) || line.parts.isEmpty() || sheet.hasAny(Habit.REPEATED_HEADER)) {
            return "";
        }
        String range = address(line.parts.get(0), field) + ":" + address(Sheet.last(line.parts), field);
        return "<f>" + (sheet.lines(Role.SUBTOTAL).isEmpty() ? "SUM(" : "SUBTOTAL(9,") + range + ")</f>";
    }

    private String merges() {
        List<String> merges = sheet.spans.stream()
                .filter(span -> sheet.hasAny(Habit.MERGED_CELLS) && canMerge(span))
                .map(span -> "<mergeCell ref=\"" + address(span.top(), span.left()) + ":"
                        + address(span.bottom(), span.right()) + "\"/>")
                .toList();
        return merges.isEmpty() ? "" : "<mergeCells>" + String.join("", merges) + "</mergeCells>";
    }

    /** A span has several cells, and does not cross lines that a later habit has put into it. */
    private boolean canMerge(Sheet.Span span) {
        List<Line> lines = sheet.lines.subList(sheet.lines.indexOf(span.top()), sheet.lines.indexOf(span.bottom()) + 1);
        return (lines.size() > 1 || span.left() != span.right())
                && lines.stream().allMatch(line -> line.role == span.top().role);
    }

    private String address(Line line, Field field) {
        return Character.toString('A' + sheet.columns.indexOf(field)) + (sheet.lines.indexOf(line) + 1);
    }

    private static int index(List<String> known, String entry) {
        if (!known.contains(entry)) {
            known.add(entry);
        }
        return known.indexOf(entry);
    }

    private static String contentTypes(int sheets) {
        String worksheets = IntStream.rangeClosed(1, sheets)
                .mapToObj(number -> contentType("worksheets/sheet" + number, "worksheet"))
                .collect(Collectors.joining());
        return "<Types xmlns=\"http://schemas.openxmlformats.org/package/2006/content-types\">"
                + "<Default Extension=\"rels\" ContentType=\"application/vnd.openxmlformats-package.relationships+xml\"/>"
                + contentType("workbook", "sheet.main") + worksheets
                + contentType("styles", "styles") + contentType("sharedStrings", "sharedStrings") + "</Types>";
    }

    private static String contentType(String part, String type) {
        return "<Override PartName=\"/xl/" + part + ".xml\" ContentType=\"application/"
                + "vnd.openxmlformats-officedocument.spreadsheetml." + type + "+xml\"/>";
    }

    private static String relations(String entries) {
        return "<Relationships xmlns=\"http://schemas.openxmlformats.org/package/2006/relationships\">" + entries
                + "</Relationships>";
    }

    private static String relation(String type, String target) {
        return relation(type, type, target);
    }

    private static String relation(String id, String type, String target) {
        return "<Relationship Id=\"" + id + "\" Type=\"" + RELATIONS + "/" + type + "\" Target=\"" + target + "\"/>";
    }

    private static void put(ZipOutputStream zip, String name, String xml) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDate.of(2026, 1, 1).atStartOfDay());
        zip.putNextEntry(entry);
        zip.write(("<?xml version=\"1.0\" encoding=\"UTF-8\" standalone=\"yes\"?>\n" + xml)
                .getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }
}
