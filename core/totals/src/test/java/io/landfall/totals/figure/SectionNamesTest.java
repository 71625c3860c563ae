package io.landfall.totals.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.totals.mark.MarkList;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SectionNamesTest {
    private static final DatasetContract FORM =
            ContractReader.read("pay.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: pay
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: label, logicalType: string}
                  - {name: code, logicalType: integer}
                  - {name: staff, logicalType: integer}
                  - {name: hours, logicalType: integer}
                  - {name: fund, logicalType: integer}
                  - {name: people, logicalType: integer}
                  - {name: women, logicalType: integer}
            customProperties:
              - property: landfall.fixedForm
                value: {by: [label, code], lines: ['Total, 1', 'Hired, 11', 'Total, 12']}
              - property: landfall.formSections
                value:
                  - name: Section 1. Pay
                    headers: {label: Line, code: Code, staff: All, hours: Hours, fund: Fund}
                    lines: ['Total, 1']
                  - name: Section 2. Moves
                    headers: {label: Line, code: Code, people: All, women: Women}
                    lines: ['Hired, 11', 'Total, 12']
            """.getBytes(StandardCharsets.UTF_8));

    private static Figure parse(String formula) {
        return Figure.parse(formula, FORM, List.of());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SUM([women]; \"Hired\") | women | Hired, 11",
                "SUM([women]; \"12\") | women | Total, 12",
                "SUM([women]; \"Total\") | women | Total, 12",
                "SUM([fund]; \"Total\") | fund | Total, 1",
                "SUM([All]; \"Total\"; \"Section 2\") | people | Total, 12",
                "SUM([All]; \"Pay\"; \"Total\") | staff | Total, 1"
            })
    void findsACellBySectionLineAndColumn(String formula, String column, String line) {
        Figure figure = parse(formula);

        assertThat(figure.columns()).containsExactly(column);
        assertThat(figure.all(Aggregate.class).flatMap(each -> each.named().values().stream()))
                .containsExactly(line);
        assertThat(figure.notes()).isEmpty();
    }

    @Test
    void theListOfMarksHasOnlyCellsThatExist() {
        assertThat(new MarkList(FORM, Map.of(), "en").of(MarkList.Topic.FIGURES))
                .filteredOn(mark -> mark.contains("[hours]"))
                .containsExactly("SUM([hours]; \"Total, 1\")");
    }

    @Test
    void aLineOfAnotherSectionTakesTheColumnAtTheSamePlace() {
        Figure figure = parse("SUM([hours]; \"Hired\")");

        assertThat(figure.columns()).containsExactly("women");
        assertThat(figure.notes())
                .singleElement()
                .satisfies(note -> assertThat(note.english()).contains("Hired, 11", "hours", "women"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SUM([fund]; \"Hired\") | has no column 'fund'",
                "SUM([hours]; \"Moves\"; \"Hired\") | has no 'hours'",
                "SUM([hours]; \"Pay\"; \"Hired\") | has no 'Hired, 11'"
            })
    void refusesACellThatTheFormLacks(String formula, String reason) {
        assertThatThrownBy(() -> parse(formula))
                .isInstanceOf(FormulaException.class)
                .hasMessageContaining(reason);
    }
}
