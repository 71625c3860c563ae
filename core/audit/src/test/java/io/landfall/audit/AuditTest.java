package io.landfall.audit;

import static io.landfall.audit.TypedTable.faults;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.landfall.audit.AuditedTable.Decided;
import io.landfall.contract.reading.Statement;
import io.landfall.contract.reading.Statement.Kind;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sums in these tables are worked out by hand. */
class AuditTest {

    /** 74 pieces for 1,740.62, in lines 2 to 6. */
    private static final String GOODS = """
            Name|Pieces#|Amount#
            green|12|410.25
            black|31|977.13
            plum|7|88.41
            pear|19|203.77
            fig|5|61.06
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-Total|74|1740.62",
                "-|74|1740.62",
                "-Total||1741",
                "-Total||1740.62\n-VAT||348.12\n-To pay||2088.74",
                "-Mean|14.8|348.12\n-Maximum|31|977.13",
                "-\n-Prepared by the office",
                "-Total|74|1740.62\n-\n-Region|Share\n-North|61\n-South|39"
            })
    void findsNothingInDerivedLinesRemarksAndOtherTables(String below) throws IOException {
        assertThat(faults(GOODS + below)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"-lime|3|17.80", "-lime|5|61.06", "-lime|>20|", "-lime|5 h|", "-lime||on request", "-lime"})
    void namesARowThatIsLeftOut(String line) throws IOException {
        assertThat(faults(GOODS + line)).containsExactly("LOST_ROWS [7]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"2|1387.38", "3|1475.79", "4|1679.56", "5|1740.62"})
    void findsAStoredSumOfFewRowsInTheMiddle(String partsAndSum) throws IOException {
        int parts = Integer.parseInt(partsAndSum.split("\\|", -1)[0]);
        String others = "oak|3|9173.31\nash|8|7411.97\nelm|2|8265.43\nyew|6|6059.29\n";
        List<String> goods = GOODS.lines().toList();
        String table = goods.get(0) + "\n" + others + String.join("\n", goods.subList(1, 1 + parts)) + "\nTotal||"
                + partsAndSum.substring(2) + "\n" + others.replace('3', '4').replace('9', '8');

        assertThat(faults(table)).containsExactly("TWICE [" + (6 + parts) + "]");
    }

    @Test
    void aWordAndTheSumOfOneRowProveNothing() throws IOException {
        assertThat(faults("""
                Office|Payee|Amount#
                Roads Total|Ashby|120.50
                Parks|Birkett|733.19
                -Roads Total|Colley|733.19
                Parks|Dunne|48.00
                """)).containsExactly("LOST_ROWS [4]");
    }

    @Test
    void provesThePartsOfARowThatAddUpToIt() throws IOException {
        String parts = "-of which:\n-leaf|20|600.08\n-powder|11|%s\nplum";

        assertThat(faults(GOODS.replace("plum", parts.formatted("377.05")))).isEmpty();
        assertThat(faults(GOODS.replace("plum", parts.formatted("277.05")))).containsExactly("LOST_ROWS [5, 6]");
    }

    @Test
    void namesALineThatIsASumByChanceIfTheTotalCountsIt() throws IOException {
        assertThat(faults("""
                Name|Net#|Gross#
                green|410.25|492.30
                black|977.15|1172.58
                -plum|1387.40|1664.88
                pear|203.75|244.50
                -|2978.55|3574.26
                """)).contains("LOST_ROWS [4]");
    }

    @Test
    void provesTheBalancesAndTurnoversOfAnAccount() throws IOException {
        String account = """
                Day|Text|Amount#|Side
                -2026-03-01|Start|733.19|C
                2026-03-03|Timber|417.35|D
                2026-03-09|Invoice|1290.10|C
                2026-03-14|Paint|97.67|D
                -2026-03-31|Out|515.02|D
                -2026-03-31|In|1290.10|C
                -2026-03-31|End|1508.27|C
                """;

        assertThat(faults(account)).isEmpty();
        assertThat(faults(account.replace("\n2026-03-14", "\n-2026-03-14")))
                .containsExactly("LOST_ROWS [2, 5, 6, 7, 8]");
    }

    @Test
    void namesAnItemWithoutACodeByItsRunningNumber() throws IOException {
        assertThat(faults("""
                No#|Code|Name|Pieces#|Amount#
                1|A-1|brush|274|3477.06
                2|A-2|drill|166|2250.96
                3|A-3|tape|189|7114.61
                -4||hook|160|355
                5|A-5|hose|128|3015.68
                """)).containsExactly("LOST_ROWS [5]");
    }

    @Test
    void provesTheSumOfOneRowBesideLikeSums() throws IOException {
        assertThat(faults("""
                Name|Amount#
                green|410.25
                black|977.13
                -|1387.38
                plum|88.41
                -|88.41
                """)).isEmpty();
    }

    @Test
    void comparesTheTotalWithTheRowsThatAreStored() throws IOException {
        Findings found = new TypedTable(GOODS.replace("plum", "-plum") + "-Total|74|1740.62").audit(Decided.NOTHING);

        assertThat(found.of(Finding.Kind.OWN_TOTAL))
                .singleElement()
                .extracting(fault -> fault.text().english())
                .asString()
                .contains("1,740.62", "1,652.21");
        Statement.Item lost = found.statement().item(Kind.UNPROVEN).orElseThrow();
        assertThat(lost.amounts()).containsExactly(new BigDecimal("7"), new BigDecimal("88.41"));
        assertThat(lost.places()).containsExactly(new Statement.Place(0, "", "4"));
        assertThat(lost.excerpts()).containsExactly(new Statement.Excerpt("", 4, List.of("plum", "7", "88.41")));
    }

    @Test
    void aLostRowAndItsTotalDoNotProveEachOther() throws IOException {
        assertThat(faults("Name|Unit|Amount#\n-tea||3059.25\nrum|box|4189.02\nfig|box|13090.56\n-Total||20338.83"))
                .containsExactly("OWN_TOTAL [5]", "LOST [2]");
    }

    @Test
    void aPersonExplainsALineAndTheStatementKeepsIt() throws IOException {
        Findings found = new TypedTable(GOODS + "-Target|80|2000")
                .audit(new Decided(line -> false, line -> line == 7, line -> false, line -> false, false, false));

        assertThat(found.faults()).isEmpty();
        assertThat(found.statement().item(Kind.ANSWERED).orElseThrow().amount(1))
                .isEqualByComparingTo("2000");
        assertThat(found.statement().unconfirmed().item(Kind.UNPROVEN)).isPresent();
    }

    @Test
    void anAnswerAboutAnotherFileExplainsNoLineThatLooksLikeARow() throws IOException {
        Decided lasting = new Decided(line -> false, line -> false, line -> line >= 7, line -> false, false, false);

        assertThat(new TypedTable(GOODS + "-lime|3|17.80\n-|91|2333.33")
                        .audit(lasting)
                        .faults())
                .flatExtracting(Finding::lines)
                .containsExactly(7L);
    }

    @Test
    void aRemarkIsNoHeaderOfLinesThatLookLikeRows() throws IOException {
        assertThat(faults(GOODS + "-Total|74|1740.62\n-\n-Late entries||EUR\n-lime|3|17.80"))
                .containsExactly("LOST_ROWS [10]");
    }

    @Test
    void namesStoredSumsAndHeaders() throws IOException {
        assertThat(faults(GOODS + "all goods|74|1740.62")).containsExactly("TWICE [7]");
        assertThat(faults(GOODS.replace("plum", "tea|43|1387.38\nplum") + "fruit|31|353.24"))
                .containsExactly("TWICE [4, 8]");
        assertThat(faults(GOODS + "Name||")).containsExactly("FOREIGN [7]");
    }

    @Test
    void namesTheStoredTurnoverOfOneSide() throws IOException {
        assertThat(faults("""
Text|Side|Amount#
a|D|15.31
b|D|9.40
c|C|700.00
d|D|73.70
e|D|14.86
f|D|9.87
turnover|D|123.14
""")).containsExactly("TWICE [8]");
    }

    @Test
    void namesAStoredBalanceAndASubtotalThatIsOffInOneColumn() throws IOException {
        String table = """
Name|A#|B#|C#
-Total assets|3500|4100|5200
cash|1200|1400|2100
stock|2300|2700|3100
debts|9870|8760|7650
""";

        assertThat(faults(table + "net debt|6370|4660|2450")).containsExactly("TWICE [6]");
        assertThat(faults(table.replace("5200", "5230"))).containsExactly("OWN_TOTAL [2]");
    }

    @Test
    void twoPaymentsMayAddUpToAThird() throws IOException {
        assertThat(faults("Name|Amount#\na|17.35\nb|410.25\nc|977.13\nd|1387.38\ne|61.06"))
                .isEmpty();
    }

    @Test
    void namesAnIdentifierThatIsFilledFromAboveButNoGroup() throws IOException {
        assertThat(faults("Code|Amount#\nA1|17.35\nB7|41.25\n>B7|97.13\nC4|13.38\nD9|6.06"))
                .containsExactly("INVENTED [4]");
        assertThat(faults("Shop|Amount#\nNorth|17.35\n>North|41.25\n>North|97.13\nSouth|13.38\n>South|6.06"))
                .isEmpty();
    }

    @Test
    void namesAValueThatIsNotInItsCell() throws IOException {
        assertThat(faults(GOODS.replace("88.41", "88.41>8841"))).containsExactly("INVENTED [4]");
    }

    @Test
    void namesDatesThatStrayOnlyUpToTheTwelfth() throws IOException {
        String month =
                "Day|Amount#\n2025-01-03|17.35\n2025-05-03|41.25\n2025-11-03|97.13\n2025-03-14|13.38\n2025-03-28|6.06";

        assertThat(faults(month)).containsExactly("DATES [2, 3, 4]");
        assertThat(faults(month.replace("05-03", "04-02"))).isEmpty();
    }

    @Test
    void namesTheLineFromWhichAmountsAreInAColumnOfWords() throws IOException {
        String first = "Name|Kind|Amount#\na|oil|17.35\nb|rye|410.2\nc|oil|97.13\nd|tea|13.38\ne|rye|6.06\n";

        assertThat(faults(first + "f|71.5|\ng|208.19|\nh|3.4|\ni|55|")).containsExactly("MOVED [7]");
        assertThat(faults(first + "f|71.5|\ng|208.19|\nh|3.4|")).containsExactly("MOVED [7]");
        assertThat(faults(first + "f|71.5|")).containsExactly("MOVED [7]");
        assertThat(faults(first + "f|tea|\ng|rye|\nh|oil|\ni|tea|")).isEmpty();
        assertThat(faults(first.replace("tea", "404") + "f|71|\ng|208|\nh|3|\ni|55|"))
                .isEmpty();
    }

    @Test
    void namesASecondHeaderThatIsLeftOutUnlessItRepeatsTheFirst() throws IOException {
        String first = "Name|Pieces#|Amount#\na|3|17.35\nb|8|410.2\nc|2|97.13\n";

        assertThat(faults(first + "-Name|Amount|Pieces left\nd|71.5|4\ne|208.19|9"))
                .containsExactly("MOVED [5]");
        assertThat(faults(first + "-Name|Pieces|Amount\nd|4|71.5\ne|9|208.19")).isEmpty();
    }

    @Test
    void namesAColumnOfFiguresWithoutAHeader() throws IOException {
        assertThat(faults("Name|Amount#|\na|17.35|4\nb|41.25|9\nc|97.13|6")).containsExactly("LOST []");
    }

    @Test
    void namesLinesThatAQuoteHidesButNoLineOfARemark() {
        assertThat(hidden("\"lime,3,17.80\nkiwi,4,22.15\ndate\",6,39.90")).containsExactly(7L, 8L);
        assertThat(hidden("\"lime, 2nd class\nbox 4, shelf 2\",6,39.90")).isEmpty();
    }

    /** The hidden lines if the last row has these characters. */
    private static List<Long> hidden(String last) {
        TypedTable table = new TypedTable(GOODS) {
            @Override
            public String record(int row) {
                return last;
            }
        };
        return RowTally.of(table, new AuditedTable.Columns(table.columns().fields(), ',', true), 0, 5, line -> false)
                .findings()
                .stream()
                .flatMap(fault -> fault.lines().stream())
                .toList();
    }

    @Test
    void findsTheTotalOfSeveralBatchesInTheLastRow() {
        TypedTable first = new TypedTable(GOODS);
        TypedTable last = new TypedTable("Name|Pieces#|Amount#\nlime|3|17.80\nall|77|1758.42");

        RowTally both = RowTally.of(first, first.columns(), 0, 7, line -> false)
                .plus(RowTally.of(last, last.columns(), 5, 7, line -> false));

        assertThat(both.findings())
                .extracting(Finding::kind, Finding::lines)
                .containsExactly(tuple(Finding.Kind.TWICE, List.of(3L)));
    }
}
