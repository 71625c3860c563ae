package io.landfall.bot.page.form;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.totals.figure.FormColumns;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnProposalsTest {
    private static final ColumnProposals PROPOSALS = new ColumnProposals(
            form("costs", "Затраты", "План месяц", "Факт месяц", "План с начала года", "Факт с начала года"),
            List.of(form("plan", "Годовой план", "Запад", "Восток", "Всего")));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Фактически, тыс. руб. | false | SUM([Факт месяц])
            С начала года: план   | false | SUM([План с начала года])
            План на год           | false | SUM([Годовой план]![Всего])
            Отклонение от плана   | false | SUM([Факт месяц]) - SUM([План месяц])
            Откл., %              | true  | (SUM([Факт месяц]) / SUM([План месяц]) - 1)
            % выполнения          | false | SUM([Факт месяц]) / SUM([План месяц]) * 100
            % годового плана      | true  | SUM([Факт с начала года]) / SUM([Годовой план]![Всего])
            Факт прошлого года    | false | ''
            Факт за квартал       | false | ''
            С начала года         | false | ''
            """)
    void proposesAFigureOnlyIfOneFitsAllWords(String head, boolean showsPercent, String figure) {
        assertThat(PROPOSALS.of(new FormColumns.Choice(1, head, showsPercent, false, ""), List.of()))
                .isEqualTo(figure);
    }

    @ParameterizedTest
    @CsvSource({"План за месяц,План за квартал", "План тыс. руб.,План млн руб.", "Факт млн руб.,Прочее"})
    void proposesNothingAcrossPeriodsOrScales(String head, String beside) {
        ColumnProposals proposals = new ColumnProposals(form("costs", "Затраты", "План", "Факт тыс. руб."), List.of());
        FormColumns.Choice column = new FormColumns.Choice(1, head, false, false, "");

        assertThat(proposals.of(column, List.of(column, new FormColumns.Choice(2, beside, false, false, ""))))
                .isEmpty();
    }

    private static DatasetContract form(String name, String title, String... columns) {
        String numbers = IntStream.range(0, columns.length)
                .mapToObj(i -> "{name: n%d, physicalName: %s, logicalType: number}".formatted(i, columns[i]))
                .collect(Collectors.joining(", "));
        return ContractReader.read(
                name + ".odcs.yaml", """
                apiVersion: v3.1.0
                kind: DataContract
                id: %s
                name: %s
                version: 1.0.0
                status: active
                schema: [{name: rows, properties: [{name: item, logicalType: string}, %s]}]
                customProperties: [{property: landfall.fixedForm, value: {by: [item]}}]
                """.formatted(name, title, numbers).getBytes(StandardCharsets.UTF_8));
    }
}
