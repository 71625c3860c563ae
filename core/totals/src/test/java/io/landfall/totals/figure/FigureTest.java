package io.landfall.totals.figure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.Evaluator;
import io.landfall.contract.internal.formula.FormulaException;
import io.landfall.contract.internal.formula.Value;
import io.landfall.totals.mark.MarkParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FigureTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: %s
            name: %s
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: day, logicalType: date}
                  - {name: item, logicalType: string}
                  - {name: amount, logicalType: number}
                  - {name: stock, logicalType: number}
            customProperties:
              - {property: landfall.senders, value: [{name: North}, {name: South}]}
              - {property: landfall.overview, value: {last: [stock]}}
              - property: landfall.figures
                value: [{name: Goal, formula: 'SUM([plan]![amount])'}, {name: Loop, formula: '[Loop] + 1'}]
            """;
    private static final DatasetContract SALES = read(CONTRACT, "sales", "Sales");
    private static final DatasetContract PLAN = read(CONTRACT, "plan", "План на год");

    private static DatasetContract read(String yaml, String name, String title) {
        return ContractReader.read(
                name + ".odcs.yaml", yaml.formatted(name, title).getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void aMarkWithTwoReadingsIsAMistake() {
        MarkParser marks = new MarkParser(SALES, List.of(), any -> false);

        assertThatThrownBy(() -> marks.parse("МАКС(СУММ([amount])-5,0)"))
                .isInstanceOfSatisfying(
                        FormulaException.class,
                        e -> assertThat(e.mistake().message().code()).isEqualTo("formula.two-readings"));
        assertThat(marks.find("МАКС(СУММ([amount])-5; 0)")).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.1 + 0.2 * 50%                   | 0.200
            ОКРУГЛ(-2,45; 1)                  | -2.5
            ROUNDUP(1201, -2) + INT(-0.5)     | 1299
            ROUNDDOWN(1 / 3 * 3)              | 1
            2000 / 3                          | 666.67
            2 / 3000                          | 0.0006667
            2^-2 + SQRT(9)                    | 3.25
            AVERAGE(1, NULL, 4)               | 2.5
            SUM(1, NULL + 1 / 0)              |
            IFERROR(LN(0), 7)                 | 7
            IF(NULL > 1, 1, 2)                |
            IF(NULL > 1 OR 2 >= 2, 1, 2)      | 1
            IF("a" & 1 = "A1" AND 1 <> 2, 1)  | 1
            9^99999999                        |
            ROUND(1, 999999999)               |
            """)
    void calculatesAsASpreadsheetDoes(String formula, @Nullable String expected) {
        Value value = Evaluator.evaluate(Figure.parse(formula, SALES, List.of()).root(), any -> Optional.empty());

        assertThat(value instanceof Value.Number number ? number.shown().toPlainString() : null)
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 + SUM([amout])                     | 8  | amount
            2 * [amount]                         | 4  | SUM([amount])
            SUM([item])                          | 4  | column of numbers
            SUM()                                | 0  | at least 1
            SUMM([amount])                       | 0  | no function SUMM
            MAX(SMOOTH([amount], 2))             | 4  | computed column
            SUM([amount] - [stock])              | 0  | different rules
            SUM([amount]; "Nort")                | 14 | North
            SUM([amount]; "North"; "South")      | 23 | only one
            COUNT([day] > "2026-01-01")          | 6  | period
            SUM([amount] * [plan]![amount])      | 15 | one dataset
            SUM([План на гд]![amount])           | 4  | План на год
            1 + [loop]                           | 4  | from itself
            1e999999999                          | 0  | too large
            """)
    void aMistakeHasItsPlaceAndARemedy(String formula, int offset, String words) {
        assertThatThrownBy(() -> Figure.parse(formula, SALES, List.of(PLAN)))
                .hasMessageContaining(words)
                .isInstanceOfSatisfying(
                        FormulaException.class,
                        e -> assertThat(e.mistake().offset()).isEqualTo(offset));
    }

    @Test
    void readsNoDatasetThatItsAuthorMayNotSee() {
        for (String formula :
                List.of("[Goal]", "SUM([план на год]![amount])", "[plan]![item]", "COUNT([plan]![amount] > 0)")) {
            assertThat(Figure.parse(formula, SALES, List.of(PLAN)).datasets()).containsExactly("plan");
            assertThatThrownBy(() -> Figure.parse(formula, SALES, List.of(SALES)))
                    .hasMessageContaining("that you may see");
        }
    }

    @Test
    void isStoredWithNamesOfDatasetsAndShownWithTheirTitles() {
        String typed = "SUM([План на год]![amount]) / 12";
        String stored = Figure.parse(typed, SALES, List.of(PLAN)).pinned();
        List<DatasetContract> alike = List.of(PLAN, read(CONTRACT, "copy", "План на год"));

        assertThat(stored).isEqualTo("SUM([plan]![amount]) / 12");
        assertThat(Figure.titled(stored, List.of(PLAN))).isEqualTo(typed);
        assertThat(Figure.titled(stored, alike)).isEqualTo(stored);
        assertThatThrownBy(() -> Figure.parse(typed, SALES, alike)).hasMessageContaining("[plan] or [copy]");
    }

    @Test
    void aContractRefusesANameTwiceAndABrokenFormula() {
        assertThatThrownBy(
                        () -> read(CONTRACT.replace("name: Loop", "name: goal").replace("+ 1", "+"), "sales", "Sales"))
                .hasMessageContainingAll("earlier figure", "a value is missing");
    }
}
