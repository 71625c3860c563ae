package io.landfall.rows.csv;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.rows.csv.CsvCases.Case;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Cases of delimited text: each gives the expected rows, however it is cut into ranges. */
class CsvCasesTest {
    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void givesTheExpectedRows(String name, Case one) throws Exception {
        assertThat(one.outcome(Long.MAX_VALUE, 1 << 16)).as(name).isEqualTo(one.expected());
        for (int range = 1; range <= one.length(); range++) {
            assertThat(one.outcome(range, range)).as("ranges of %s", range).isEqualTo(one.expected());
        }
    }

    static List<Arguments> cases() throws IOException {
        return CsvCases.all().stream().map(one -> Arguments.of(one.name(), one)).toList();
    }
}
