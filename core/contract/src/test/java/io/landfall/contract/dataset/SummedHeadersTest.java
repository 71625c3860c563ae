package io.landfall.contract.dataset;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SummedHeadersTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Сумма",
                "Сумма НДС 20%",
                "Кол-во, шт.",
                "Количество показаний",
                "План, тыс. руб.",
                "Сумма з/п",
                "TotalPrice",
                "net_amount",
                "Ad spend",
                "Spending",
                "Number of calls",
                "Rechnungsbetrag",
                "Hours"
            })
    void addsAmountsAndQuantities(String header) {
        assertThat(SummedHeaders.isSummed(header)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Цена, руб.",
                "Стоимость единицы",
                "Стоимость, руб./кг",
                "Средняя сумма",
                "Ставка НДС",
                "НДС, %",
                "Остаток, шт",
                "Расход, л/ч",
                "Показания",
                "Курс USD",
                "1 EUR",
                "100 KZT tenge",
                "Год",
                "unit_cost",
                "Sales tax rate",
                "Cost center",
                "PaymentId",
                "Total pressure",
                "Running total",
                "x"
            })
    void addsNoPricesRatesReadingsOrCodes(String header) {
        assertThat(SummedHeaders.isSummed(header)).isFalse();
    }
}
