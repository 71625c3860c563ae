package io.landfall.contract.total;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.OverviewColumns;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnitColumnsTest {
    /** Titles with a star are those of texts. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    Quantity;*Unit;Price;Amount;*Currency | Unit;Currency;Currency
    *Ед. изм.;Кол-во;Цена за ед.;Сумма | Ед. изм.;-;-
    Сумма;*Валюта;Курс валюты;Сумма, руб. | Валюта;-;-
    *Единица измерения;Приход;Расход | Единица измерения;Единица измерения
    amount;*currency_code;fee;*feeCurrency;order_id | currency_code;feeCurrency;-
    Qty;*UoM;Amount | UoM;-
    *Business unit;Units;Revenue | -;-
    *Unit;Hours;Salary | -;-
    """)
    void findsTheCurrencyOfMoneyAndTheUnitOfQuantities(String titles, String expected) {
        List<String> all = List.of(titles.split(";", -1));
        String columns = all.stream()
                .map(title -> "{name: c%s, businessName: '%s', logicalType: %s}"
                        .formatted(
                                all.indexOf(title),
                                title.replace("*", ""),
                                title.startsWith("*") ? "string" : "integer"))
                .collect(Collectors.joining(", "));
        String yaml =
                "{apiVersion: v3.1.0, kind: DataContract, id: sales, version: 1.0.0, status: active, schema: [{name: rows, properties: ["
                        + columns + "]}]}";
        DatasetContract contract = ContractReader.read("sales.odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8));

        assertThat(OverviewColumns.numbers(contract.columns()).stream()
                        .map(number -> UnitColumns.of(contract, number.name())
                                .map(Column::title)
                                .orElse("-")))
                .containsExactly(expected.split(";", -1));
    }
}
