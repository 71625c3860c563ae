package io.landfall.report.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.form.ChartFile;
import io.landfall.contract.message.Message;
import io.landfall.report.DocumentTexts;
import io.landfall.report.document.Cell;
import io.landfall.report.form.ReportRefusedException;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.Results;
import io.landfall.report.xlsx.WorkbookReport;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.poi.xwpf.usermodel.XWPFParagraph;
import org.apache.poi.xwpf.usermodel.XWPFTable;
import org.apache.poi.xwpf.usermodel.XWPFTableCell;
import org.apache.poi.xwpf.usermodel.XWPFTableRow;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Fills small templates with results that no query made. */
class WordReportTest {
    private static final String MARKUP = "<w:p/>&amp; {{phases.name}} =1+1";
    private static final Map<String, ResultTable> RESULTS = Map.of(
            "large",
            table("large", "sum", row(new BigDecimal("1234567890123.45"))),
            "phases",
            table("phases", "no, name, height", row(1, "climb", 12.345), row(2, "descent", 7.0)),
            "extremes",
            table(
                    "extremes",
                    "no, channel, highest, digits",
                    row(1, "load", new BigDecimal("2.25"), 1),
                    row(2, "load", new BigDecimal("1.05"), 1),
                    row(2, "speed", new BigDecimal("300"), 0)),
            "nothing",
            table("nothing", "x"),
            "hostile",
            table("hostile", "text, day", row(MARKUP, LocalDate.of(2026, 1, 31))));

    @TempDir
    private Path folder;

    @Test
    void putsValuesIntoSentencesInTheSignsOfTheLanguage() throws IOException {
        Path template = template("First {{phases.name}} up to {{phases.height}}, on {{ hostile.day }}: {{nothing.x}}.");

        assertThat(lines(template, "en")).containsExactly("First climb up to 12.345, on 2026-01-31: –.");
        assertThat(lines(template, "ru")).containsExactly("First climb up to 12,345, on 31.01.2026: –.");
    }

    @Test
    void repeatsWhatIsBetweenMarksWithTheRowsThatBelongToIt() throws IOException {
        Path template = template(
                "{{#phases}}",
                "Phase {{phases.name}}",
                "{{#extremes}}{{extremes.channel}} {{extremes.highest}}{{/extremes}}",
                "{{/phases}}",
                "End");

        assertThat(lines(template, "en"))
                .containsExactly("Phase climb", "load 2.3", "Phase descent", "load 1.1", "speed 300", "End");
    }

    @Test
    void leavesOutWhatHasNoRows() throws IOException {
        Path template = template(
                "{{?nothing}}",
                "A {{nothing.x}}",
                "{{/nothing}}",
                "{{^nothing}}",
                "None",
                "{{/nothing}}",
                "{{?phases}}",
                "B",
                "{{/phases}}");

        assertThat(lines(template, "en")).containsExactly("None", "B");
    }

    @Test
    void repeatsRowsOfATableAlsoInGroups() throws IOException {
        Path template = template(document -> {
            XWPFTable table = DocumentTexts.table(document, 3, 2);
            table.getRow(0).getCell(0).setText("Channel");
            table.getRow(0).getCell(1).setText("Highest");
            table.getRow(1).getCell(0).setText("{{#phases}}{{phases.name}}");
            table.getRow(2).getCell(0).setText("{{extremes.channel}}");
            table.getRow(2).getCell(1).setText("{{extremes.highest}}{{/phases}}");
        });

        assertThat(lines(template, "en"))
                .containsExactly("Channel|Highest", "climb|", "load|2.3", "descent|", "load|1.1", "speed|300");
    }

    @Test
    void neverTakesTextForMarkupPlaceholdersOrFormulas() throws IOException {
        Path template = template(document -> {
            XWPFTable table = DocumentTexts.table(document, 1, 1);
            table.getRow(0).getCell(0).setText("{{hostile.text}}");
        });

        assertThat(lines(template, "en")).containsExactly(MARKUP);
        ByteArrayOutputStream workbook = new ByteArrayOutputStream();
        try (WordReport report = fill(template, "en")) {
            WorkbookReport.write("a", report.outline(), workbook);
        }
        try (XSSFWorkbook read = new XSSFWorkbook(OfficeSchemas.valid(workbook.toByteArray()))) {
            assertThat(read.getSheetAt(0).getRow(2).getCell(0).getCellType()).isEqualTo(CellType.STRING);
            assertThat(read.getSheetAt(0).getRow(2).getCell(0).getStringCellValue())
                    .isEqualTo(MARKUP);
        }
        assertThat(new Cell.Text("a\u0000b\nc\u202Ed\uD800e").shown()).isEqualTo("a b c\uFFFDd\uFFFDe");
    }

    @Test
    void fillsAPlaceholderThatWordCutIntoRuns() throws IOException {
        Path template = template(document -> {
            XWPFParagraph paragraph = document.createParagraph();
            for (String part : List.of("Phase {{pha", "ses.na", "me}}!")) {
                paragraph.createRun().setText(part);
            }
        });

        assertThat(lines(template, "en")).containsExactly("Phase climb!");
    }

    /** Fifteen digits and a point of Arial at 10 pt take 15 × 5.56 + 2.78 pt, which is 1724 twips, and the margins of a cell 216. */
    @Test
    void widensAColumnOrShrinksItsLettersSoThatNoNumberBreaks() throws IOException {
        XWPFTableRow widened = fitted(4000, 1000);
        assertThat(widened.getCell(1).getWidth()).isBetween(1940, 2000);
        assertThat(widened.getCell(0).getWidth() + widened.getCell(1).getWidth())
                .isEqualTo(5000);
        assertThat(fitted(3000, 2000).getCell(1).getWidth()).isEqualTo(2000);

        XWPFTableCell shrunk = fitted(1000, 1000).getCell(1);
        double points = shrunk.getParagraphs().get(0).getRuns().get(0).getFontSizeAsDouble();
        assertThat(172.4 * points + 216).isLessThan(shrunk.getWidth());
    }

    private XWPFTableRow fitted(int... widths) throws IOException {
        Path template = template(document -> {
            XWPFTable table = DocumentTexts.table(document, 1, 2);
            for (int i = 0; i < 2; i++) {
                table.getCTTbl().getTblGrid().addNewGridCol().setW(widths[i]);
                table.getRow(0).getCell(i).setWidth(Integer.toString(widths[i]));
                table.getRow(0).getCell(i).setText(i == 0 ? "Sum" : "{{large.sum}}");
            }
        });
        return new XWPFDocument(OfficeSchemas.valid(written(template)))
                .getTables()
                .get(0)
                .getRow(0);
    }

    @Test
    void givesTheSameBytesForTheSameContent() throws IOException {
        Path template = template("{{phases.name}}");
        assertThat(written(template)).isEqualTo(written(template));
    }

    @Test
    void saysWhatIsWrongWithATemplate() throws IOException {
        assertRefused(template("{{phases.nam}}"), "{{phases.nam}}: phases has no column nam; it has no, name, height");
        assertRefused(template("{{#phases}}", "A"), "{{#phases}} has no end; put {{/phases}} behind it");
        assertRefused(template("{{/phases}}"), "{{/phases}} has no beginning");
        assertRefused(Files.writeString(folder.resolve("text.docx"), "no zip"), "text.docx is no Word document");
        assertRefused(folder.resolve("gone.docx"), "gone.docx is missing");
    }

    private void assertRefused(Path template, String message) {
        assertThatThrownBy(() -> lines(template, "en"))
                .isInstanceOf(ReportRefusedException.class)
                .hasMessageContaining(message);
    }

    private interface Content {
        void writeTo(XWPFDocument document);
    }

    private Path template(String... paragraphs) throws IOException {
        return template(document -> Stream.of(paragraphs)
                .forEach(text -> document.createParagraph().createRun().setText(text)));
    }

    private Path template(Content content) throws IOException {
        Path file = Files.createTempFile(folder, "template", ".docx");
        try (XWPFDocument document = new XWPFDocument();
                OutputStream target = Files.newOutputStream(file)) {
            document.createStyles();
            content.writeTo(document);
            document.write(target);
        }
        return file;
    }

    private static WordReport fill(Path template, String language) throws IOException {
        Results results = new Results() {
            @Override
            public ResultTable result(String name) {
                return Objects.requireNonNull(RESULTS.get(name), name);
            }

            @Override
            public ChartFile chart(String name) {
                throw new ReportRefusedException(Message.text(name));
            }
        };
        return WordReport.fill(
                template, results, new Formats(language, Map.of("hostile.day", "HH:mm")), language, "title", "");
    }

    private static byte[] written(Path template) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (WordReport report = fill(template, "en")) {
            report.write(bytes);
        }
        return bytes.toByteArray();
    }

    private List<String> lines(Path template, String language) throws IOException {
        Path made = folder.resolve("made.docx");
        try (WordReport report = fill(template, language);
                OutputStream target = Files.newOutputStream(made)) {
            report.write(target);
        }
        return DocumentTexts.docx(made);
    }

    private static ResultTable table(String name, String columns, Row... rows) {
        return new ResultTable(name, List.of(columns.split(", ")), List.of(rows));
    }

    private static Row row(Object... values) {
        return RowFactory.create(values);
    }
}
