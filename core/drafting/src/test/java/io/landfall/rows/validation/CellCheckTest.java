package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.recording.Units;
import io.landfall.contract.reading.Spelling;
import io.landfall.reading.layout.Reading;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CellCheckTest {
    @Test
    void writesACorrectedValueInTheUnitOfItsFile() {
        DatasetContract contract = Reading.contract("{name: speed, logicalType: number}");
        Spelling spelling = Spelling.of(List.of(), List.of())
                .with(Units.conversion("m/s", "km/h").orElseThrow());
        WrittenColumn column =
                WrittenColumn.of(contract, contract.columns().get(0), contract.csv(), Optional.of(spelling));
        CellCheck check = new CellCheck(
                List.of(column),
                List.of(ColumnValidator.of(column, new FieldUnquoter(contract.csv()))),
                StandardCharsets.UTF_8);

        assertThat(check.written(0, "90")).contains("25");
        assertThat(check.written(0, "100").flatMap(text -> check.value(0, text)))
                .contains("100");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "date",
                "timestamp",
                "time",
                "date, logicalTypeOptions: {format: MM/dd/yy}",
                "timestamp, logicalTypeOptions: {format: 'dd.MM.yyyy HH:mmXXX'}"
            })
    void takesTheExampleThatItsReasonShows(String type) {
        DatasetContract contract = Reading.contract("{name: at, logicalType: " + type + "}");
        WrittenColumn column = WrittenColumn.of(
                contract,
                contract.columns().get(0).in(Map.of(), Instant.parse("2026-03-01T00:00:00Z")),
                contract.csv(),
                Optional.empty());
        CellCheck check = new CellCheck(
                List.of(column),
                List.of(ColumnValidator.slow(column, new FieldUnquoter(contract.csv()))),
                StandardCharsets.UTF_8);
        for (String language : List.of("en", "ru")) {
            String example = check.problem(0, "soon")
                    .orElseThrow()
                    .in(language)
                    .replaceFirst(".* (such as|вида|по образцу) ", "");
            assertThat(check.problem(0, example)).isEmpty();
        }
    }
}
