package io.landfall.totals.remark;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.message.Message;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotalRemarksTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"Beds|Wards|Beds, Wards", "Beds, 10|Wards, 20|Beds, 10; Wards, 20"})
    void eachNameOfAListCanBeRecognised(String first, String second, String list) {
        assertThat(TotalRemarks.names(Stream.of(first, second)).map(Message::english))
                .hasValue(list);
    }
}
