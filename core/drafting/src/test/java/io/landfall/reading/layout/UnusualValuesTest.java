package io.landfall.reading.layout;

import static io.landfall.reading.layout.PrintedTablesTest.drafted;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.trial.WiderContract;
import io.landfall.format.source.BytesOriginal;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.usermodel.RichTextString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnusualValuesTest {
    private static DatasetContract draft(String text) throws IOException {
        return PrintedTablesTest.draft(Reading.utf8(text));
    }

    private static List<String> rows(String text) throws IOException {
        return drafted(Reading.utf8(text)).rows();
    }

    @ParameterizedTest
    @ValueSource(strings = {"123¹⁾", "123 ²⁾,³⁾", "¹⁾123", "123¹", "123**", "123 [1]", "123[a][12]", "123 1)"})
    void readsANumberWithoutItsFootnoteMark(String cell) throws IOException {
        assertThat(rows("town;mills\nAsh;40\nElm;" + cell + "\nOak;7\n")).containsExactly("Ash|40", "Elm|123", "Oak|7");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1231)", "10³", "12⁹⁹", "1234****"})
    void rejectsWhatMayBeNoFootnote(String cell) throws IOException {
        assertThat(Reading.of(SecondLookTest.SERIES, "name,pieces,amount\na,1*,2\nb," + cell + ",3\n")
                        .rejected())
                .isOne();
    }

    @Test
    void starsOnAllNumbersAreTextAndOlderContractsRejectMarks() throws IOException {
        assertThat(rows("inn,class\nAsh,3*\nElm,5*\nOak,4*\n")).contains("Elm|5*");
        assertThat(Reading.of(
                                Reading.contract(SecondLookTest.COLUMNS, "reading: ask"),
                                "name,pieces,amount\na,1 000,2\nb,5*,3\n")
                        .rejected())
                .isOne();
    }

    @ParameterizedTest
    @EnumSource(
            value = FileFormat.class,
            names = {"XLSX", "XLS"})
    void aRaisedRunIsNoDigitOfItsNumber(FileFormat format) throws IOException {
        WrittenBook written = new WrittenBook()
                .sheet("A")
                .row("town", "mills")
                .row("Ash", 40)
                .row("Elm", "")
                .and(book -> {
                    Font raised = book.createFont();
                    raised.setTypeOffset(Font.SS_SUPER);
                    RichTextString text = book.getCreationHelper().createRichTextString("1232");
                    text.applyFont(3, 4, raised);
                    book.getSheetAt(0).getRow(2).getCell(1).setCellValue(text);
                });

        assertThat(drafted(written.as(format)).rows()).containsExactly("Ash|40", "Elm|123");
    }

    @Test
    void norIsItInMarkup() throws IOException {
        String page =
                "<html><table><tr><td>town<td>mills<tr><td>Ash<td>40<tr><td>Elm<td>123<sup><a>2</a></sup></table>";
        String xml = """
                <?xml version="1.0"?><Workbook xmlns="urn:schemas-microsoft-com:office:spreadsheet"><Worksheet Name="A"><Table>
                <Row>{town}{mills}</Row><Row>{Ash}{40}</Row><Row>{Elm}{123<Sup>2</Sup>}</Row></Table></Worksheet></Workbook>""".replace("{", "<Cell><Data Type=\"String\">").replace("}", "</Data></Cell>");
        String content = """
                <document-content><automatic-styles><style name="T"><text-properties text-position="super 58%"/></style></automatic-styles>
                <body><spreadsheet><table name="A"><table-row>{town}{mills}</table-row><table-row>{Ash}{40}</table-row>
                <table-row>{Elm}{123<span style-name="T">2</span>}</table-row></table></spreadsheet></body></document-content>""".replace("{", "<table-cell><p>").replace("}", "</p></table-cell>");
        byte[] ods = Reading.zip(Map.of(
                "mimetype",
                Reading.utf8("application/vnd.oasis.opendocument.spreadsheet"),
                "content.xml",
                Reading.utf8(content)));

        for (byte[] file : List.of(Reading.utf8(page), Reading.utf8(xml), ods)) {
            assertThat(drafted(file).rows()).containsExactly("Ash|40", "Elm|123");
        }
    }

    @Test
    void readsSidesOfAccountsFurtherCurrenciesAndTimesWithDashes() throws IOException {
        assertThat(rows("at;amount;fee\n2024-07-02-18.05.09;1,200.50 Dr;HK$2.10\n2024-07-03-06.00.41;8.25Cr;HK$0.40\n"))
                .containsExactly("2024-07-02T18:05:09|-1200.50|2.10", "2024-07-03T06:00:41|8.25|0.40");
    }

    @Test
    void noOneIsBornInTheFutureButChildrenAreBornNextYear() throws IOException {
        assertThat(rows("who,DOB\na,25/03/37\nb,14/11/92\nc,30/01/04\n"))
                .containsExactly("a|1937-03-25", "b|1992-11-14", "c|2004-01-30");
        assertThat(Reading.of(draft("who,born\na,25.03.24\nb,14.11.25\n"), "who,born\nc,17.01.27\n")
                        .rows())
                .containsExactly("c|2027-01-17");
    }

    @Test
    void aTrialFollowsTheAnswerThatAColumnHasWords() throws IOException {
        ContractDraft draft =
                Reading.draft(Reading.file("a.csv", Reading.utf8("tank,floor,amount\na,4,1.5\nb,9,2.5\n")));
        String later = "tank,floor,amount\n" + "c,2,3.5\nd,7,1.25\ne,cellar,8.5\n".repeat(5);
        String id = Reading.question(draft.contract(), later).id();
        List<Growth> needs = WiderContract.asText(draft.contract(), Map.of(id, "text"));
        DatasetContract wider =
                WiderContract.of(Reading.utf8(draft.yaml()), needs).orElseThrow();

        assertThat(Reading.of(wider, later).rows()).hasSize(15);
        assertThat(WiderContract.asText(draft.contract(), Map.of(id, "numbers")))
                .isEmpty();
    }

    @Test
    void aTrialWidensWholeNumbers() throws IOException {
        ContractDraft draft = Reading.draft(Reading.file("a.csv", Reading.utf8("tank,litres\na,4\nb,9\n")));
        String later = "tank,litres\nc,2.75\n";
        List<Growth> needs = new InspectContent(draft.contract(), Long.MAX_VALUE)
                .inspect(new BytesOriginal(Reading.utf8(later)))
                .growth();

        assertThat(Reading.of(
                                WiderContract.of(Reading.utf8(draft.yaml()), needs)
                                        .orElseThrow(),
                                later)
                        .rows())
                .containsExactly("c|2.75");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '#',
            value = {
                "text#refuse#field;content/payer;Ash/day;03.05.2025/paid;10,50/for;rent/payer;Elm/day;04.05.2025/paid;7,25/for;tea",
                "rejects#keep#item,cost/a,1/b,2,50/c,3/d,4,75/e,5/f,6,10/g,7/h,9/i,11",
                "spelling#keep#item,pieces,price/a,1,gld 4.50/b,7,gld 3.10/c,2,gld 8.00",
                "spelling#keep#item,pieces,amount/a,1,4.50/b,7,3.10 CR/c,2,8.00",
                "names#keep#fund,value/Bonds,410.25/Cash,977.13/Income,88.41/Growth,203.77/Max,561.06",
                "names#keep#fund,value/Bonds,410.25/Cash,977.13/Income,88.41//Growth,203.77",
                "block#leave-out#term,value/spring,410.25/summer,977.13/autumn,988.41//Growth,11.28"
            })
    void asksAboutItsOwnFileWithARecommendation(String subject, String recommended, String lines) throws IOException {
        String text = lines.replace('/', '\n') + "\n";
        Question question = Reading.question(draft(text), text);

        assertThat(question.subject()).isEqualTo(subject);
        assertThat(question.likeliest().value()).isEqualTo(recommended);
    }

    @Test
    void aFirstRowInOrderIsNoHeader() throws IOException {
        assertThat(rows(",low,mid,high\na,1,2,3\nb,1.5,2.5,3.5\nc,0.5,1.5,4.5\n"))
                .hasSize(3);
    }

    @Test
    void aListOfNamesRaisesNothing() throws IOException {
        assertThat(rows("name,house,phone\nAsh,12,0301\nElm,7a,0302\nOak,31,0303\nYew,4,0304\n"))
                .hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Date,0.5,1.5,15/2025-06-01,18.2,16.9,7.1/2025-06-02,18.8,17.3,7.2/2025-06-03,19.1,17.4,7.4",
                "Lake,North,buoy,two//Time,0,2,5,10,20/2025-06-01,18,16,9,7,5/2025-06-02,19,17,9,7,5/2025-06-03,19,18,9,8,5",
                "Device,NIR,Mode,abs//Sample,900,902,904/a,0.3,0.1,0.5/b,0.4,0.2,0.3/c,0.9,0.1,0.2",
                "Sample,400,450,520/a,0.11,0.25,0.31/b,0.12,0.22,0.47/c,0.09,0.18,0.52",
                ",400.5,401.0,401.5,402.0/a,0.11,0.25,0.31,0.4/b,0.12,0.22,0.47,0.5/c,0.09,0.18,0.52,0.6"
            })
    void findsAHeaderOfDepthsOrWavelengths(String lines) throws IOException {
        String text = lines.replace('/', '\n') + "\n";

        assertThat(rows(text)).hasSize(3);
        assertThat(draft(text).columns().stream().skip(1).map(Column::source))
                .isNotEmpty()
                .allMatch(name -> name.matches("[\\d.]+"));
    }
}
