package io.landfall.reading.layout;

import static io.landfall.reading.layout.SecondLookTest.SERIES;
import static io.landfall.reading.layout.SecondLookTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.draft.ContractDraft;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.Font;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HierarchyTest {

    private static final String[] STOCK = {
        "East,9,90",
        ">tea,5,50",
        ">>green,2,20",
        ">>black,3,30",
        ">fruit,4,40",
        ">>fig,4,40",
        "West,2,30",
        ">tea,2,30",
        ">>green,1,10",
        ">>white,1,20"
    };

    /** Each line begins with a sign for each level above it. */
    private static WrittenBook book(String mark, String... lines) {
        WrittenBook written = new WrittenBook().sheet("Stock").row("name", "pieces", "amount");
        for (int at = 0; at < lines.length; at++) {
            int row = at + 1;
            int depth = lines[at].lastIndexOf('>') + 1;
            boolean isGroup = row < lines.length && lines[row].lastIndexOf('>') >= depth;
            written.row(Stream.of(lines[at]
                            .replace(">", mark.equals("spaces") ? "  " : "")
                            .split(",", -1))
                    .<Object>map(cell -> cell.matches("\\d+") ? Integer.valueOf(cell) : cell)
                    .toArray());
            written.and(book -> {
                Font font = book.createFont();
                font.setBold(isGroup && mark.equals("bold"));
                CellStyle style = book.createCellStyle();
                style.setFont(font);
                style.setIndention((short) (mark.equals("indent") ? depth : 0));
                book.getSheetAt(0).getRow(row).getCell(0).setCellStyle(style);
                for (int level = 0; mark.equals("outline") && level < depth; level++) {
                    book.getSheetAt(0).groupRow(row, row);
                }
            });
        }
        return written;
    }

    private static ContractDraft draft(byte[] book) throws IOException {
        return Reading.draft(Reading.file("stock.xlsx", book));
    }

    @ParameterizedTest
    @CsvSource({"outline,XLSX", "indent,XLSX", "bold,XLSX", "outline,XLS", "indent,XLS", "bold,XLS", "spaces,XLSX"})
    void itemsAreTheRowsAndLevelsAreColumns(String mark, FileFormat format) throws IOException {
        byte[] book = book(mark, STOCK).row("Total", 11, 120).as(format);

        assertThat(Reading.of(draft(book).contract(), book, Map.of()).rows())
                .containsExactly(
                        "green|2|20.00|East|tea",
                        "black|3|30.00|East|tea",
                        "fig|4|40.00|East|fruit",
                        "green|1|10.00|West|tea",
                        "white|1|20.00|West|tea");
    }

    @ParameterizedTest
    @CsvSource({"bold,0cm,table-rows", "normal,0.35cm,table-rows", "normal,0cm,table-row-group"})
    void readsTheMarksOfAnOpenDocument(String weight, String margin, String around) throws IOException {
        String row =
                "<table-row><table-cell style-name='%s'><p>%s</p></table-cell><table-cell><p>%s</p></table-cell></table-row>";
        String content = "<document-content><automatic-styles><style name='g'><text-properties font-weight='" + weight
                + "'/></style>"
                + "<style name='i'><paragraph-properties margin-left='" + margin
                + "'/></style></automatic-styles><body><spreadsheet><table name='a'>"
                + row.formatted("", "name", "pieces") + row.formatted("g", "tea", 5) + "<" + around + ">"
                + row.formatted("i", "green", 2) + row.formatted("i", "black", 3)
                + "</" + around + "></table></spreadsheet></body></document-content>";
        byte[] book = Reading.zip(Map.of(
                "mimetype",
                Reading.utf8("application/vnd.oasis.opendocument.spreadsheet"),
                "content.xml",
                Reading.utf8(content),
                "META-INF/manifest.xml",
                Reading.utf8("<manifest/>")));

        assertThat(names(Reading.of(SERIES, book, Map.of()))).isEqualTo("green black");
    }

    @Test
    void aRowOutsideOfGroupsHasNone() throws IOException {
        DatasetContract contract = draft(book("indent", STOCK).xlsx()).contract();

        assertThat(Reading.of(contract, book("indent", "East", ">fig,4,40", ">plum,1,7", "salt,3,5"))
                        .rows())
                .containsExactly("fig|4|40.00|East|", "plum|1|7.00|East|", "salt|3|5.00||");
        assertThat(Reading.of(contract, "name,pieces,amount\nsalt,3,5\n").rows())
                .containsExactly("salt|3|5.00||");
    }

    @Test
    void aSumLeftOfAGroupIsNoPartOfItsName() throws IOException {
        byte[] book = book("outline", "50,tea,5", ">20,green,2", ">30,black,3", "47,fruit,5", ">40,fig,4", ">7,plum,1")
                .xlsx();

        assertThat(Reading.of(draft(book).contract(), book, Map.of()).rows())
                .map(row -> row.substring(row.lastIndexOf('|') + 1))
                .containsExactly("tea", "tea", "fruit", "fruit");
    }

    @Test
    void aSubtotalIsAChecksum() throws IOException {
        byte[] book = book("bold", "tea,5,50", ">green,2,20", ">black,3,30", "fruit,5,99", ">fig,4,40", ">plum,1,7")
                .xlsx();
        Question question = Reading.question(SERIES, book);

        assertThat(question.text().english()).contains("5 (fruit)").doesNotContain("tea");
        assertThat(question.kind().canLast()).isFalse();
        assertThat(names(Reading.answered(SERIES, book, 0))).isEqualTo("green black fig plum");
    }

    @Test
    void keepsARowOfWhichOnlySomePartsAreNamed() throws IOException {
        byte[] book = book("indent", "salt,3,5", "tea,9,90", ">of which:", ">green,2,20", "fig,4,40")
                .xlsx();

        assertThat(names(Reading.answered(SERIES, book, 0))).isEqualTo("salt tea fig");
    }

    @Test
    void keepsAHighlightedRowWithASumByChance() throws IOException {
        WrittenBook book = book("bold", "tea,5,17", ">fig,4,40", ">plum,1,7");

        assertThat(names(Reading.of(SERIES, book))).isEqualTo("tea fig plum");
    }

    @Test
    void leavesOutIndentedGroupsOfOneItem() throws IOException {
        WrittenBook book = book("indent", "tea,2,20", ">green,2,20", "fruit,4,40", ">fig,4,40");

        assertThat(names(Reading.of(SERIES, book))).isEqualTo("green fig");
    }

    @Test
    void aStrayIndentMakesNoGroup() throws IOException {
        WrittenBook book =
                book("spaces", "tea,5,50", ">green,2,20", ">black,3,30", "fruit,5,47", ">fig,4,40", ">>plum,1,7");

        assertThat(names(Reading.of(SERIES, book))).isEqualTo("green black fig plum");
    }

    @Test
    void anItemWithoutFiguresIsARow() throws IOException {
        WrittenBook book = book("outline", "tea,5,50", ">green,2,20", ">white", ">black,3,30")
                .merge("A4:C4");

        assertThat(names(Reading.of(SERIES, book))).isEqualTo("green white black");
    }

    @Test
    void aHighlightedRowIsARow() throws IOException {
        assertThat(Reading.of(SERIES, book("bold", "tea,9,90", ">fig,4,40", ">plum,1,7", "salt,3,5", ">rice,8,2"))
                        .rows())
                .hasSize(5);
    }

    @Test
    void aContractOfRelease11StoresTheGroupsWithAWarning() throws IOException {
        DatasetContract contract =
                draft(book("outline", STOCK).xlsx()).withoutNewProperties().contract();
        Reading read = Reading.of(contract, book("outline", STOCK));

        assertThat(NewProperties.of(contract)).isEmpty();
        assertThat(read.rows()).hasSize(10);
        assertThat(read.notes())
                .hasSize(2)
                .anyMatch(note -> note.contains("groups of the rows below them: 2 (East)"))
                .anyMatch(note -> note.contains("would count twice: lines 2 (East)"));
    }
}
