package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.reading.layout.Reading;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SignedAmountTest {
    private static DatasetContract contract(String type, String reading) {
        return Reading.contract(
                "{name: item, logicalType: string}, {name: amount, logicalType: " + type
                        + ", logicalTypeOptions: {maximum: 100}, customProperties: [{property: landfall.sign,"
                        + " value: {column: side, negative: [Out], positive: [In]}}]}, {name: side, logicalType: string}",
                "reading: " + reading);
    }

    @ParameterizedTest
    @ValueSource(strings = {"integer", "number", "number, physicalType: 'decimal(9,0)'"})
    void negatesEachTypeButNoZero(String type) throws IOException {
        Reading reading = Reading.of(
                contract(type, "strict"), "item,amount,side\nash,7,out\nelm,3,In\noak,0,Out\nfir,,\nyew,0,\n");

        assertThat(reading.rows().stream().map(row -> row.replace(".0", "")))
                .containsExactly("ash|-7|out", "elm|3|In", "oak|0|Out", "fir||", "yew|0|");
    }

    @Test
    void rejectsAnAmountWhoseSignIsUnclear() throws IOException {
        Reading reading = Reading.of(
                contract("integer", "strict"),
                "item,amount,side\nash,7,Fee\nelm,3,\noak,-4,Out\nfir,101,Out\nyew,5,Out\n");

        assertThat(reading.rows()).containsExactly("yew|-5|Out");
        assertThat(reading.rejected()).isEqualTo(4);
    }

    @Test
    void storesNoAmountOfAFileWithoutItsSides() throws IOException {
        Reading reading = Reading.of(contract("integer", "strict"), "item,amount\nash,7\nelm,3\n");

        assertThat(reading.rows()).isEmpty();
        assertThat(reading.rejected()).isEqualTo(2);
    }

    @Test
    void comparesTheTotalOfAFileWithTheAmountsAsTheyAreWritten() throws IOException {
        Reading reading = Reading.of(
                contract("integer", "ask"), "item,amount,side\nash,17,Out\nelm,31,In\noak,45,Out\nTotal,93,\n");

        assertThat(reading.rows()).containsExactly("ash|-17|Out", "elm|31|In", "oak|-45|Out");
    }
}
