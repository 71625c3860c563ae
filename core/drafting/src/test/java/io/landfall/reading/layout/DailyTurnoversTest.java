package io.landfall.reading.layout;

import static io.landfall.reading.layout.BankBalancesTest.details;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Check;
import io.landfall.format.source.BytesOriginal;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.InspectContent;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines that end each day of a statement are no rows, whatever they are called. The sums are worked out by hand. */
class DailyTurnoversTest {
    /** The days have 1,290.10, 0 and 812.66 coming in, and 515.02, 88.45 and 1,064.83 going out. */
    private static final List<String> DAYS = List.of("""
            2026-03-03;Timber;417.35;D
            2026-03-03;Invoice 12;1290.10;K
            2026-03-03;Paint;97.67;D
            """, """
            2026-03-04;Nails;88.45;D
            """, """
            2026-03-05;Invoice 13;200.25;K
            2026-03-05;Rent;950.55;D
            2026-03-05;Invoice 14;612.41;K
            2026-03-05;Glue;114.28;D
            """);

    private static final List<String> DETAILS =
            List.of("Timber", "Invoice 12", "Paint", "Nails", "Invoice 13", "Rent", "Invoice 14", "Glue");

    /** Takes the amounts and sides of the lines below each day, with a space between two lines. */
    private static String statement(String... ends) {
        StringBuilder text = new StringBuilder("Date;Details;Amount;D/K\n");
        for (int day = 0; day < DAYS.size(); day++) {
            String date = DAYS.get(day).substring(0, 10);
            text.append(DAYS.get(day))
                    .append(Stream.of(ends[day].split(" ", -1))
                            .filter(end -> !end.isEmpty())
                            .map(end -> date + ";Käive;" + end + "\n")
                            .collect(Collectors.joining()));
        }
        return text.toString();
    }

    private static void assertAsksAbout(String text, int rows, String... lines) throws IOException {
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.question(contract, text).text().english()).contains(lines);
        assertThat(Reading.recommended(contract, text).rows()).hasSize(rows);
    }

    @ParameterizedTest
    @CsvSource({
        "775.08;, -88.45;, -252.17;",
        "-775.08;, 88.45;, 252.17;",
        "775.09;, -88.45;, -252.16;",
        "775.08;K, 88.45;D, 252.17;D",
        "515.02;D 1290.10;K, 88.45;D 0.00;K, 1064.83;D 812.66;K",
        "1290.10;K 515.02;D, 88.45;D, 812.66;K 1064.83;D",
        "515.02; 1290.10;, 88.45;, 1064.83; 812.66;"
    })
    void leavesOutTheTurnoverOfEachSideOrTheirDifference(String first, String second, String third) throws IOException {
        assertThat(details(statement(first, second, third))).isEqualTo(DETAILS);
        assertThat(details(statement(first, second, third) + ";Total;434.46;\n"))
                .isEqualTo(DETAILS);
    }

    @Test
    void takesATotalThatIsTheDifferenceOfTheSidesWithoutAQuestion() throws IOException {
        assertThat(details(statement("", "", "") + ";Total;434.46;\n")).isEqualTo(DETAILS);
    }

    @Test
    void asksAboutATotalThatIsNotThatDifference() throws IOException {
        String text = statement("", "", "") + ";Total;534.46;\n";
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.question(contract, text).text().english()).contains("534.46");
    }

    @Test
    void asksAboutAWrongTurnoverAmongRightOnes() throws IOException {
        String text =
                statement("775.08;K", "88.45;D", "252.17;D") + "2026-03-06;Tape;31.90;D\n2026-03-06;Käive;41.90;D\n";

        assertAsksAbout(text, 9, "14 (");
    }

    @Test
    void leavesOutTheTurnoversOfAmountsWithSigns() throws IOException {
        String text = statement("515.02;D 1290.10;K", "88.45;D", "1064.83;D 812.66;K")
                .replaceAll("([\\d.]+);D\n", "-$1\n")
                .replaceAll(";(D/)?K\n", "\n");

        assertThat(details(text)).isEqualTo(DETAILS);
    }

    @Test
    void keepsThePaymentsThatSettleEachDay() throws IOException {
        assertThat(details(statement("775.08;D", "88.45;K", "252.17;K"))).hasSize(11);
    }

    @Test
    void asksAboutASingleLineThatEndsADayWithItsDifference() throws IOException {
        assertAsksAbout(statement("775.08;K", "", ""), 8, "5 (");
        assertAsksAbout(statement("", "", "434.46;K"), 8, "10 (");
    }

    @Test
    void asksAboutAllTurnoversIfAMissingAmountLeavesTooFewThatAgree() throws IOException {
        assertAsksAbout(statement("775.08;K", "", "252.17;D").replace("417.35", ""), 8, "5 (", "11 (");
    }

    @Test
    void keepsAPaymentAmidItsDayThatEqualsTheDifferenceOfThoseAbove() throws IOException {
        String text = statement("", "", "")
                .replace("2026-03-05;Invoice 14", "2026-03-05;Boards;750.30;D\n2026-03-05;Invoice 14");

        assertThat(details(text)).hasSize(9);
    }

    @Test
    void keepsTheHalvesOfAnAmountWithAnOddCent() throws IOException {
        assertThat(details("""
                Date;Details;Amount;D/K
                2026-03-13;Tickets;1873.45;K
                2026-03-13;Band;936.72;D
                2026-03-13;Hall;936.73;D
                2026-03-20;Tickets;2410.87;K
                2026-03-20;Band;1205.43;D
                2026-03-20;Hall;1205.44;D
                2026-03-27;Tickets;1529.33;K
                2026-03-27;Band;764.66;D
                2026-03-27;Hall;764.67;D
                """)).hasSize(9);
    }

    @Test
    void keepsAShareThatEqualsTheOthersTogether() throws IOException {
        String text = """
                Date;Details;Amount;D/K
                2026-03-31;Gross;3120.45;K
                2026-03-31;Pension;290.21;D
                2026-03-31;Health;227.78;D
                2026-03-31;Employer;517.99;D
                2026-04-30;Gross;3305.10;K
                2026-04-30;Pension;307.37;D
                2026-04-30;Health;241.26;D
                2026-04-30;Employer;548.63;D
                """;
        DatasetContract contract =
                Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();

        assertThat(Reading.of(contract, text).rows()).hasSize(8);
    }

    @Test
    void asksAboutTurnoversThatEachNameTheirMonth() throws IOException {
        assertAsksAbout("""
                Date;Details;Amount
                2026-03-03;Timber;-417.35
                2026-03-09;Invoice 12;1290.10
                2026-03-14;Paint;-97.67
                2026-03-31;March out;-515.02
                2026-03-31;March in;1290.10
                2026-04-05;Invoice 13;200.25
                2026-04-13;Rent;-950.55
                2026-04-17;Invoice 14;612.41
                2026-04-22;Glue;-114.28
                2026-04-30;April out;-1064.83
                2026-04-30;April in;812.66
                """, 7, "5 (", "12 (");
    }

    /** The audit looks for sums within a batch, so the lines that are left out must not split a small file into two. */
    @Test
    void namesMonthlySumsAmongManyLinesThatAreLeftOut() throws IOException {
        Random random = new Random(7);
        StringBuilder text = new StringBuilder("Date;Details;Amount\n");
        for (int month = 1; month <= 2; month++) {
            long ofMonth = 0;
            for (int day = 13; day <= 26; day++) {
                for (int row = 0; row < 3; row++) {
                    long cents = random.nextInt(1_000, 900_000);
                    text.append(line(month, day, DETAILS.get(random.nextInt(DETAILS.size())), cents));
                    ofMonth += cents;
                }
                text.append(";;\n");
            }
            text.append(line(month, 26, "Kuu käive", ofMonth));
        }
        DatasetContract contract = Reading.draft(Reading.file("a.csv", Reading.utf8(text.toString())))
                .contract();
        Inspection inOneRange =
                new InspectContent(contract, 1 << 20).inspect(new BytesOriginal(Reading.utf8(text.toString())));

        assertThat(inOneRange.layout().orElseThrow().checks())
                .anyMatch(check -> check.kind() == Check.Kind.NO_SUMS_AMONG_ROWS && check.state() == Check.State.FAILS);
    }

    private static String line(int month, int day, String details, long cents) {
        return "%s;%s;%s\n".formatted(LocalDate.of(2026, month, day), details, BigDecimal.valueOf(cents, 2));
    }

    @Test
    void knowsSidesInFullWidthLetters() throws IOException {
        String text = statement("775.08;K", "88.45;D", "252.17;D")
                .replace(";D\n", ";\uFF24\n")
                .replace(";K\n", ";\uFF2B\n");

        assertThat(details(text)).isEqualTo(DETAILS);
    }

    @Test
    void keepsAPaymentThatIsMadeTwice() throws IOException {
        String text = statement("775.08;K", "176.90;D", "252.17;D")
                .replace("Nails;88.45;D\n", "Nails;88.45;D\n2026-03-04;Screws;88.45;D\n");

        assertThat(details(text)).contains("Nails", "Screws").hasSize(9);
    }

    @Test
    void keepsEqualPaymentsOfADayThatHasNoTurnoverYet() throws IOException {
        String text = statement("775.08;K", "88.45;D", "252.17;D") + "2026-03-06;Bus;3.20;D\n2026-03-06;Bus;3.20;D\n";

        assertThat(details(text)).endsWith("Glue", "Bus", "Bus").hasSize(10);
    }

    @Test
    void leavesOutTurnoversAboveTheirDays() throws IOException {
        List<String> lines = statement("515.02;D 1290.10;K", "88.45;D", "1064.83;D 812.66;K")
                .lines()
                .toList();
        String newestFirst = lines.getFirst() + "\n"
                + String.join("\n", lines.subList(1, lines.size()).reversed()) + "\n";

        assertThat(details(newestFirst)).isEqualTo(DETAILS.reversed());
    }

    @ParameterizedTest
    @CsvSource({"1, 847.50", "12, 5.00", "40, 29.99"})
    void keepsAllPaymentsOfAFewRecurringAmounts(int multiples, BigDecimal price) throws IOException {
        Random random = new Random(multiples);
        StringBuilder text = new StringBuilder("Date;Details;Amount;D/K\n");
        for (int row = 0; row < 600; row++) {
            text.append("%s;%s;%s;%s\n"
                    .formatted(
                            LocalDate.of(2026, 1, 1).plusDays(row / 5),
                            DETAILS.get(random.nextInt(DETAILS.size())),
                            price.multiply(BigDecimal.valueOf(1 + random.nextInt(multiples))),
                            random.nextBoolean() ? "D" : "K"));
        }

        assertThat(details(text.toString())).hasSize(600);
    }

    @Test
    void keepsAJournalThatPassesEachSumOn() throws IOException {
        assertThat(details("""
                Date;Details;Amount;D/K
                2026-03-31;Wages;2150.75;D
                2026-03-31;Bonus;312.48;D
                2026-03-31;Payable;2463.23;K
                2026-03-31;Payable;2463.23;D
                2026-03-31;Bank;2463.23;K
                2026-04-30;Wages;2150.75;D
                2026-04-30;Bonus;187.16;D
                2026-04-30;Payable;2337.91;K
                2026-04-30;Payable;2337.91;D
                2026-04-30;Bank;2337.91;K
                """)).hasSize(10);
    }
}
