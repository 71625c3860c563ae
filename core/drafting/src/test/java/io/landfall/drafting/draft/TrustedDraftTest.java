package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.Companion;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrustedDraftTest {
    private static SourceFile csv(String text) {
        return Reading.file("a.csv", Reading.utf8(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Barcode | 2001830257365;2004678292390    | string
        ИНН     | 7707083893;500100732259        | string
        Ref     | 0042;1107                      | string
        Ref     | 1234567890123456;7             | string
        Ref     | +4917012345;+4917054321        | string
        Shelf   | 12E3;40E1                      | string
        № п/п   | 1.10.12;1.11.10                | string
        Item    | 1.1;1.10                       | string
        Country | NA;ZA                          | string
        Lead    | <0.5;7                         | string
        Ratio   | 0.12345678901234567890123;1.5  | string
        Order   | 20250301;20250302              | integer
        Price   | 10.50;0.10                     | decimal
        Mass    | 9007199254740993.25;1.50       | decimal
        Mass    | 0.30000000000000004;1.5        | number
        """)
    void noTypeChangesAValue(String header, String values, String type) throws IOException {
        String text = "n," + header + "\n1," + values.replace(";", "\n1,");
        Reading reading = Reading.of(Reading.draft(csv(text)).contract(), text);
        assertThat(reading.trial().stored().types()).containsExactly("integer", type);
        assertThat(String.join(";", reading.rows()).replace("1|", "")).isEqualTo(values);
    }

    @Test
    void anOpenQuestionMakesOnlyAmbiguousFilesWait() throws IOException {
        String text = "day,n\n01/02/2025,1\n";
        DatasetContract contract = Reading.draft(csv(text)).contract();
        assertThat(Reading.question(contract, text).kind()).isEqualTo(Question.Kind.DATE_ORDER);
        assertThat(Reading.of(contract, text + "01/13/2025,2\n").rows()).startsWith("2025-01-02|1");
    }

    @Test
    void anAmountKeepsItsCurrencyAsItsUnit() throws IOException {
        ContractDraft draft = Reading.draft(csv("a;b\nx;1.200,50 EUR\n"));
        assertThat(draft.contract().columns().get(1).unit()).contains("EUR");
        assertThat(draft.trial().notes()).isEmpty();
    }

    @Test
    void severalFilesMakeOneDraft() throws IOException {
        ContractDraft draft = Reading.draft(csv("id,mass\n1,2\n2,3\n"), csv("MASS;ID;Note\n2,5;3;wet\n4;4;dry\n"));
        assertThat(draft.trial().stored().types()).containsExactly("integer", "number", "string");
        assertThat(draft.contract().columns()).extracting(Column::required).containsExactly(true, false, false);
        assertThat(draft.trials()).allMatch(trial -> trial.rejected() == 0);
    }

    @Test
    void anyOfAThousandHeadersGivesValidYaml() throws IOException {
        List<String> headers = new ArrayList<>(
                List.of("Temp. in", "null", "a: b #c", "- [x]", "y", "long".repeat(90), "a\u0085\u2028b"));
        IntStream.range(headers.size(), 1_000).forEach(i -> headers.add("c" + i));
        ContractDraft draft = Reading.draft(csv(String.join(",", headers) + ("\n1" + ",1".repeat(999)).repeat(3)));
        assertThat(draft.contract().columns())
                .hasSize(1_000)
                .extracting(Column::name)
                .startsWith("temp_in", "null");
        assertThat(draft.trial().notes()).isEmpty();
    }

    @Test
    void proposesTheYamlOfARecordingAsItsCompanion() throws IOException {
        byte[] zip = Reading.zip(Map.of(
                "run.csv",
                Reading.utf8("t,p\n1,2\n"),
                "run.yaml",
                Reading.utf8("rig: {limit: 5}"),
                "plan.pdf",
                Reading.utf8("%PDF-1.4")));
        ContractDraft draft = Reading.draft(Reading.file("run.zip", zip));
        assertThat(draft.contract().arrival().companions())
                .extracting(Companion::suffix)
                .containsExactly(".yaml", ".pdf");
        assertThat(draft.yaml()).contains("{key: rig.limit}");
        assertThat(draft.trial().rows()).isOne();
    }
}
