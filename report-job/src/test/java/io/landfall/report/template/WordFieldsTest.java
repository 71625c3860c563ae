package io.landfall.report.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.form.ChartFile;
import io.landfall.report.query.ResultTable;
import io.landfall.report.query.Results;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.poi.wp.usermodel.HeaderFooterType;
import org.apache.poi.xwpf.usermodel.XWPFDocument;
import org.apache.spark.sql.RowFactory;
import org.apache.xmlbeans.XmlException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTBody;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTP;
import org.openxmlformats.schemas.wordprocessingml.x2006.main.CTStyles;
import org.w3c.dom.Element;

/** Fields, lists and drawings as Word writes them. The expected results are those of ECMA-376, part 1, 17.16. */
class WordFieldsTest {
    private static final Pattern FIELD = Pattern.compile("\\[(.*?)=(.*?)]");
    private static final String STYLES = """
            <style w:type="paragraph" w:styleId="H1"><pPr><outlineLvl w:val="0"/></pPr></style>
            <style w:type="paragraph" w:styleId="H2"><pPr><outlineLvl w:val="1"/></pPr></style>
            <style w:type="paragraph" w:styleId="Annex"><basedOn w:val="H1"/></style>
            <style w:type="paragraph" w:styleId="Top"><basedOn w:val="H1"/><pPr><outlineLvl w:val="9"/></pPr></style>""";
    private static final String DRAWING = """
            <r><drawing><inline xmlns="%s"><extent cx="9" cy="9"/><docPr id="1" name="line"/>
            <graphic xmlns="http://schemas.openxmlformats.org/drawingml/2006/main"><graphicData uri="line"/></graphic>
            </inline></drawing></r>""".formatted(Word.DRAWING);

    @TempDir
    private Path folder;

    @Test
    void numbersCaptionsAsTheirSwitchesSay() throws Exception {
        String table = p("[SEQ Table \\* ARABIC \\s 1=9]");
        String annexes = p("[SEQ Annex \\* ALPHABETIC=A] [SEQ Part \\* roman \\* MERGEFORMAT=i]");

        assertThat(filled(
                        styled("H1", "Loads") + table + styled("H2", "Wind") + table + styled("Annex", "Drift") + table,
                        p("{{#runs}}") + annexes + p("{{/runs}}"),
                        p(
                                "[SEQ Annex \\r 27 \\* alphabetic=x] [SEQ Part \\r 48\\* ROMAN=X] [SEQ Part=1] [SEQ Part \\c=1]"),
                        p("[SEQ Part \\h=] [SEQ Part elsewhere=7] [SEQ Part \\* OrdText=last] [SEQ Part=1]"),
                        p("[SEQ Приложение \\* ALPHABETIC=Б]")))
                .containsExactly(
                        "Loads", "1", "Wind", "2", "Drift", "1", "A i", "B ii", "aa XLVIII 49 49", " 7 last 52", "Б");
    }

    @Test
    void aReferenceGetsTheTextOfItsBookmarkOnlyIfItAsksForThat() throws Exception {
        String marked = "<p><bookmarkStart w:id=\"1\" w:name=\"t\"/>" + runs("Table [SEQ Table=8]")
                + "<bookmarkEnd w:id=\"1\"/></p>";

        assertThat(filled(
                        marked,
                        p("[REF t \\h=old], [REF t \\* Lower=old], [REF t \\h \\# 0=8], [REF t \\# 0.00=8.00]"),
                        p("[REF t \\r \\h=3.4], [REF t \\w=3.4 a], [REF t \\n=a], [REF t \\p=above]")))
                .containsExactly("Table 1", "Table 1, table 1, 1, 8.00", "3.4, 3.4 a, a, above");
    }

    @Test
    void theContentsHaveTheHeadingsWithTheirPagesAndAListOfTablesStays() throws Exception {
        Path template = template(
                p("[TOC \\h \\z \\c \"Table\"=Table 1 Loads]")
                        + styled("Top", "Contents")
                        + "<p><pPr><jc w:val=\"left\"/><rPr><noProof/></rPr></pPr>" + runs("[TOC \\o \"1-3\" \\h=old]")
                        + "</p>" + styled("H1", "Loads") + styled("H2", "Wind") + styled("Annex", "Drift"),
                "");

        assertThat(lines(written(template, List.of(2, 3, 5))))
                .containsExactly("Table 1 Loads", "Contents", "Loads2", "Wind3", "Drift5", "Loads", "Wind", "Drift");
    }

    @Test
    void drawingsInTheTextAndInAHeaderGetDifferentIds() throws Exception {
        Path template = template("<p>" + DRAWING + "</p>", DRAWING);
        assertThatThrownBy(() -> OfficeSchemas.valid(template)).hasMessageContaining("two drawings have the id 1");

        assertThat(OfficeSchemas.valid(written(template, List.of()))).isNotEmpty();
    }

    @Test
    void aSmallerSizeTakesItsPlaceAmongTheOtherProperties() throws Exception {
        String table = """
                <tbl><tblPr/><tblGrid><gridCol w:w="900"/></tblGrid><tr><tc><p><r>
                <rPr><b/>%s<u w:val="single"/></rPr><t>{{runs.sum}}</t></r></p></tc></tr></tbl>""";

        try (XWPFDocument filled =
                new XWPFDocument(OfficeSchemas.valid(written(template(table.formatted(""), ""), List.of())))) {
            assertThat(filled.getTables()
                            .get(0)
                            .getRow(0)
                            .getCell(0)
                            .getParagraphs()
                            .get(0)
                            .getRuns()
                            .get(0)
                            .getFontSizeAsDouble())
                    .isLessThan(10);
        }
        Path wrong = template(table.formatted("<pStyle w:val=\"H1\"/>"), "");
        assertThatThrownBy(() -> OfficeSchemas.valid(wrong)).hasMessageContainingAll("word/document.xml", "pStyle");
    }

    private static String styled(String style, String text) {
        return "<p><pPr><pStyle w:val=\"" + style + "\"/></pPr>" + runs(text) + "</p>";
    }

    private static String p(String text) {
        return "<p>" + runs(text) + "</p>";
    }

    /** A field is written as {@code [code=old result]}. */
    private static String runs(String text) {
        return "<r><t>"
                + FIELD.matcher(text)
                        .replaceAll(found -> Matcher.quoteReplacement("""
                </t></r><r><fldChar w:fldCharType="begin"/></r><r><instrText>%s</instrText></r>\
                <r><fldChar w:fldCharType="separate"/></r><r><t>%s</t></r><r><fldChar w:fldCharType="end"/></r><r><t>""".formatted(found.group(1), found.group(2))))
                + "</t></r>";
    }

    private static String fragment(String xml) {
        return "<xml-fragment xmlns:w=\"" + Word.MAIN + "\">"
                + xml.replaceAll("<(/?)(?!inline|extent|docPr|graphic)(\\w)", "<$1w:$2") + "</xml-fragment>";
    }

    private Path template(String body, String header) throws IOException, XmlException {
        Path file = Files.createTempFile(folder, "template", ".docx");
        try (XWPFDocument document = new XWPFDocument();
                OutputStream target = Files.newOutputStream(file)) {
            document.createStyles().setStyles(CTStyles.Factory.parse(fragment(STYLES)));
            document.getDocument().setBody(CTBody.Factory.parse(fragment(body)));
            document.createHeader(HeaderFooterType.DEFAULT)
                    .createParagraph()
                    .getCTP()
                    .set(CTP.Factory.parse(fragment(header)));
            document.write(target);
        }
        return file;
    }

    private List<String> filled(String... blocks) throws IOException, XmlException {
        return lines(written(template(String.join("", blocks), ""), List.of()));
    }

    private List<String> lines(byte[] document) throws IOException {
        Path copy = folder.resolve("filled.docx");
        Files.copy(OfficeSchemas.valid(document), copy);
        try (WordFile file = WordFile.open(copy)) {
            List<Element> paragraphs = Word.children(file.body(), "p");
            return paragraphs.stream().map(Word::text).toList();
        }
    }

    private static byte[] written(Path template, List<Integer> pages) throws IOException {
        Results results = new Results() {
            @Override
            public ResultTable result(String name) {
                BigDecimal sum = new BigDecimal("123456789.25");
                return new ResultTable(name, List.of("sum"), List.of(RowFactory.create(sum), RowFactory.create(sum)));
            }

            @Override
            public ChartFile chart(String name) {
                throw new AssertionError(name);
            }
        };
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (WordReport report = WordReport.fill(template, results, new Formats("en", Map.of()), "en", "title", "")) {
            report.completeContents(pages);
            report.write(bytes);
        }
        return bytes.toByteArray();
    }
}
