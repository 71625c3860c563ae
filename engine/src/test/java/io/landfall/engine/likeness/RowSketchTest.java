package io.landfall.engine.likeness;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.schedule.DeliveryRules;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowSketchTest {
    private static RowSketch delivery(String days) {
        return new RowSketch(
                List.of(),
                List.of(),
                List.of(7L),
                Optional.of(new RowSketch.Period(
                        LocalDate.parse("2026-" + days.substring(0, 5)).atStartOfDay(),
                        LocalDate.parse("2026-" + days.substring(6)).atStartOfDay())));
    }

    @ParameterizedTest
    @CsvSource({
        "03-01 03-31, 03-02 03-30, SAME, SAME",
        "03-01 03-10, 03-01 03-31, SAME, SAME",
        "03-01 03-01, 03-01 03-01, SAME, SAME",
        "03-02 03-08, 03-09 03-15, OTHER, SAME",
        "03-01 03-31, 03-30 03-31, UNCLEAR, SAME",
        "03-01 03-31, 04-01 04-30, OTHER, OTHER",
        "03-01 03-31, 03-31 04-30, OTHER, OTHER",
        "03-01 03-31, 01-15 04-30, UNCLEAR, UNCLEAR"
    })
    void comparesThePeriodsOfDeliveries(
            String earlier, String later, RowSketch.Identity alone, RowSketch.Identity monthly) {
        assertThat(delivery(later).identity(delivery(earlier), Optional.empty()))
                .isEqualTo(alone);
        assertThat(delivery(later)
                        .identity(
                                delivery(earlier),
                                Optional.of(DeliveryRules.of(ChronoUnit.MONTHS, 5, "18:00", List.of()))))
                .isEqualTo(monthly);
    }
}
