package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rows that look like sums or remarks stay, and lines that are proven to be derived go. */
class BurdenOfProofTest {
    private static final String TOOLS = """
            code,name,origin,box,price
            T-11,Claw hammer,Italy,12,417.35
            T-12,Hand saw,Spain,6,1290.10
            T-13,Pipe wrench,Italy,10,733.85
            T-14,Wood chisel,Wales,24,268.45
            T-15,Hand drill,Spain,4,2051.95
            T-16,Spirit level,Wales,8,589.65
            """;

    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();
    }

    private static List<String> firstCells(Reading reading) {
        return reading.rows().stream()
                .map(row -> row.split("\\|", -1)[0].strip())
                .toList();
    }

    /** Fails if the file asks. */
    private static Reading unasked(String text) throws IOException {
        return Reading.of(draft(text), text);
    }

    private static Reading recommended(String text) throws IOException {
        return Reading.recommended(draft(text), text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void keepsEqualPaymentsOfADepartmentThatIsCalledTotal(boolean hasTotal) throws IOException {
        StringBuilder text = new StringBuilder("department,voucher,amount\n");
        long sum = 0;
        for (int row = 0; row < 900; row++) {
            int step = row > 600 && row % 70 == 0 ? row - 1 : row;
            long amount = 50_021 + step * 7_919L % 40_009;
            sum += amount;
            text.append(row < 600 ? "Museums" : "Harbour Total")
                    .append(",V-")
                    .append(row)
                    .append(',')
                    .append(amount)
                    .append('\n');
        }

        assertThat(unasked(text + (hasTotal ? "Total,," + sum + "\n" : "")).rows())
                .hasSize(900);
    }

    @Test
    void keepsTheLargePaymentsOfASupplierThatIsCalledTotal() throws IOException {
        Random random = new Random(5);
        String payments = IntStream.range(0, 120)
                .mapToObj(row -> (row % 7 < 2 ? "Total," : "Quarry,")
                        + BigDecimal.valueOf(random.nextInt(row % 14 == 0 ? 9_000_000 : 90_000), 2) + "\n")
                .collect(Collectors.joining());

        assertThat(unasked("supplier,amount\nMill,10.75\nMill,31.20\n" + payments)
                        .rows())
                .hasSize(122);
    }

    @Test
    void keepsTwoProductsThatAreCalledTotalAndHaveOnePrice() throws IOException {
        String text = TOOLS + "T-17,Total grip pliers,Italy,5,846.25\nT-18,Total grip tongs,Italy,5,846.25\n"
                + "T-19,Tape measure,Spain,20,154.75\n";

        assertThat(unasked(text).rows()).hasSize(9);
    }

    @Test
    void leavesOutTheSumOfOneRowAmongProvenSums() throws IOException {
        String text = """
                name,amount
                oak,417.35
                ash,1290.10
                Timber total,1707.45
                slate,733.85
                Stone total,733.85
                tin,268.45
                lead,2051.95
                Metal total,2320.40
                """;

        assertThat(firstCells(recommended(text))).containsExactly("oak", "ash", "slate", "tin", "lead");
    }

    @Test
    void anItemAboveAnIndentedHeadingIsNoGroup() throws IOException {
        String groups = IntStream.range(0, 12)
                .mapToObj(group -> "    Size " + (char) ('A' + group) + ",,\n"
                        + "Boot " + group + ",Lark," + (1_237 + 211 * group) + "\n"
                        + "Clog " + group + ",Wren," + (4_513 + 97 * group) + "\n"
                        + "Mule " + group + ",Wren," + (group % 2 == 0 ? 4_513 + 97 * group : 811 + group) + "\n")
                .collect(Collectors.joining());

        assertThat(recommended("name,brand,price\n" + groups).rows()).hasSize(36);
    }

    @Test
    void keepsItemsThatHaveAWordForTheirPrice() throws IOException {
        String unpriced = IntStream.range(20, 24)
                .mapToObj(code -> "T-" + code + ",Lathe " + code + ",,,ask us\n")
                .collect(Collectors.joining());
        String priced = IntStream.range(30, 50)
                .mapToObj(code -> "T-" + code + ",Vice " + code + ",Spain,2," + (code * 379 % 1_000 + 100) + ".15\n")
                .collect(Collectors.joining());

        Reading reading = recommended(TOOLS + priced + unpriced);

        assertThat(reading.rows().size() + reading.rejected()).isEqualTo(30);
    }

    @Test
    void keepsLastRowsThatHaveOnlyTheirNames() throws IOException {
        String text = TOOLS + ",Bench vice,,,\n,Tin snips,,,\n,Mitre box,,,\n";

        assertThat(recommended(text).rows()).hasSize(9);
    }

    @Test
    void leavesOutLastRemarksThatAreUnlikeTheirColumn() throws IOException {
        String text = TOOLS + "Prices hold until the end of May,,,,\nDelivery takes about two weeks,,,,\n";

        assertThat(recommended(text).rows()).hasSize(6);
    }

    @ParameterizedTest
    @ValueSource(strings = {",,,VAT,1268.26\n,,,Total due,7609.56\n", ",,,VAT included,1056.88\n"})
    void leavesOutTheProvenTaxOfASingleItem(String foot) throws IOException {
        String text = "work,unit,quantity,price,amount\nRoof repair,hour,10,634.13,6341.30\n,,,Total,6341.30\n" + foot;

        assertThat(firstCells(unasked(text))).containsExactly("Roof repair");
    }

    @Test
    void leavesOutTheShareBelowEachSum() throws IOException {
        String text = """
                state,north,south
                sold,311,207
                lent,58,149
                kept,431,444
                Stock in May,800,800
                Gone,46.125,44.5
                sold,123,391
                lent,262,77
                kept,415,332
                Stock in June,800,800
                Gone,48.125,58.5
                """;

        assertThat(firstCells(recommended(text))).containsExactly("sold", "lent", "kept", "sold", "lent", "kept");
    }

    @Test
    void keepsTheItemWhosePartsAreMissingInAColumn() throws IOException {
        String text = """
                area,first,second,third
                Hills,5120.4,5377.1,5610.9
                Coast,8431.7,8902.3,9315.6
                of which:,,,
                  Islands,1207.2,1311.8,1420.5
                  Mainland,,7590.5,7895.1
                Plain,3318.6,3409.2,3577.3
                """;

        String unproven = text.replace("7590.5,7895.1", "6590.5,6895.1");
        Question question = Reading.question(draft(unproven), unproven);

        assertThat(firstCells(unasked(text))).containsExactly("Hills", "Coast", "Plain");
        assertThat(question.text().english()).contains("(Islands)", "(Mainland)");
        assertThat(firstCells(Reading.of(draft(unproven), Reading.utf8(unproven), Map.of(question.id(), "leave-out"))))
                .containsExactly("Hills", "Coast", "Plain");
    }

    @Test
    void asksAboutSumsWhoseSeasonsAlternate() throws IOException {
        String text = """
                area,season,calls,visits
                Island,winter,91457,23381
                Island,summer,104318,31752
                North,winter,31208,7419
                North,summer,35771,9904
                East,winter,17436,5127
                East,summer,20119,8346
                West,winter,42813,10835
                West,summer,48428,13502
                Source: own records,,,
                """;
        Question question = Reading.question(draft(text), text);

        assertThat(question.text().english()).contains("2 (Island)", "3 (Island)");
        assertThat(firstCells(Reading.of(draft(text), Reading.utf8(text), Map.of(question.id(), "leave-out"))))
                .containsExactly("North", "North", "East", "East", "West", "West");
    }

    @Test
    void keepsATotalThatHasNoRowsAndIsPartOfTheSumAbove() throws IOException {
        String text = """
                branch,visits,loans,members
                "Total, all branches",99312,57939,12631
                "Harbour, total",17436,5127,2219
                "City, total",69385,44906,8675
                Market,35771,21904,4183
                Station,20119,14346,2761
                Castle,13495,8656,1731
                "Islands, total",12491,7906,1737
                """;

        assertThat(firstCells(recommended(text)))
                .containsExactly("Harbour, total", "Market", "Station", "Castle", "Islands, total");
    }

    @Test
    void keepsAFirstRowThatIsCalledTotalAndHasFarMoreThanTheOthers() throws IOException {
        String text = """
                group,north,east,west
                Total workforce,91374,88215,96733
                Welders,1207,843,1519
                Bakers,2843,1377,1952
                Pilots,139,271,313
                Nurses,4485,3938,4073
                """;

        assertThat(firstCells(recommended(text)))
                .containsExactly("Total workforce", "Welders", "Bakers", "Pilots", "Nurses");
    }

    @Test
    void keepsARowThatIsNearASumInOneOfManyColumns() throws IOException {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder("run,a,b,c,d,e,f,g,h,i,j,seconds\n");
        for (int run = 0; run <= 20; run++) {
            text.append("Run ").append((char) ('A' + run));
            text.append(",1".repeat(9)).append(',').append(500 + random.nextInt(400));
            text.append(',')
                    .append(run == 0 ? 15_000_940 : 749_935 + 10 * run + run % 3)
                    .append('\n');
        }

        assertThat(recommended(text.toString()).rows()).hasSize(21);
    }

    @Test
    void leavesOutATargetThatLacksItsNamesAsTheMedianDoes() throws IOException {
        String text = """
                school,survey,method,rate
                Brook,spring,census,91.4
                Dale,autumn,sample,88.2
                Alder,spring,census,96.7
                Fen,spring,sample,93.3
                Croft,autumn,census,85.9
                Goal for 2030,n/a,n/a,95.0
                Median,n/a,n/a,91.4
                """;

        assertThat(firstCells(recommended(text))).containsExactly("Brook", "Dale", "Alder", "Fen", "Croft");
    }
}
