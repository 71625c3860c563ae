package io.landfall.reading.layout;

import static io.landfall.reading.layout.SecondLookTest.SERIES;
import static io.landfall.reading.layout.SecondLookTest.names;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Font;
import org.apache.poi.ss.util.CellUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables whose rows no single sign shows. */
class WholeReadingsTest {
    private static final String HEADER = "name,pieces,amount\n";
    private static final String ITEMS = "plum,7,88.41\npear,19,203.77\nfig,5,61.06\nlime,11,140.12\n";

    private static DatasetContract draft(byte[] file) throws IOException {
        return Reading.draft(Reading.file(file[0] == 'P' && file[1] == 'K' ? "a.xlsx" : "a.csv", file))
                .contract();
    }

    private static Reading drafted(byte[] file) throws IOException {
        return Reading.recommended(draft(file), file);
    }

    private static Reading drafted(String lines) throws IOException {
        return drafted(Reading.utf8(lines.replace('~', '\n')));
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ";", "\t"})
    void findsLongGroupsWithReturnsUnderEveryDelimiter(String delimiter) throws IOException {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder(HEADER);
        for (int group = 0; group < 3; group++) {
            int pieces = 0;
            long cents = 0;
            for (int item = 0; item < 400; item++) {
                int sign = random.nextInt(5) == 0 ? -1 : 1;
                int count = sign * (1 + random.nextInt(30));
                long amount = sign * (100L + random.nextInt(90_000));
                text.append("item,%d,%s\n".formatted(count, BigDecimal.valueOf(amount, 2)));
                pieces += count;
                cents += amount;
            }
            text.append("shelf,%d,%s\n".formatted(pieces, BigDecimal.valueOf(cents, 2)));
        }

        assertThat(Reading.of(SERIES, text.toString().replace(",", delimiter)).rows())
                .hasSize(1_200)
                .allMatch(row -> row.startsWith("item|"));
    }

    @Test
    void findsATotalThatIsRoundedToFives() throws IOException {
        String body = """
                Lowland,2160,21445
                Ash,85,910
                Bay,420,4175
                Elm,265,2630
                Fen,610,6055
                Oak,145,1475
                Rye,330,3320
                Yew,300,2890
                """;

        assertThat(names(Reading.recommended(SERIES, HEADER + body))).isEqualTo("Ash Bay Elm Fen Oak Rye Yew");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Total turnover,61,990.10", "Turnover total,61,990.10", "\"Total, all goods\",61,990.10"})
    void asksAboutALargeLineWithTheWordTotal(String line) throws IOException {
        Question question = Reading.question(SERIES, HEADER + line + "\n" + ITEMS);

        assertThat(question.kind()).isEqualTo(Question.Kind.TOTAL);
        assertThat(question.recommended().orElseThrow().value()).isEqualTo("leave-out");
    }

    @Test
    void asksIfOneTotalIsSplitInSeveralWays() throws IOException {
        String other = "north,30,351.19\nsouth,12,142.17\n";
        String text = HEADER + ITEMS + "Total,42,493.36\n" + other + "Total,42,493.36\n";

        assertThat(Reading.question(SERIES, text).text().english()).contains("7 (north), 8 (south)");
        assertThat(Reading.recommended(SERIES, text).notes()).anyMatch(note -> note.contains("count it 2 times"));
        assertThat(names(Reading.answered(SERIES, text, 0))).isEqualTo("plum pear fig lime");
    }

    @Test
    void aProfitIsNoRow() throws IOException {
        String text = HEADER + ITEMS
                + "Income total,42,493.36\nrent,3,120.50\ngas,2,71.19\nCosts total,5,191.69\nLeft,37,301.67\n";

        assertThat(names(Reading.recommended(SERIES, text))).isEqualTo("plum pear fig lime rent gas");
    }

    @Test
    void theOwnTotalOverrulesASumByChance() throws IOException {
        String text = HEADER + "plum,7,88.41\npear,19,203.77\nbox,26,292.18\nfig,5,61.06\nTotal,57,645.42\n";

        assertThat(names(Reading.of(SERIES, text))).isEqualTo("plum pear box fig");
    }

    @Test
    void aYearAndAPopulationMakeNoRowACopyOfItsNeighbour() throws IOException {
        Random random = new Random(3);
        StringBuilder text = new StringBuilder("cause,year,code,cases,people\n");
        for (int year = 2020; year < 2024; year++) {
            int[] cases = random.ints(30, 5, 3_000).toArray();
            String same = "," + year + "," + year + ",%d," + (4_813_557 + year) + "\n";
            IntStream.of(cases).forEach(count -> text.append("fall").append(same.formatted(count)));
            text.append("Total").append(same.formatted(IntStream.of(cases).sum()));
        }
        byte[] file = Reading.utf8(text.toString());

        assertThat(Reading.of(draft(file), file, Map.of()).rows()).hasSize(120);
    }

    @Test
    void indentedCreditsAreNoPartsOfTheirDebit() throws IOException {
        String entry = "bank,%1$s,\n  sales,,%2$s\n  tax,,%3$s\n";
        String text = "account,debit,credit\n" + entry.formatted("1481.47", "1234.56", "246.91")
                + entry.formatted("852.13", "710.11", "142.02") + entry.formatted("96.36", "80.30", "16.06");

        assertThat(drafted(text).rows()).hasSize(9);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Median price,9,114.27",
                "Standard deviation (sample),6.19,62.66",
                "Mean,10.5,123.34\nNumber of sales,,4",
                "Target,,150.00\nMedian,,114.27"
            })
    void leavesOutStatisticsWithAnyWords(String lines) throws IOException {
        assertThat(names(Reading.recommended(SERIES, HEADER + ITEMS + lines + "\n")))
                .isEqualTo("plum pear fig lime");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Lump sum,9,1500.00",
                "Total Energy Ltd,40,900.00",
                "Fee: bank,,45.00",
                ",11,140.12",
                "nut,2010,2011",
                "gap,1,-1.7976931348623157E308"
            })
    void keepsARowThatHasOneSignOfAnotherLine(String row) throws IOException {
        String text = (HEADER + ITEMS + row + "\n" + row + "\nyam,3,17.45\n").replace(',', ';');

        assertThat(Reading.recommended(SERIES, text).rows()).hasSize(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SUM-77", "Total care set"})
    void keepsALargeRowThatHasAWordOfTotalsAndLacksOnlyItsRemark(String article) throws IOException {
        Random random = new Random(3);
        StringBuilder text = new StringBuilder("article,day,grade,amount,remark\n");
        for (int day = 1; day <= 28; day++) {
            text.append(
                    day == 14
                            ? article + ",2026-03-14,B,4144.94,\n"
                            : "KLM-%d,2026-03-%02d,A,%s,checked\n"
                                    .formatted(day, day, BigDecimal.valueOf(random.nextInt(30_000), 2)));
        }

        assertThat(Reading.of(draft(Reading.utf8(text.toString())), text.toString())
                        .rows())
                .hasSize(28);
    }

    @Test
    void aGrandTotalOfOnlySomeRowsFailsTheCheck() throws IOException {
        String text =
                HEADER + "tea,12,410.25\nrum,31,977.13\nSubtotal,43,1387.38\n" + ITEMS + "Grand total,42,493.36\n";

        assertThat(Reading.of(SERIES, text).notes())
                .anyMatch(note -> note.contains("the sum of only 4 of the stored rows"));
    }

    @Test
    void twoEqualSubtotalsAmongOthersAreChance() throws IOException {
        String text = IntStream.of(1250, 1210, 1255, 1310, 1255)
                .mapToObj(sum ->
                        "rent,1,%d\ngas,2,%d\nSubtotal,3,%d\n".formatted(900 + sum % 17, sum - 900 - sum % 17, sum))
                .collect(Collectors.joining("", HEADER, ""))
                .replaceFirst("rent,1,914\ngas,2,341", "rent,1,955\ngas,2,300");

        assertThat(Reading.of(SERIES, text).rows()).hasSize(10);
    }

    @Test
    void anAnswerOfRelease12AboutSumsHoldsForIndentedGroups() throws IOException {
        String plain = HEADER + "fruit,26,292.18\n" + ITEMS;
        String indented = HEADER + "fruit,42,493.36\n" + ITEMS.indent(2);

        assertThat(Reading.of(
                                SERIES,
                                Reading.utf8(indented),
                                Map.of(
                                        Reading.question(SERIES, plain + "yam,3,17.45\n")
                                                .id(),
                                        "keep"))
                        .rows())
                .hasSize(5);
        assertThat(Reading.of(SERIES, indented).rows()).hasSize(4);
    }

    @Test
    @Tag("heavy")
    void findsTheTotalOfMoreRowsThanItHolds() throws IOException {
        int[] amounts = new Random(5).ints(252_000, 1, 9_000).toArray();
        String text = IntStream.of(amounts)
                .mapToObj(amount -> "tea;;" + amount + "\n")
                .collect(Collectors.joining(
                        "",
                        "name;pieces;amount\n",
                        "Total;;" + IntStream.of(amounts).asLongStream().sum() + "\nPrinted by the office\n"));

        assertThat(Reading.of(SERIES, text).trial().rows()).isEqualTo(amounts.length);
    }

    @Test
    void findsSumsInAColumnOfTheirOwn() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("a")
                .row("task", "hours", "cost", "cost of the stage")
                .row("Stage total", "", "", 2117.5)
                .row("dig", 9, 412.25)
                .row("pour", 31, 1705.25)
                .row("Stage total", "", "", 1391)
                .row("paint", 12, 731)
                .row("clean", 20, 660)
                .row("Total", "", "", 3508.5);

        assertThat(names(drafted(book.xlsx()))).isEqualTo("dig pour paint clean");
    }

    @Test
    void namesEachBlockAfterTheLineAboveItsHeader() throws IOException {
        WrittenBook book = new WrittenBook().sheet("a");
        for (String van : new String[] {"Red", "Blue"}) {
            book.row("Van:", van)
                    .row("stop", "km", "parcels")
                    .row("mill", 4, 17)
                    .row("quay", 9, 5);
        }

        assertThat(drafted(book.xlsx()).rows())
                .containsExactly("mill|4|17|Red", "quay|9|5|Red", "mill|4|17|Blue", "quay|9|5|Blue");
    }

    @Test
    void leavesOutStagesWhoseSumsAndTotalHaveTheirOwnColumn() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("a")
                .row("task", "cost", "stage")
                .row("Roof", "", 871.35)
                .row("1.1 Tiles", 640.20)
                .row("1.2 Battens", 231.15)
                .row("Yard", "", 508.72)
                .row("2.1 Gravel", 97.61)
                .row("2.2 Fence", 411.11)
                .row("Hall", "", 313.07)
                .row("3.1 Paint", 120.04)
                .row("3.2 Floor", 193.03)
                .row("Total of the house", "", 1693.14)
                .and(written -> {
                    Font bold = written.createFont();
                    bold.setBold(true);
                    IntStream.of(1, 4, 7)
                            .forEach(line ->
                                    written.getSheetAt(0).getRow(line).forEach(cell -> CellUtil.setFont(cell, bold)));
                });

        assertThat(drafted(book.xlsx()).rows()).hasSize(6).allMatch(row -> Character.isDigit(row.charAt(0)));
    }

    @Test
    void leavesOutTheBalancesOfAStatementWithManyDailySums() throws IOException {
        assertThat(drafted("""
            day,party,text,amount,balance
            ,Opening balance,,,100.00
            2025-05-02,Ash,rent,-41.37,58.63
            2025-05-02,Bay,fee,-7.12,51.51
            ,Day total,,-48.49,
            2025-05-05,Elm,sale,263.80,315.31
            ,Day total,,263.80,
            2025-05-06,Oak,fee,-9.45,305.86
            ,Day total,,-9.45,
            ,Closing balance,,,305.86
            """).rows()).hasSize(4).allMatch(row -> row.startsWith("2025-05-0"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Dated,03.04.2025,", "Dated,,03.04.2025"})
    void takesADateBelowSignaturesForANoteWithoutAsking(String last) throws IOException {
        assertThat(Reading.of(SERIES, HEADER + ITEMS + ",,\nChecked,_______,\n" + last + "\n")
                        .rows())
                .hasSize(4);
    }

    @Test
    void notesBelowATableDoNotMakeItsHeadingsUsual() throws IOException {
        String body =
                "Fruit,,~  plum,7,88.41~  pear,19,203.77~Other,,~  fig,5,61.06~  lime,11,140.12~  rye,2,7.35~  oat,3,9.90~"
                        + "Six items were counted in the store,,~Source: the store,,~Figures may be revised later,,~";

        assertThat(Reading.recommended(SERIES, HEADER + body.replace('~', '\n')).rows())
                .hasSize(6);
    }

    @Test
    void keepsARowThatHasTheSumOfTheNextTwoInOneColumnOfFour() throws IOException {
        Random random = new Random(3);
        StringBuilder text = new StringBuilder("name,a,b,c,d\n");
        for (int group = 0; group < 4; group++) {
            long[][] rows = new long[31][4];
            for (long[] row : rows) {
                Arrays.setAll(row, column -> 1_000 + random.nextInt(900_000));
            }
            rows[9][3] = group == 1 ? rows[10][3] + rows[11][3] + 22 : rows[9][3];
            Arrays.setAll(
                    rows[0],
                    column -> Stream.of(rows)
                            .skip(1)
                            .mapToLong(row -> row[column])
                            .sum());
            for (long[] row : rows) {
                text.append(LongStream.of(row)
                        .mapToObj(cents -> BigDecimal.valueOf(cents, 2).toString())
                        .collect(Collectors.joining(",", "item,", "\n")));
            }
        }

        assertThat(drafted(text.toString()).rows()).hasSize(4 * 30);
    }

    @Test
    void leavesOutNumberedStagesOfATextWhoseSumsHaveTheirOwnColumn() throws IOException {
        assertThat(drafted(
                                "task,cost,stage~1. Roof,,871.35~1.1 Tiles,640.20,~1.2 Battens,231.15,~2. Yard,,508.72~2.1 Gravel,97.61,~2.2 Fence,411.11,~")
                        .rows())
                .hasSize(4);
    }

    @Test
    void takesALastSentenceForANote() throws IOException {
        assertThat(Reading.of(SERIES, HEADER + ITEMS + "Questions go to the office,,\n")
                        .rows())
                .hasSize(4);
    }

    @Test
    void keepsALargeFirstRowThatLacksItsCode() throws IOException {
        assertThat(drafted("code,item,amount~,tape,9120.55~K41,hook,310.20~K44,brush,87.15~K47,bolt,1402.90~")
                        .rows())
                .hasSize(4);
    }

    @Test
    void leavesOutTheTaxBelowATotalWhoseLabelsStandInTheLastText() throws IOException {
        assertThat(drafted("""
            shop,day,party,amount
            West,2025-01-10,Ash,166.34
            West,2025-01-12,Bay,91.07
            East,2025-01-19,Elm,17.88
            East,2025-01-21,Fen,402.71
            ,,Total,678.00
            ,,VAT,135.60
            ,,Amount due,813.60
            """).rows()).hasSize(4);
    }

    @Test
    void asksAboutANamedTotalWhoseRowsLieApart() throws IOException {
        String body =
                "Staff total,1471,9817.35\nday full,702,5210.10\nday part,311,1407.27\nnight full,263,2345.67\nnight part,195,854.31\nPart-time total,506,2261.58\n";

        assertThat(Reading.question(SERIES, HEADER + body).text().english()).contains("Part-time total");
    }

    @Test
    void keepsAmountsBehindAnEmptyColumn() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("a")
                .row("party", "text", "", "paid", "received")
                .row("", "", "", "EUR", "EUR");
        IntStream.range(0, 8)
                .forEach(n ->
                        book.row("p" + n, "t" + n % 3, "", n % 2 == 0 ? 17 + n * n : "", n % 2 == 0 ? "" : 40 + 7 * n));

        assertThat(draft(book.xlsx()).columns()).extracting(Column::source).contains("paid", "received");
    }

    @Test
    void asksAboutACountryAboveItsRegionsInOrder() throws IOException {
        String regions = IntStream.range(0, 12)
                .mapToObj(n -> "%cshire,%d,%d.5\n".formatted('A' + n, 40 + n * 7 % 20, 60 + n * 5 % 13))
                .collect(Collectors.joining());

        assertThat(Reading.question(SERIES, HEADER + "Realm,51,66.1\n" + regions)
                        .subject())
                .isEqualTo("whole");
        assertThat(Reading.of(SERIES, HEADER + regions).notes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ,Goods,,Services,~,2023.0,2024.0,2023.0,2024.0~a,1,2,3,5~b,7,4,6,9 | column_1,Goods 2023.0,Goods 2024.0,Services 2023.0,Services 2024.0
        Item,Gross,Tax,~,,7%,19%~a,100.5,2.5,3.5~b,70.5,4.5,6.5             | Item,Gross,Tax 7%,Tax 19%
        ,,clay,clay~,,East,West~Metal,Unit,,~zinc,g,4.6,7.1~lead,g,2.7,3.9  | Metal,Unit,clay East,clay West
        Item,Gross,,Net~1,2,,3~a,100.5,,90.5~b,70.5,,60.5                   | Item,Gross,Net
        Item,Farms,Sheep~Unit,"(1,000)","(1,000)"~a,4.5,90.5~b,7.5,60.5     | Item,Farms,Sheep
        ,Client no:,4711,~,,,~,Item,2025,2026~,a,4,90~,b,7,60               | Item,2025,2026
        ,Client no:,4711,~,,,~,Item,Gross,Net~,a,4,90~,b,7,60               | Item,Gross,Net
        """)
    void choosesTheHeaderThatLeavesOnlyRows(String lines, String headers) throws IOException {
        byte[] file = Reading.utf8(lines.replace('~', '\n'));
        DatasetContract contract = draft(file);

        assertThat(contract.columns()).extracting(Column::source).containsExactly(headers.split(",", -1));
        assertThat(Reading.recommended(contract, file).rows()).hasSize(2);
    }

    @Test
    void takesSeveralNamesBehindALabelForAHeader() throws IOException {
        byte[] file = Reading.utf8("""
                ,Crop:,barley,barley,barley
                ,Field:,Upper,Lower,Marsh
                Nutrient,Unit,,,
                Nitrogen,kg,61.5,48.2,70.4
                Potash,kg,22.8,35.1,19.6
                Lime,kg,90.3,14.7,55.9
                """);

        assertThat(Reading.recommended(draft(file), file).rows()).hasSize(3);
    }
}
