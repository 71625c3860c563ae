package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewFormatsTest {
    @ParameterizedTest
    @CsvSource({"lvm,1", "bank-exchange,1", "xlsx,0"})
    void formatsThatRelease11LacksWaitForTheUpgrade(String format, int waiting) {
        assertThat(NewProperties.of(Reading.contract("{name: item, logicalType: string}", "format: " + format)))
                .hasSize(waiting);
    }
}
