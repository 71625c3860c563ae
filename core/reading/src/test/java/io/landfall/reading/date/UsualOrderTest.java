package io.landfall.reading.date;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.reading.Spelling.DateOrder;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UsualOrderTest {
    @ParameterizedTest
    @CsvSource({
        "06-13-2026;06-20-2026;07-04-2026, MDY",
        "13_06_2026;20_06_2026;04_07_2026, DMY",
        "06.13.2026;06.20.2026;07.04.2026, MDY",
        "06132026/a;06202026/a;07042026/a, MDY"
    })
    void twoNamesThatHaveOnlyOneOrderShowIt(String names, DateOrder order) {
        assertThat(UsualOrder.of(List.of(names.split(";", -1)))).contains(order);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "06-13-2026;07-04-2026;08-04-2026",
                "06-13-2026;06-20-2026;27-06-2026;07-04-2026",
                "leeds 13-06-2026;leeds 20-06-2026;boston 06-01-2026;boston 07-01-2026",
                "2026-06-13;2026-06-20;07-04-2026",
                "13.06.2026;20.06.2026;04.07.2026"
            })
    void oneNameOrAnotherSenderOrAnotherSpellingShowsNone(String names) {
        assertThat(UsualOrder.of(List.of(names.split(";", -1)))).isEmpty();
    }
}
