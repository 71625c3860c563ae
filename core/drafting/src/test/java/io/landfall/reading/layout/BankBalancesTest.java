package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Balances and turnovers that have all cells of a payment are no rows. The sums are worked out by hand. */
class BankBalancesTest {
    private static final String HEADER = "Date;Details;Amount;Currency;D/K\n";

    /** 1,490.35 come in, and 603.47 go out. */
    private static final String PAYMENTS = """
            2026-03-03;Timber;417.35;EUR;D
            2026-03-09;Invoice 12;1290.10;EUR;K
            2026-03-14;Paint;97.67;EUR;D
            2026-03-20;Invoice 13;200.25;EUR;K
            2026-03-27;Nails;88.45;EUR;D
            """;

    private static final List<String> DETAILS = List.of("Timber", "Invoice 12", "Paint", "Invoice 13", "Nails");

    /** Fails if the file asks, or if a check does not hold. */
    static List<String> details(String text) throws IOException {
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();
        Reading reading = Reading.of(contract, text);
        assertThat(reading.trial().layout().orElseThrow().checks())
                .noneMatch(check -> check.state() == Check.State.FAILS);
        return reading.rows().stream().map(row -> row.split("\\|", -1)[1]).toList();
    }

    @Test
    void leavesOutBalancesThatTheTurnoversProveInAnyLanguage() throws IOException {
        assertThat(details(HEADER + "2026-03-01;Algsaldo;733.19;EUR;K\n" + PAYMENTS + """
                2026-03-31;Käive;603.47;EUR;D
                2026-03-31;Käive;1490.35;EUR;K
                2026-03-31;Lõppsaldo;1620.07;EUR;K
                """))
                .isEqualTo(DETAILS);
    }

    @Test
    void leavesOutTurnoversWithoutBalances() throws IOException {
        assertThat(details(HEADER + PAYMENTS + """
                2026-03-31;Paid in;1490.35;EUR;K
                2026-03-31;Paid out;603.47;EUR;D
                """)).isEqualTo(DETAILS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"733.19;EUR;K|1620.07;EUR;K", "1000.01;EUR;D|113.13;EUR;D", "0.00;EUR;K|886.88;EUR;K"})
    void leavesOutBalancesThatAreCalledSoAndDifferByThePayments(String balances) throws IOException {
        String[] ends = balances.split("\\|", -1);

        assertThat(details(HEADER + "2026-03-01;Previous balance;" + ends[0] + "\n" + PAYMENTS
                        + "2026-03-31;Ending balance;" + ends[1] + "\n"))
                .isEqualTo(DETAILS);
    }

    @Test
    void leavesOutTheBalancesOfAmountsWithSigns() throws IOException {
        assertThat(details("""
                Date;Details;Amount
                2026-03-01;Opening balance;733.19
                2026-03-03;Timber;-417.35
                2026-03-09;Invoice 12;1290.10
                2026-03-14;Paint;-97.67
                2026-03-31;Closing balance;1508.27
                2026-04-01;Opening balance;1508.27
                2026-04-20;Invoice 13;200.25
                2026-04-27;Nails;-88.45
                2026-04-30;Closing balance;1620.07
                """)).isEqualTo(DETAILS);
    }

    @Test
    void leavesOutTheTurnoverOfAMonthWithOnlyCredits() throws IOException {
        assertThat(details(HEADER + """
                2026-03-01;Algsaldo;733.19;EUR;K
                2026-03-09;Invoice 12;1290.10;EUR;K
                2026-03-20;Invoice 13;200.25;EUR;K
                2026-03-31;Käive;1490.35;EUR;K
                2026-03-31;Lõppsaldo;2223.54;EUR;K
                """)).containsExactly("Invoice 12", "Invoice 13");
    }

    @Test
    void leavesOutTheTurnoverOfAMonthWithOnlyDebits() throws IOException {
        assertThat(details(HEADER + """
                2026-03-01;Algsaldo;733.19;EUR;K
                2026-03-03;Timber;417.35;EUR;D
                2026-03-14;Paint;97.67;EUR;D
                2026-03-31;Käive;515.02;EUR;D
                2026-03-31;Käive;0.00;EUR;K
                2026-03-31;Lõppsaldo;218.17;EUR;K
                """)).containsExactly("Timber", "Paint");
    }

    @ParameterizedTest
    @ValueSource(strings = {";Total;6540.90;;", ";;6540.90;;", "2026-03-31;Total;6540.90;EUR;K"})
    void leavesOutBalancesThatATotalOfTheWholeColumnIncludes(String total) throws IOException {
        assertThat(details(HEADER + "2026-03-01;Algsaldo;733.19;EUR;K\n" + PAYMENTS + """
                2026-03-31;Käive;603.47;EUR;D
                2026-03-31;Käive;1490.35;EUR;K
                2026-03-31;Lõppsaldo;1620.07;EUR;K
                """ + total + "\n"))
                .isEqualTo(DETAILS);
    }

    @Test
    void aTotalOfTheWholeColumnHidesNoMonthWithOnlyDebits() throws IOException {
        assertThat(details(HEADER + """
                2026-03-01;Algsaldo;733.19;EUR;K
                2026-03-03;Timber;417.35;EUR;D
                2026-03-14;Paint;97.67;EUR;D
                2026-03-31;Käive;515.02;EUR;D
                2026-03-31;Lõppsaldo;218.17;EUR;K
                ;Total;1981.40;;
                """)).containsExactly("Timber", "Paint");
    }

    @Test
    void aTotalOfTheWholeColumnMakesNoPaymentsOfBalancesThatDoNotAddUp() throws IOException {
        String text = HEADER + "2026-03-01;Opening balance;733.19;EUR;K\n" + PAYMENTS
                + "2026-03-31;Closing balance;1520.07;EUR;K\n;Total;4347.08;;\n";
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.question(contract, text).text().english()).contains("2 (", "8 (");
        assertThat(Reading.recommended(contract, text).rows()).hasSize(5);
    }

    @Test
    void keepsAPaymentThatIsCalledABalanceIfTheTotalIncludesIt() throws IOException {
        String text = HEADER + PAYMENTS + "2026-03-31;Closing balance of the loan;310.00;EUR;D\n;Total;2403.82;;\n";
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.recommended(contract, text).rows()).hasSize(6);
    }

    @Test
    void keepsAFirstPaymentThatTheTotalIncludes() throws IOException {
        assertThat(details("""
                Date;Details;Amount
                2026-03-01;Balance of invoice 7;733.19
                2026-03-03;Timber;417.35
                2026-03-14;Paint;97.67
                ;Total balance;1248.21
                """)).containsExactly("Balance of invoice 7", "Timber", "Paint");
    }

    @Test
    void keepsAJournalWhoseEntriesRepeat() throws IOException {
        assertThat(details(HEADER + """
                2026-03-01;Rent;950.55;EUR;D
                2026-03-01;Bank;950.55;EUR;K
                2026-04-01;Rent;950.55;EUR;D
                2026-04-01;Bank;950.55;EUR;K
                2026-04-02;Paint;97.67;EUR;D
                2026-04-02;Cash;97.67;EUR;K
                """)).hasSize(6);
    }

    @Test
    void keepsAnIncomeAndAnExpenseThatRecur() throws IOException {
        assertThat(details(HEADER + """
                2026-03-01;Wages;2150.75;EUR;K
                2026-03-02;Rent;950.55;EUR;D
                2026-04-01;Wages;2150.75;EUR;K
                2026-04-02;Rent;950.55;EUR;D
                """)).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "845.50 K,845.50 K,1691.00 K,1691.00 K,73.15 D,310.40 D",
                "2412.57 K,956.25 D,250.31 D,1206.56 D,1206.01 K,17.80 D",
                "2517.35 K,462.75 D,462.75 D,2517.35 K,925.50 D",
                "100.00 K,200.00 K,50.00 D,70.00 D,300.00 K,120.00 D"
            })
    void keepsPaymentsThatAddUpToEachOther(String amounts) throws IOException {
        List<String> payments = List.of(amounts.split(",", -1));
        String text = HEADER
                + IntStream.range(0, payments.size())
                        .mapToObj(at -> "2026-03-01;Item " + (char) ('A' + at) + ";"
                                + payments.get(at).replace(" ", ";EUR;") + "\n")
                        .collect(Collectors.joining());

        assertThat(details(text)).hasSameSizeAs(payments);
    }

    @Test
    void keepsPaymentsThatMentionABalance() throws IOException {
        assertThat(details("""
                Date;Details;Amount
                2026-03-01;Balance for wedding;1262.50
                2026-03-03;Deposit;387.50
                2026-03-09;Balance for party;1650.00
                2026-03-14;Deposit;412.75
                """)).hasSize(4);
    }

    @Test
    void leavesOutTheBalancesOfAQuietMonthAndOfAStatementThatRunsBackwards() throws IOException {
        assertThat(details(HEADER + """
                2026-04-30;Closing balance;1615.57;EUR;K
                2026-04-15;Fee;4.50;EUR;D
                2026-04-01;Opening balance;1620.07;EUR;K
                2026-03-31;Closing balance;1620.07;EUR;K
                """ + PAYMENTS + "2026-03-01;Opening balance;733.19;EUR;K\n"))
                .containsExactly("Fee", "Timber", "Invoice 12", "Paint", "Invoice 13", "Nails");
    }

    @Test
    void asksAboutBalancesThatDoNotDifferByThePayments() throws IOException {
        String text = HEADER + "2026-03-01;Opening balance;733.19;EUR;K\n" + PAYMENTS
                + "2026-03-31;Closing balance;1520.07;EUR;K\n";
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.question(contract, text).text().english()).contains("2 (", "8 (");
        assertThat(Reading.recommended(contract, text).rows()).hasSize(5);
    }
}
