package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders with a few list prices and many empty cells often have the sums of their neighbours by chance. */
class PriceListsTest {
    private static final String COLUMNS = """
            {name: fee, logicalType: number}, {name: customer, logicalType: string}, {name: day, logicalType: date},
            {name: state, logicalType: string}, {name: amount, logicalType: number}, {name: discount, logicalType: number}""";

    /** In the pattern of a line, # stands for the id and * for the other cells. */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "30; 1; 8216.45; '#,*'; integer",
                "200; 7919; 8216.45; '#,*'; integer",
                "1200; 1; 8216.45; '#,*'; integer",
                "200; 1; 10000000000000000; '#,*'; integer",
                "200; 1; 43210987654321.1234; '*,#'; integer",
                "200; 1; 8216.45; '*,#'; string",
                "200; 1; 8216.45; *; string",
                "200; 1; 10000000000000000; *; string"
            })
    void keepsEachOrderAndLeavesOutTheirUnlabelledTotal(int size, int step, String price, String pattern, String idType)
            throws IOException {
        String id = pattern.contains("#") ? ", {name: id, logicalType: " + idType + "}" : "";
        DatasetContract orders = Reading.contract(COLUMNS + id, "reading: ask", "series: additions");
        for (int seed = 0; seed < 4; seed++) {
            Random random = new Random(seed);
            StringBuilder text = new StringBuilder(line(pattern, "id", "customer,day,state,amount,fee,discount"));
            BigDecimal fees = BigDecimal.ZERO;
            for (int row = 1; row <= size; row++) {
                String fee = any(random, "", "0", "274.13", "61.07");
                fees = fees.add(new BigDecimal("0" + fee));
                String cells = String.join(
                        ",",
                        any(random, "", "Ash", "Elm", "Oak"),
                        any(random, "", "2025-03-03", "2025-03-04"),
                        any(random, "", "paid", "open"),
                        any(random, "0.00001", "649.99", price),
                        fee,
                        any(random, "", "0", "17.35", "-17.35"));
                text.append(line(pattern, String.valueOf(row * step % 10_007), cells));
            }
            Reading plain = Reading.recommended(orders, text.toString());
            Reading withTotal = Reading.recommended(orders, text + line(pattern, "", ",,,," + fees + ","));

            assertThat(plain.rows()).as("seed %d", seed).hasSize(size);
            assertThat(withTotal.rows()).as("seed %d with a total", seed).isEqualTo(plain.rows());
        }
    }

    @Test
    void recommendsNothingWhereRowsAndSubtotalsBothLackAllNames() throws IOException {
        DatasetContract orders = Reading.contract(
                "{name: customer, logicalType: string}, {name: amount, logicalType: number}",
                "reading: ask",
                "series: additions");
        Random random = new Random(1);
        StringBuilder text = new StringBuilder("customer,amount\n");
        BigDecimal sum = BigDecimal.ZERO;
        for (int row = 1; row <= 800; row++) {
            String amount = any(random, "0.2", "0.3", "5", "100", "8216.45");
            sum = sum.add(new BigDecimal(amount));
            text.append((row % 19 == 0 ? "" : any(random, "Ash", "Elm", "Oak")) + "," + amount + "\n");
            if (row % 8 == 0) {
                text.append("," + sum + "\n");
                sum = BigDecimal.ZERO;
            }
        }

        assertThat(Reading.question(orders, text.toString()).recommended()).isEmpty();
    }

    private static String line(String pattern, String id, String cells) {
        return pattern.replace("#", id).replace("*", cells) + "\n";
    }

    private static String any(Random random, String... cells) {
        return cells[random.nextInt(cells.length)];
    }
}
