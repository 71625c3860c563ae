package io.landfall.format.xlsx;

import static io.landfall.format.OfficeFiles.cells;
import static io.landfall.format.OfficeFiles.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.message.Message;
import io.landfall.format.container.Container;
import io.landfall.format.container.ZipParts;
import io.landfall.format.sheet.BookBuilder;
import io.landfall.format.sheet.BookFormat;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.Original;
import io.landfall.format.xml.XmlPartReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;

/** The scanners give what the general parser gives, and do not give up on usual XML. */
class SheetScannerTest {
    private static final int TEXTS = 12_000;

    private final Random random = new Random(48);

    /** Decodes in one way only. */
    private record OneWay(boolean scans, String sheet) implements BookFormat {
        @Override
        public FileFormat id() {
            return FileFormat.XLSX;
        }

        @Override
        public boolean recognises(Container.Document document, String head) {
            return true;
        }

        @Override
        public Optional<Message> missingEnd(Upload upload) {
            return Optional.empty();
        }

        @Override
        public void decode(Original data, ContentLimits limits, BookBuilder book) throws IOException {
            ZipParts parts = new ZipParts(data, limits);
            CellFormats formats = CellFormats.read(new Workbook(parts, book));
            book.sheet("s", false);
            try (InputStream texts = parts.open("xl/sharedStrings.xml");
                    InputStream rows = parts.open(sheet)) {
                if (scans) {
                    new SheetScanner(rows, SharedStrings.scan(texts), formats, book).scan();
                } else {
                    new SheetRows(SharedStrings.parse(new XmlPartReader(texts)), formats, book)
                            .parse(new XmlPartReader(rows));
                }
            } catch (UnusualXmlException e) {
                throw new AssertionError("the scanner gave up", e);
            }
        }
    }

    private static void assertSame(byte[] file, String sheet, int rows) throws IOException {
        List<String> parsed = cells(new OneWay(false, sheet), new BytesOriginal(file));
        List<String> scanned = cells(new OneWay(true, sheet), new BytesOriginal(file));
        assertThat(List.of(parsed.size(), scanned.size())).containsOnly(rows + 1);
        for (int i = 0; i <= rows; i++) {
            assertThat(scanned.get(i)).isEqualTo(parsed.get(i));
        }
    }

    @Test
    void agreesOnRandomPartsOfManyWindows() throws IOException {
        String sheet =
                "<?xml version=\"1.0\"?>\r\n<worksheet xmlns=\"m\" xmlns:x14ac=\"x\"><cols><col min=\"1\"/></cols><sheetData>"
                        + joined(9_000, this::row)
                        + "</sheetData><mergeCells><mergeCell ref=\"A2:A9\"/></mergeCells><rowBreaks/></worksheet>";
        String texts = "<sst count=\"1\"><si><t>" + "x".repeat(500) + "</t></si>"
                + joined(TEXTS, i -> runs("si") + space()) + "</sst>";
        assertThat(sheet.length()).as("enough for reading ahead").isGreaterThan(4 << 20);
        assertSame(xlsx(sheet, texts), "xl/sheet.xml", 9_000);
    }

    /** With the attributes of Excel or LibreOffice. The long first cells together need the temporary file. */
    private String row(int index) {
        int line = 2 * index + 2;
        return "<row"
                + shuffled(
                        " r=\"" + line + "\"",
                        any("", " hidden=\"1\"", " hidden=\"false\"", " hidden=\"true\""),
                        any(
                                "",
                                " spans=\"1:9\" x14ac:dyDescent=\"0.25\"",
                                " customFormat=\"false\" ht=\"12.8\" outlineLevel=\"0\""))
                + "><c t=\"s\"><v>0</v></c>" + joined(9, i -> space() + cell(Sheet.letters(3 * i + 3) + line))
                + "</row>" + any("", "\n", "<row/>");
    }

    private String cell(String reference) {
        String type = any("", "n", "s", "inlineStr", "str", "b", "e", "d");
        String value = switch (type) {
            case "s" -> String.valueOf(random.nextInt(TEXTS));
            case "str" -> text();
            case "b" -> any("0", "1");
            case "e" -> "#N/A";
            case "d" -> any("2026-03-01", "2026-03-01T10:00:00Z");
            default -> any("", "0", "17", " 5 ", "-1.5E-3", String.valueOf(random.nextDouble() * 50_000));
        };
        String start = "<c"
                + shuffled(
                        any("", " r=\"" + reference + "\""),
                        any("", " s=\"" + random.nextInt(6) + "\""),
                        type.isEmpty() ? " cm=\"1\"" : " t=\"" + type + "\"");
        return start
                + (random.nextInt(10) == 0
                        ? any("/>", " />", "></c>", "><f>A1</f></c>", "><f>A1</f><v/></c>")
                        : ">"
                                + any(
                                        "",
                                        "",
                                        "<f>SUM(D1:D3)</f>",
                                        "<f aca=\"false\">A1&amp;\"x\"</f>",
                                        "<f t=\"shared\" si=\"0\"/>")
                                + space() + (type.equals("inlineStr") ? runs("is") : "<v>" + value + "</v>") + "</c>");
    }

    private String runs(String element) {
        String plain = any("<t>", "<t xml:space=\"preserve\">") + text() + "</t>";
        String rich = any("<t/>", "<r><rPr><b/></rPr>" + plain + "</r><r><t>x</t></r>", plain + "<rPh><t>no</t></rPh>");
        return "<" + element + ">" + space() + (random.nextInt(80) == 0 ? rich : plain) + "</" + element + ">";
    }

    private String text() {
        return joined(
                random.nextInt(6),
                i -> any("tea~чай~€~😀~ ~\r\n~\r~\t~&amp;~&lt;row&gt;~&quot;~&#13;~&#x416;~&#95;~x000D_~_x005F_~_~>"
                        .split("~")));
    }

    private String space() {
        return any("", "", " ", "\r\n\t");
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String shuffled(String... attributes) {
        Collections.shuffle(Arrays.asList(attributes), random);
        return String.join("", attributes);
    }

    private static String joined(int count, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining());
    }

    @Test
    void scansWhatPoiWrites() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (XSSFWorkbook book = new XSSFWorkbook()) {
            var row = book.createSheet().createRow(3);
            row.createCell(0).setCellValue(" a & б ");
            row.createCell(1).setCellValue(1e-9);
            row.createCell(2).setCellValue(true);
            row.createCell(3).setCellFormula("B4*2");
            row.setZeroHeight(true);
            book.write(file);
        }
        assertSame(file.toByteArray(), "xl/worksheets/sheet1.xml", 1);
    }

    @Test
    void leavesUnusualXmlToTheParserWithoutRepeatingRows() throws IOException {
        for (String cell : List.of(
                "<c r='A2'><v>2</v></c>",
                "<c\nr = \"A2\"><v>2</v></c>",
                "<!-- <c><v>9</v></c> --><c><v>2</v></c>",
                "<c><v><![CDATA[2]]></v></c>",
                "<x:c xmlns:x=\"m\"><x:v>2</x:v></x:c>",
                " ".repeat(300_000) + "<c><v>2</v></c>")) {
            assertThat(cells(xlsx(
                            "<w><sheetData><row><c t=\"s\"><v>1</v></c></row><row>" + cell + "</row></sheetData></w>",
                            "<sst><si/><si><t>a</t></si></sst>")))
                    .containsExactly("s", "1: a", "2: NUMBER 2");
        }
    }
}
