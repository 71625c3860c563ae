package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpellingsTest {
    private static DatasetContract contract(String type) {
        return Reading.contract("{name: k, logicalType: string}, {name: v, logicalType: " + type + "}", "reading: ask");
    }

    private static String table(String values) {
        return Stream.of(values.split(";", -1))
                .map(value -> "a,\"" + value + "\"\n")
                .collect(Collectors.joining("", "k,v\n", ""));
    }

    private static String values(Reading reading) {
        return String.join(";", reading.rows()).replace("a|", "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        number    | 1,200;3,5                       | 1.2;3.5
        number    | 1,200;3.5                       | 1200;3.5
        number    | 12,34,567.5;(7);−2;4-;.5        | 1234567.5;-7;-2;-4;0.5
        number    | $5;6,-;1 2;Р-12                 | 5;6
        number    | Rp1.600.000;Rp500;Rp12.000;RP12 | 1600000;500;12000
        number    | Rp15.000;Rp7.500                | 15000;7500
        number    | 15,000 ₫;7,500 ₫                | 15000;7500
        number    | USD1,200.50;USD7.25;USD12       | 1200.5;7.25
        boolean   | да;Nein;perhaps                 | true;false
        date      | 02/01/2025;31/01/2025           | 2025-01-02;2025-01-31
        date      | 02.01.2025;2025-03-04           | 2025-01-02;2025-03-04
        date      | «5» марта 2025 г.;1st May 2025  | 2025-03-05;2025-05-01
        date      | 2025-03-04 00:00;2025-03-04 8:00 | 2025-03-04
        date      | 45658;45659                     | 2025-01-01;2025-01-02
        timestamp | 31.12.2024 24:00;1/13/25 12:05 AM | 2025-01-01T00:00:00
        time      | 12:05 AM;8:00:01.1234567891     | 00:05:00;08:00:01.123456
        """)
    void decidesByAllValuesOfAColumn(String type, String written, String stored) throws IOException {
        assertThat(values(Reading.of(contract(type), table(written)))).isEqualTo(stored);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        number | 1,200;3                          | 1200;3                | 1.2;3
        number | 12 %;5 %                         | 12;5                  | 0.12;0.05
        date   | 01/02/2025;02/02/2025            | 2025-02-01;2025-02-02 | 2025-01-02;2025-02-02
        date   | 01/02/2025;13/02/2025;02/14/2025 | 2025-02-01;2025-02-13 | 2025-01-02;2025-02-14
        """)
    void asksWhereTwoReadingsDiffer(String type, String written, String first, String second) throws IOException {
        assertThat(values(Reading.answered(contract(type), table(written), 0))).isEqualTo(first);
        assertThat(values(Reading.answered(contract(type), table(written), 1))).isEqualTo(second);
    }

    @Test
    void theDeclarationHoldsOnlyInAFileThatIsWrittenAsDeclared() throws IOException {
        DatasetContract american = contract("date, logicalTypeOptions: {format: MM/dd/yyyy}");
        assertThat(values(Reading.of(american, table("01/02/2025")))).isEqualTo("2025-01-02");
        assertThat(Reading.question(american, table("01/02/2025").replace(',', ';'))
                        .kind())
                .isEqualTo(Question.Kind.DATE_ORDER);
        assertThat(values(Reading.of(american, table("01/02/2025;13/02/2025;14/02/2025"))))
                .startsWith("2025-02-01;");
    }

    @Test
    void aFilesOwnEvidenceBeatsAnAnswer() throws IOException {
        Question question = Reading.question(contract("date"), table("01/02/2025"));
        assertThat(values(Reading.of(
                        contract("date"), Reading.utf8(table("01/02/2025;13/02/2025")), Map.of(question.id(), "MDY"))))
                .startsWith("2025-02-01;");
    }

    @Test
    void asksBeforeItRejectsASecondCurrency() throws IOException {
        assertThat(values(Reading.answered(contract("number"), table("$5;$6;7 €"), 0)))
                .isEqualTo("5;6");
    }
}
