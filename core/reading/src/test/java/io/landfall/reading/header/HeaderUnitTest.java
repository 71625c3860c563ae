package io.landfall.reading.header;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeaderUnitTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Energy (Wh)|Energy (kWh)|0.002",
                "energy_kwh|energy_wh|2000",
                "Amount thousand USD|Amount USD|2000",
                "Фонд, тыс. руб. оклад и тариф|Фонд, руб. оклад и тариф|2000",
                "Фонд, тыс.руб. всего|Фонд, руб. всего|2000",
                "Фонд, в тыс. руб. в том числе премии|Фонд, руб. в том числе премии|2000",
                "Payroll (million EUR) bonuses|Payroll (thousand EUR) bonuses|2000",
                "Amount (EUR, millions)|Amount (thousands of euros)|2000"
            })
    void headersThatDifferInAUnitHaveAFactor(String from, String to, double two) {
        assertThat(HeaderUnit.of(from).to(HeaderUnit.of(to)).orElseThrow().of(2))
                .isEqualTo(two);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Fee per kg|Fee per t",
                "fee_per_kg|fee_per_t",
                "Fee/kg|Fee/t",
                "Price (kg)|Price (t)",
                "Vitamin C|Vitamin K",
                "Amount (thousand USD)|Amount (EUR)",
                "Amount (thousands)|Amount",
                "Фонд, тыс. руб. премии|Фонд, руб. всего",
                "Import (Wh)|Export (kWh)"
            })
    void pricesLettersCurrenciesAndOtherNamesHaveNone(String from, String to) {
        assertThat(HeaderUnit.of(from).to(HeaderUnit.of(to))).isEmpty();
    }
}
