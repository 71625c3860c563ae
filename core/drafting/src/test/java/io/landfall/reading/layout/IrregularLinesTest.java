package io.landfall.reading.layout;

import static io.landfall.reading.layout.SecondLookTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IrregularLinesTest {

    private static final String COLUMNS =
            "{name: shop, logicalType: string}, {name: town, logicalType: string}, {name: item, logicalType: string}, {name: amount, logicalType: number}";
    private static final DatasetContract SERIES = Reading.contract(COLUMNS, "reading: ask", "series: additions");
    private static final String SALES = "shop,town,item,amount\nmill,Ely,oats,-4\nquay,Rye,salt,-7\n";

    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();
    }

    private static Reading drafted(String text) throws IOException {
        return Reading.of(draft(text), text);
    }

    @Test
    void asksAboutAFigureBelowTheRowsInAnyLanguage() throws IOException {
        String text = SALES + "\n,,Yhteensä,11\n";

        assertThat(names(Reading.answered(SERIES, text, 0))).isEqualTo("mill quay");
        assertThat(Reading.of(Reading.contract(COLUMNS), text).rows()).hasSize(3);
        assertThat(Reading.of(SERIES, SALES + ",,figs,5\n").rows()).hasSize(3);
    }

    @Test
    void leavesOutSingleTextsBetweenRows() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("a")
                .row("shop", "town", "item", "amount")
                .row("mill", "Ely", "oats", 4)
                .row("", "", "Spices")
                .row("quay", "Rye", "salt", 7)
                .row("", "", "Fruit")
                .row("farm", "Ayr", "figs", 9);

        assertThat(names(Reading.of(SERIES, book))).isEqualTo("mill quay farm");
    }

    @Test
    void findsTheDelimiterBelowAlignedSettings() throws IOException {
        String text = "Gain of stage:    12\n".repeat(40) + "run time\tu\ti\n" + "7\t0.5\t2.5\n".repeat(5);

        assertThat(draft(text).columns()).extracting(Column::source).containsExactly("run time", "u", "i");
    }

    @Test
    void asksAboutASumAtAnyPlaceAndASecondBreakdown() throws IOException {
        String header = "shop,town,item,amount\n";
        String first = "mill,Ely,oats,410.25\nquay,Rye,salt,977.13\n";
        String second = "farm,Ayr,figs,88.41\ndock,Wye,rice,203.77\n";
        String sum = "firm,any,any,1679.56\n";
        String regions = "north,any,any,498.66\nsouth,any,any,1180.90\n";

        for (String body : List.of(first + sum + second, sum + regions + first + second)) {
            assertThat(names(Reading.answered(SERIES, header + body, 0))).isEqualTo("mill quay farm dock");
        }
    }

    @Test
    void aSingleSpaceSeparatesAlignedNumbers() throws IOException {
        assertThat(drafted("   7   0.5 2.5e+00\n".repeat(12)).rows())
                .hasSize(12)
                .containsOnly("7|0.5|2.5");
    }

    @Test
    void aCommentFarAboveTheRowsIsNoHeader() throws IOException {
        String text = "# written at sea by hand\n" + "# ok\n".repeat(9) + "7 0.5 2.5 4 9\n".repeat(30);

        assertThat(drafted(text).rows()).hasSize(30).containsOnly("7|0.5|2.5|4|9");
    }

    @Test
    void doubtsADraftWhoseTextsHoldAlignedAmounts() throws IOException {
        assertThat(draft("shop;account\n" + "mill;4.50    14.25\n".repeat(4))
                        .reading()
                        .open())
                .contains("types");
    }

    @Test
    void findsFewMeasurementsBelowManySettings() throws IOException {
        String text = "gain;switch;on;first stage\n".repeat(20) + "step;u;i;r;p;q\n" + "7;0.5;2.5;4;9;3\n".repeat(4);

        assertThat(drafted(text).rows()).hasSize(4).containsOnly("7|0.5|2.5|4|9|3");
    }

    @Test
    void leavesOutTheTitleOfEachBlock() throws IOException {
        String block = "step;u;i;r;p\n7;0.5;2.5;4;9\n8;0.6;2.1;3;8\n";

        assertThat(drafted("sweep;up\n" + block + "sweep;down\n" + block).rows())
                .containsExactly("7|0.5|2.5|4|9", "8|0.6|2.1|3|8", "7|0.5|2.5|4|9", "8|0.6|2.1|3|8");
    }

    @Test
    void keepsAHeaderThatNamesOnlyTheFirstFields() throws IOException {
        String text =
                "day;paid;left;text\n2025-03-01;5;70;rent;flat;March\n2025-03-02;8;62;gas;flat;May\n2025-03-04;2;60;tea;shop;May\n";

        assertThat(draft(text).columns())
                .extracting(Column::source)
                .hasSize(6)
                .startsWith("day", "paid", "left", "text");
    }

    @Test
    void countsAboveTheTimesAreNoRows() throws IOException {
        String names = "day,a,b,c,d,e,f,g,h,i,j,k\n";
        String text = "kind" + ",flow".repeat(11) + "\nsamples" + ",9".repeat(11) + "\n" + names
                + ("2025-03-01" + ",2.5".repeat(11) + "\n").repeat(9);

        assertThat(draft(text).columns()).extracting(Column::source).startsWith("day", "a", "b");
    }

    @Test
    void rejectsShortLinesThatLostTheirFirstFields() throws IOException {
        String text = ";step;u;i;r\n" + ";1;0.5;2.5;4.5\n".repeat(6);

        Reading read = Reading.of(draft(text), text + "2 0.6;3;4.1\n3 0.7;5;4.2\n");
        assertThat(read.rows()).hasSize(6);
        assertThat(read.rejected()).isEqualTo(2);
        assertThat(Reading.of(draft(text), text + ";2;0.6\n;3;0.7\n").rows()).hasSize(8);
    }

    @Test
    void numbersBesideAnEmptyCornerAreLikelyNames() throws IOException {
        String text = ",340.5\n0.1,7.25\n0.2,7.5\n0.3,6.75\n0.4,6.5\n";

        assertThat(Reading.answered(draft(text), text, 0).rows()).hasSize(4);
    }

    @Test
    void asksAboutASmallTotalThatHasOnlyItsLabel() throws IOException {
        String text = "shop,town,item,kind,n\nmill,Ely,oats,dry,41\nquay,Rye,salt,fine,7\nfarm,Ayr,figs,ripe,19\n";

        assertThat(Reading.question(draft(text), text + "Orders total,,,,2\n")
                        .text()
                        .english())
                .contains("Orders total", "67");
    }

    private static byte[] yearbook(String title) throws IOException {
        return new WrittenBook()
                .sheet("Table 1")
                .row("1. Births")
                .row("town", "2021", "2022", "2023")
                .row("Ely", 41, 17, 33)
                .row("Rye", 12, 29, 18)
                .sheet("Table 2")
                .row(title)
                .row("town", "2021", "2022", "2023")
                .row("Ayr", 7, 15, 9)
                .row("Wye", 22, 3, 14)
                .xlsx();
    }

    @Test
    void asksAboutANumberedSheetWithAnotherSubject() throws IOException {
        DatasetContract contract =
                Reading.draft(Reading.file("a.xlsx", yearbook("2. Births"))).contract();

        assertThat(Reading.of(contract, yearbook("2. Births"), Map.of()).rows()).hasSize(4);
        assertThat(Reading.answered(contract, yearbook("2. Weddings"), 1).rows())
                .hasSize(4);
    }

    @ParameterizedTest
    @CsvSource({
        "2. Weddings, 2",
        "2. Births per head, 2",
        "Table 2: Weddings by Region, 2",
        "'2. Births, Kent', 4",
        "1. Births (continued), 4"
    })
    void recommendsAddingPlacesButNoOtherIndicators(String title, int rows) throws IOException {
        DatasetContract contract =
                Reading.draft(Reading.file("a.xlsx", yearbook("2. Births"))).contract();

        assertThat(Reading.recommended(contract, yearbook(title)).rows()).hasSize(rows);
    }
}
