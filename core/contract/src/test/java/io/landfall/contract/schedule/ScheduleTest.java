package io.landfall.contract.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScheduleTest {

    @ParameterizedTest
    @CsvSource({
        // a month, in the zone where it is already the next day
        "0 8 1 * * Europe/Moscow, 2026-12-01T05:00:01Z, 2026-12-01T05:00:00Z, 2026-11-01, 2026-11-30",
        "0 8 1 * * Europe/Moscow, 2026-12-01T04:59:59Z, 2026-11-01T05:00:00Z, 2026-10-01, 2026-10-31",
        "0 1 1 * * Europe/Moscow, 2026-12-05T00:00:00Z, 2026-11-30T22:00:00Z, 2026-11-01, 2026-11-30",
        // weeks and days
        "30 6 * * MON, 2026-12-22T12:00:00Z, 2026-12-21T06:30:00Z, 2026-12-14, 2026-12-20",
        "30 6 * * *, 2026-12-22T12:00:00Z, 2026-12-22T06:30:00Z, 2026-12-21, 2026-12-21",
        "30 6 * * MON-FRI, 2026-12-21T12:00:00Z, 2026-12-21T06:30:00Z, 2026-12-18, 2026-12-20",
        // several times a day
        "0 */6 * * *, 2026-12-22T13:00:00Z, 2026-12-22T12:00:00Z, 2026-12-22, 2026-12-22",
        // the day before had no such time, so its report is part of this one
        "30 2 * * * Europe/Berlin, 2026-03-30T12:00:00Z, 2026-03-30T00:30:00Z, 2026-03-28, 2026-03-29"
    })
    void findsTheNewestTimeAndTheDaysBeforeIt(String text, Instant now, Instant at, LocalDate from, LocalDate to) {
        assertThat(Schedule.of(text).newest(now)).contains(new Schedule.Run(at, from, to));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "daily", "0 8 1 *", "0 24 * * *", "0 8 * * * Moscow", "0 8 1 * * * *", "0 0 30 2 *"})
    void refusesWhatIsNoTime(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Schedule.of(text));
    }
}
