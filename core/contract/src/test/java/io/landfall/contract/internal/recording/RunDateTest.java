package io.landfall.contract.internal.recording;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunDateTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            plan.date,             2026-11-04,       2026-11-04
            plan.test_date,        2026/11/4 10:00,  2026-11-04
            title.Дата полёта,     4.11.2026 г.,     2026-11-04
            plan.date,             04/11/2026,       none
            plan.date,             2026-02-30,       none
            plan.calibration.date, 2026-11-04,       none
            plan.update,           2026-11-04,       none
            """)
    void takesOnlyACertainDateOfTheRunItself(String key, String value, String day) {
        assertThat(RunDate.of(Map.of(key, value)).map(LocalDate::toString).orElse("none"))
                .isEqualTo(day);
    }
}
