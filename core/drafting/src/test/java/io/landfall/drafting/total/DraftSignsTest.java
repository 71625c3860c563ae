package io.landfall.drafting.total;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DraftSignsTest {
    /** Gives each row, which ends with a space, a date and a text. */
    private static String text(String headers, String rows) {
        List<String> cells = List.of(rows.split(" ", -1));
        return IntStream.range(0, cells.size())
                .mapToObj(row -> "2025-11-" + (10 + row) + ",Hut " + (char) ('A' + row) + "," + cells.get(row) + "\n")
                .collect(Collectors.joining("", "Day,Place," + headers + "\n", ""));
    }

    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.csv", Reading.utf8(text))).contract();
    }

    private static String stored(DatasetContract contract, String text) throws IOException {
        return Reading.of(contract, text).rows().stream()
                .map(row -> row.split("\\|", 3)[2].replace('|', ','))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Amount,Kind            | 7.10,Debit 3.25,CREDIT 1.40,debit       | -7.10,Debit 3.25,CREDIT -1.40,debit
            S/H,Betrag             | S,7.10 H,3.25 S,1.40                    | S,-7.10 H,3.25 S,-1.40
            Сумма,Операция         | 7.10,Списание 3.25,Зачисление           | -7.10,Списание 3.25,Зачисление
            Direction,Amount,Fee   | OUT,7.10,0.30 IN,3.25,0.20              | OUT,-7.10,0.30 IN,3.25,0.20
            Amount,Type,Balance    | 7.10,Dr.,2.90 3.25,Cr.,6.15             | -7.10,Dr.,2.90 3.25,Cr.,6.15
            Amount,D/C             | 7.10,D 3.25,C 1.40,D -1.15,D            | -7.10,D 3.25,C -1.40,D 1.15,D
            """)
    void givesAnAmountTheSignOfItsSide(String headers, String rows, String expected) throws IOException {
        String text = text(headers, rows);

        assertThat(stored(draft(text), text)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Amount,Dr/Cr             | -7.10,Debit 3.25,Credit -1.40,Debit
            Amount,Card              | 7.10,Debit 3.25,Credit 1.40,Debit
            Amount,Kind              | 7.10,Debit 3.25,Credit 1.40,Cash
            Amount,Grade             | 7.10,C 3.25,D 1.40,C
            Amount,Terms             | 7.10,Credit 3.25,Credit 1.40,Credit
            Amount,Dr/Cr             | 7.10,Dr 3.25,Cr 3.85,Cr 1.40,Dr 1.40,Cr
            Debit,Credit,Total,Side  | 7.10,,7.10,D ,9.25,2.15,C 1.40,,0.75,C
            Balance,Dr/Cr            | 7.10,Dr 3.25,Cr 1.40,Cr
            """)
    void leavesSignedAmountsOtherWordsAndJournalsAsTheyAre(String headers, String rows) throws IOException {
        assertThat(draft(text(headers, rows)).get(ContractKeys.SIGN)).isEmpty();
    }

    @Test
    void keepsBothSidesOfAJournalWithTheirAccountsAsCodes() throws IOException {
        String rows = "51,7.10,62.10, 60.01,,51,3.25 51,1.40,62.01,";
        String text = text("Debit account,Debit,Credit account,Credit", rows);

        assertThat(stored(draft(text), text)).isEqualTo(rows);
    }

    @Test
    void knowsTheSideThatTheFirstFileLacks() throws IOException {
        DatasetContract contract = draft(text("Amount,Dr/Cr", "7.10,DR 3.25,DR"));

        assertThat(stored(contract, text("Amount,Dr/Cr", "1.40,CR 2.60,DR"))).isEqualTo("1.40,CR -2.60,DR");
    }
}
