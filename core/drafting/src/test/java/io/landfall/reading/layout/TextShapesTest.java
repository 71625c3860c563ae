package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextShapesTest {
    private static DatasetContract draft(String text) throws IOException {
        return Reading.draft(Reading.file("a.txt", Reading.utf8(text))).contract();
    }

    @ParameterizedTest
    @ValueSource(strings = {"\"%s\"\t", "\t\"%s\"\t", "\t\"%s\"", "\"%s\" \t"})
    void tabsAroundQuotesAreNoText(String form) throws IOException {
        String text = "item,amount,kind\ntea,%s,dry\nfig,%s,raw\nrye,%s,dry\n"
                .formatted(form.formatted("41.50"), form.formatted("1,207.25"), form.formatted("9.75"));

        assertThat(Reading.of(draft(text), text).rows())
                .containsExactly("tea|41.50|dry", "fig|1207.25|raw", "rye|9.75|dry");
    }

    @ParameterizedTest
    @CsvSource({
        "------+----------+--------+-------, |",
        "──────┼──────────┼────────┼───────, │",
        "----------------------------------, !",
        "====== ========== ======== =======, ' '",
    })
    void readsAPrintedTableByItsRuler(String ruler, String bar) throws IOException {
        String text = """
                FUEL LOG              PAGE 1
                ~
                 TRUCK|   DAY    | FUEL,  | AMOUNT
                 PLATE|          | PUMP   |    DUE
                ~
                VOLVO  2025-03-11 DIESEL     71.40
                KX 41               QUAY
                FLEET  2025-03-12 PETROL     18.25
                       2025-03-14 DIESEL     93.10
                                    MILL
                ~
                FUEL LOG              PAGE 2
                ~
                 TRUCK|   DAY    | FUEL,  | AMOUNT
                 PLATE|          | PUMP   |    DUE
                ~
                       2025-03-17 DIESEL     40.05
                ~
                """.replace("~", ruler).replace("|", bar);
        DatasetContract contract = draft(text);

        assertThat(contract.columns().get(3).source()).isEqualTo("AMOUNT DUE");
        assertThat(Reading.recommended(contract, text).rows())
                .containsExactly(
                        "VOLVO KX 41|2025-03-11|DIESEL QUAY|71.40",
                        "FLEET|2025-03-12|PETROL|18.25",
                        "|2025-03-14|DIESEL MILL|93.10",
                        "|2025-03-17|DIESEL|40.05");
    }
}
