package io.landfall.rows.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The standard's rules that are translated into patterns and SQL, run by the engine. */
class StandardRulesTest {
    private static final String ROWS = "word,size\nit's,0.3\nit's,0.7\nn/a,0.25\n,0\nя@b.cd,-999\n";

    @Test
    void countsWhatBreaksEachRule() {
        String columns = """
     {name: word, logicalType: string, logicalTypeOptions: {pattern: '.*', minLength: 4, format: email}, quality: [
       {metric: nullValues, mustBeLessOrEqualTo: 20, unit: percent},
       {metric: duplicateValues, mustBe: 0},
       {metric: invalidValues, mustBeLessThan: 40, unit: percent, arguments: {validValues: ["it's", null], pattern: 'i.*'}},
       {metric: missingValues, mustBe: 2, arguments: {missingValues: [n/a]}}]},
     {name: size, logicalType: number, logicalTypeOptions: {multipleOf: 0.1, exclusiveMaximum: 0.7}, quality: [
       {metric: missingValues, mustBe: 1, arguments: {missingValues: [-999, n/a]}}]}""";
        assertThatThrownBy(() -> Reading.of(Reading.contract(columns), ROWS))
                .isInstanceOf(UnreadableFileException.class)
                .hasMessageContainingAll(
                        "duplicateValues in rows: 1 ",
                        "invalidValues in percent: 40",
                        "minLength 4: 1 ",
                        "format email: 3 ",
                        "multipleOf 0.1: 1 ",
                        "exclusiveMaximum 0.7: 1 ")
                .hasMessageNotContainingAny("nullValues", "missingValues");
    }

    @Test
    void rejectsRowsByLengthAndFormat() throws IOException {
        assertThat(stored("minLength: 4, maxLength: 6")).containsExactly("it's", "it's", "", "я@b.cd");
        assertThat(stored("maxLength: 3")).containsExactly("n/a", "");
        assertThat(stored("format: email")).containsExactly("", "я@b.cd");
    }

    @Test
    void rejectsRowsOutsideAnEnum() throws IOException {
        String columns = "{name: word, logicalType: string, enum: [{value: a, label: b}]},"
                + " {name: size, logicalType: integer, enum: [{value: 1}, {value: 2}]}";
        assertThat(Reading.of(Reading.contract(columns), "word,size\na,1\nb,1\na,3\n,2\n")
                        .rows())
                .containsExactly("a|1", "|2");
    }

    private static List<String> stored(String options) throws IOException {
        return Reading.of(
                        Reading.contract("{name: word, logicalType: string, logicalTypeOptions: {" + options + "}}"),
                        ROWS)
                .rows();
    }
}
