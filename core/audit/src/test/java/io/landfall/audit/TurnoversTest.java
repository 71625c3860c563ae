package io.landfall.audit;

import static io.landfall.audit.TypedTable.faults;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sums in these tables are worked out by hand. */
class TurnoversTest {

    /** 775.08 more come in on the first day, and 252.17 more go out on the second. Lines 5 and 10 end the days. */
    private static final String ACCOUNT = """
            Day|Text|Amount#|Side
            2026-03-03|Timber|417.35|D
            2026-03-03|Invoice|1290.10|C
            2026-03-03|Paint|97.67|D
            %s2026-03-03|Day|%s
            2026-03-05|Invoice|200.25|C
            2026-03-05|Rent|950.55|D
            2026-03-05|Invoice|612.41|C
            2026-03-05|Glue|114.28|D
            %s2026-03-05|Day|%s
            """;

    @ParameterizedTest
    @CsvSource({"775.08|, -252.17|", "-775.08|, 252.17|", "775.08|C, 252.17|D", "515.02|D, 1064.83|D"})
    void namesStoredTurnoversAndProvesThoseThatAreLeftOut(String first, String second) throws IOException {
        assertThat(faults(ACCOUNT.formatted("", first, "", second))).containsExactly("TWICE [5, 10]");
        assertThat(faults(ACCOUNT.formatted("-", first, "-", second))).isEmpty();
    }

    @Test
    void paymentsThatSettleADayAreRows() throws IOException {
        assertThat(faults(ACCOUNT.formatted("", "775.08|D", "", "252.17|C"))).isEmpty();
        assertThat(faults(ACCOUNT.formatted("-", "775.08|D", "-", "252.17|C"))).containsExactly("LOST_ROWS [5, 10]");
    }

    @Test
    void anAmountThatRecursProvesNothing() throws IOException {
        String month =
                "2026-03-01|Rent|847.53|D\n2026-03-02|Rent|847.53|D\n2026-03-03|Paid|847.53|C\n%s2026-03-04|Rent|847.53|D\n";

        assertThat(faults("Day|Text|Amount#|Side\n" + month.formatted("").repeat(3)))
                .isEmpty();
        assertThat(faults("Day|Text|Amount#|Side\n" + month.formatted("-").repeat(3)))
                .containsExactly("LOST_ROWS [5, 9, 13]");
    }

    @Test
    void halfOfAnAmountIsNoSumOfTheOtherHalf() throws IOException {
        assertThat(faults("""
                Day|Text|Amount#|Side
                2026-03-13|Tickets|1873.45|C
                2026-03-13|Band|936.72|D
                -2026-03-13|Hall|936.73|D
                2026-03-20|Tickets|2410.87|C
                2026-03-20|Band|1205.43|D
                -2026-03-20|Hall|1205.44|D
                """)).containsExactly("LOST_ROWS [4, 7]");
    }

    @Test
    void provesATotalThatIsTheDifferenceOfAllDays() throws IOException {
        String days = ACCOUNT.formatted("-", "775.08|", "-", "-252.17|");

        assertThat(faults(days + "-|Total|522.91|")).isEmpty();
        assertThat(faults(days + "-|Total|622.91|")).containsExactly("OWN_TOTAL [11]");
    }
}
