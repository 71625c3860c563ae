package io.landfall.bot.page.formula;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.formula.FormulaPreview;
import io.landfall.contract.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FigureHintsTest {
    private static final DatasetContract STOCK =
            ContractReader.read("stock.odcs.yaml", """
            {apiVersion: v3.1.0, kind: DataContract, id: stock, version: 1.0.0, status: active, schema: [{name: rows, properties: [
              {name: day, logicalType: date}, {name: sold, logicalType: number},
              {name: rest, logicalType: number},
              {name: price, logicalType: number}]}],
             customProperties: [{property: landfall.overview, value: {time: day, sums: [sold], last: [rest], means: {price: sold}}}]}
            """.getBytes(StandardCharsets.UTF_8));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            en | 2 * INTEGRAL([sold]; [rest] > 0) | INTEGRAL is the area up to each row
            ru | last([sold])                     | LAST даёт последнее показание до каждой строки
            ru | СЧЁТ([sold] > 5)                 | СЧЁТ от одного условия
            en | FIRST([sold])                    | the earliest date
            en | SUM([rest]; [sold] > 0)          | another total
            en | AVERAGE([price])                 | is weighted
            """)
    void saysWhereAFunctionMeansSomethingElseInAFigure(String language, String formula, String hint)
            throws IOException {
        assertThat(summary(language, formula)).contains(hint);
    }

    @ParameterizedTest
    @CsvSource({"SUM([sold]) + AVERAGE([sold])", "SUM([rest]; [sold])", "COUNT([sold]; [sold] > 5)", "INTEGRAL("})
    void saysNothingOfOtherFormulas(String formula) throws IOException {
        assertThat(summary("en", formula)).isEqualTo(Texts.in("en").get("formulas.no-file"));
    }

    private static String summary(String language, String formula) throws IOException {
        ItemForm form =
                new ItemForm(Map.of("kind", List.of("formula"), "formula", List.of(formula)), Texts.in(language));
        FormulaPreview none = new FormulaPreview("", Map.of(), Optional.empty(), Optional.empty());
        return Json.mapper()
                .readTree(new ShownPreview(none, "x", form, STOCK).json())
                .get("summary")
                .asText();
    }
}
