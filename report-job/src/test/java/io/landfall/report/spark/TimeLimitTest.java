package io.landfall.report.spark;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeLimitTest {
    @ParameterizedTest
    @CsvSource({"PT2M, PT20M, true", "PT0S, PT4M, true", "PT181S, PT181S, false", "PT1S, PT20M, false"})
    void endsQueriesThatWorkTooMuchOrHangButNotThoseOfABusyMachine(Duration work, Duration elapsed, boolean goesOn) {
        assertThat(TimeLimit.mayGoOn(Duration.ofMinutes(3), work, elapsed)).isEqualTo(goesOn);
    }
}
