package io.landfall.contract.form.saved;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.LocalDate;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportPeriodTest {
    @ParameterizedTest
    @CsvSource({
        "LAST_MONTH, 2024-03-31, 2024-02-01, 2024-02-29",
        "LAST_WEEK, 2026-03-01, 2026-02-16, 2026-02-22",
        "LAST_QUARTER, 2026-02-05, 2025-10-01, 2025-12-31",
        "LAST_YEAR, 2026-02-05, 2025-01-01, 2025-12-31",
        "YESTERDAY, 2026-03-01, 2026-02-28, 2026-02-28",
        "MONTH, 2026-03-01, 2026-02-01, 2026-02-28",
        "YEAR, 2026-01-02, 2026-01-01, 2026-01-01"
    })
    void hasOnlyDaysThatAreOver(ReportPeriod.Kind kind, LocalDate today, LocalDate from, LocalDate to) {
        assertThat(new ReportPeriod(kind, Optional.empty(), Optional.empty()).on(today))
                .isEqualTo(new ReportPeriod(ReportPeriod.Kind.DAYS, Optional.of(from), Optional.of(to)));
    }
}
