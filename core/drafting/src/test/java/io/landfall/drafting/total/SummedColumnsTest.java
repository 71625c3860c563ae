package io.landfall.drafting.total;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.SideColumns;
import io.landfall.format.value.ValuesInText;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SummedColumnsTest {
    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();
    }

    /** Gives each row, which ends with a space, a date and a text. */
    private static DatasetContract draft(String headers, String rows) throws IOException {
        List<String> cells = List.of(rows.split(" ", -1));
        return draft(IntStream.range(0, cells.size())
                .mapToObj(row -> "2026-04-" + (10 + row) + ",Hut " + (char) ('A' + row) + "," + cells.get(row) + "\n")
                .collect(Collectors.joining("", "Day,Place," + headers + "\n", "")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Importe            | 14.20 3.75 88.00 9.10 41.35                         | importe
            Harvest (t),Grade  | 14,2 9,1 31,3 12,1 20,2                             | harvest
            Eggs,Year          | 14,2025 9,2026 31,2025 12,2026                      | eggs
            Eggs,Hens          | 14,5 9,8 31,6 12,9                                  |
            Stand (kWh)        | 510 534 571 580 622                                 |
            Saldo              | 510.20 134.00 571.75 80.10                          |
            Ort                | 4410 7125 4410 3050                                 |
            Wind (km/h)        | 14 9 31 12                                          |
            Quote              | 40 41 43 44 43 41 39 37 36 35 34 35 37 38           |
            Movimiento,Quedan  | 50.00,150.00 -20.50,129.50 7.25,136.75 -90.00,46.75 | movimiento
            """)
    void addsUpAnUnknownHeaderIfItsValuesAreAmounts(String headers, String rows, String sum) throws IOException {
        assertThat(String.join(",", draft(headers, rows).overview().sums())).isEqualTo(sum == null ? "" : sum);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "50.00,150.00 -20.50,129.50 7.25,136.75 -90.00,46.75 12.00,58.75",
                "12.00,58.75 -90.00,46.75 7.25,136.75 -20.50,129.50 50.00,150.00"
            })
    void addsUpNoRunningBalanceWhateverItsHeader(String rows) throws IOException {
        assertThat(draft("Betrag,Saldo EUR", rows).overview().sums()).containsExactly("betrag");
        assertThat(draft("Amount,Total", rows).overview().sums()).containsExactly("amount");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Quantity,Unit weight,Total weight,Amount | 2,1.5,3.0,410.25 4,0.7,2.8,977.13 3,2.1,6.3,88.41 5,1.1,5.5,203.77
            Packaging (EUR),Amount                   | 2.10,410.25 4.35,977.13 1.05,88.41 3.20,203.77
            """)
    void theAmountLeadsBesideASmallerProductOrCurrency(String headers, String rows) throws IOException {
        assertThat(draft(headers, rows).overview().sums()).startsWith("amount");
    }

    @Test
    void followsABalanceThroughDebitsAndCredits() throws IOException {
        String rows = ",50.00,150.00 20.50,,129.50 ,7.25,136.75 90.00,,46.75 ,12.00,58.75";

        assertThat(draft("Debit,Credit,Total", rows).overview().sums()).containsExactlyInAnyOrder("debit", "credit");
    }

    @Test
    void anAmountBesideItsChangeIsNoBalance() throws IOException {
        String rows = "150.00,50.00 129.50,-20.50 136.75,7.25 46.75,-90.00 58.75,12.00";

        assertThat(draft("Revenue,Change", rows).overview().sums()).containsExactly("revenue");
        assertThat(draft("Saldo EUR,Change", rows).overview().sums()).doesNotContain("saldo_eur");
    }

    @Test
    void smallNumbersExplainNoBalanceByChance() throws IOException {
        String rows = "2,1,2,3 3,2,1,3 1,3,1,2 4,3,2,1 3,2,3,1 5,1,2,3 2,1,3,2 3,1,3,2 1,2,1,3 4,2,1,3";

        assertThat(draft("Quantity,Deck,Gate,Lane", rows).overview().sums()).containsExactly("quantity");
    }

    @Test
    void addsUpNoCodesThatAreNamedAfterAnAmount() throws IOException {
        String rows = "640100,12.50 655020,80.00 640100,7.75 471300,31.00";

        assertThat(draft("Cost Element,Amount", rows).overview().sums()).containsExactly("amount");
        assertThat(ValuesInText.in("Cost Element", List.of("640100", "655020", "640100", "471300")))
                .isEmpty();
        assertThat(draft("Cost Total,Tax", rows).overview().sums()).containsExactly("cost_total", "tax");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Sales Bonus,Crates,Price,Line | 5,3,2.50,7.50 0,7,4.10,28.70 5,2,9.99,19.98 0,12,1.25,15.00 | line,sales_bonus
            Qty,Cost,Extended Price       | 3,2.50,7.50 7,4.10,28.70 2,9.99,19.98 12,1.25,15.00         | extended_price,qty
            Bottles,Price,Case Price      | 6,2.50,15.00 12,4.10,49.20 6,9.99,59.94 24,1.25,30.00       | bottles
            Rows,Seats,Capacity           | 6,20,120 12,14,168 9,30,270 24,11,264                       |
            Amount,Amount CHF             | 14.20,13.10 3.75,3.40 88.00,81.90 9.10,8.45                 | amount_chf,amount
            Total Discount,Cost           | 1.20,14.20 0.75,3.75 8.00,88.00 1.10,9.10                   | cost,total_discount
            VAT Amount,Amount with VAT    | 2.00,12.00 0.75,4.50 8.00,48.00 1.10,6.60                   | amount_with_vat,vat_amount
            Total Fines,Levied,Owed       | 1.20,14.20,9.50 0.75,3.75,70.10 8.00,88.00,4.25 1.10,9.10,6.60 |
            Fee,Room                      | 14.20,310 3.75,12 88.00,205 9.10,310                        | fee
            Sales Order,Budget Year,Cost  | 417,2025,14.20 93,2026,3.75 1208,2025,88.00 417,2026,9.10   | cost
            Total Order,Weight            | 417,2 93,6 1208,5 417,3                                     | total_order
            Débit,Solde (EUR)             | 14.20,510.20 3.75,134.00                                    | debit
            """)
    void putsTheColumnWithTheStrongestEvidenceFirst(String headers, String rows, String sums) throws IOException {
        assertThat(String.join(",", draft(headers, rows).overview().sums())).isEqualTo(sums == null ? "" : sums);
    }

    @Test
    void addsUpWhatTheFilesOwnTotalLineAddsUp() throws IOException {
        String farms = """
                Farm,%s
                Ash,14,512,3.50
                Birch,9,1307,2.75
                Cedar,31,264,4.10
                Dale,12,845,3.20
                Total,,2928,13.55
                """;

        assertThat(draft(farms.formatted("Hens,Eggs,Price")).overview().sums()).containsExactly("eggs");
        assertThat(draft(farms.formatted("Orders,Eggs,Price")).overview().sums())
                .containsExactly("eggs", "orders");
        assertThat(draft(farms.formatted("Cumulative,Eggs,Price")).overview().sums())
                .isEmpty();
    }

    /** Of 24 undated rows, all fill the first number, and every nth the second. */
    private static List<String> sumsOfList(String headers, int nth) throws IOException {
        return draft(IntStream.range(0, 24)
                        .mapToObj(row -> "Part " + (char) ('A' + row) + "," + (101 + row * row * 37 % 211) + ","
                                + (row % nth == 0 ? String.valueOf(3 + row * 5 % 17) : "") + "\n")
                        .collect(Collectors.joining("", "Item," + headers + "\n", "")))
                .overview()
                .sums();
    }

    @Test
    void aWordAloneDoesNotMakeAColumnLeadThatFewRowsFill() throws IOException {
        assertThat(sumsOfList("Quantity,Paid", 12)).containsExactly("quantity", "paid");
        assertThat(sumsOfList("Quantity,Paid", 3)).containsExactly("paid", "quantity");
        assertThat(sumsOfList("Quantity,Paid EUR", 12)).containsExactly("paid_eur", "quantity");
    }

    @Test
    void rareMovementsAreNotTheTotalOfAListOfStocks() throws IOException {
        assertThat(sumsOfList("Stock,Sold", 6)).isEmpty();
        assertThat(sumsOfList("Stock,Sold", 2)).containsExactly("sold");
    }

    @ParameterizedTest
    @CsvSource({"Retry count,20,1", "Retry count,120,0", "Amount,120,1"})
    void aCountAmongManyNumbersIsNoTotal(String header, int others, int sums) throws IOException {
        String text = IntStream.range(0, 6)
                .mapToObj(row -> IntStream.range(0, others)
                        .mapToObj(field -> row == 0 ? "Probe x" + field : (row * row * 31 + field * 7) % 89 + ".37")
                        .collect(Collectors.joining(
                                ",",
                                row == 0
                                        ? "Site," + header + ","
                                        : "Hut " + (char) ('A' + row) + "," + row * 7 % 11 + ",",
                                "\n")))
                .collect(Collectors.joining());

        assertThat(draft(text).overview().sums()).hasSize(sums);
    }

    @Test
    void aNumberThatMayBeTheAmountIsNoSideColumn() throws IOException {
        String rows = "3,14.20,2.5 1,3.75,2.0 8,88.00,1.5 2,9.10,4.0";

        assertThat(SideColumns.of(draft("Quantity,Importe,Price", rows))).containsExactlyInAnyOrder("place", "price");
        assertThat(SideColumns.of(draft("Amount,Comision,Price", rows))).contains("comision");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "OFXHEADER:100\nDATA:OFXSGML\nVERSION:102\n\n<OFX>\n<STMTTRN>\n<TRNAMT>-4.50\n</STMTTRN>\n</OFX>\n",
                "<?xml version=\"1.0\"?>\n<?OFX OFXHEADER=\"200\"?>\n<OFX><STMTTRN><TRNAMT>-4.50</TRNAMT></STMTTRN></OFX>",
                "<OFX>\n<STMTTRN>\n<TRNAMT>-4.50\n</STMTTRN>\n</OFX>\n"
            })
    void refusesAStatementInOfx(String text) {
        assertThatThrownBy(() -> draft(text))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContaining("download the statement as CSV");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,2,3", "4471,,", ",,190.25", "17,2026,530.5", "0,0,0\n"})
    void aLineOfNumbersAboveTheTitleHidesNoHeader(String stray) throws IOException {
        DatasetContract contract = draft(stray + """

                Ferry tickets in April,,
                Day,Pier,Amount
                2026-04-02,North,14.50
                2026-04-03,South,80.25
                2026-04-07,North,31.00
                2026-04-09,East,64.50
                """);

        assertThat(contract.columns()).extracting(column -> column.title()).containsExactly("Day", "Pier", "Amount");
    }
}
