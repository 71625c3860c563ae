package io.landfall.contract.internal.total;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZoneNamesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Logged, GMT-07:00       | -07:00
            Start (UTC+3)           | +03:00
            Start [UTC −0330]       | -03:30
            created_utc             | Z
            Время, мск              | Europe/Moscow
            Время (МСК+2)           | +05:00
            Departure (Asia/Tokyo)  | Asia/Tokyo
            Close EST               | -05:00
            """)
    void findsTheZoneOfAHeader(String header, String zone) {
        assertThat(ZoneNames.in(header)).contains(ZoneId.of(zone));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Date/Time",
                "Outcome at",
                "Омск",
                "EST. ARRIVAL",
                "Time (CST)",
                "Hour (CET/CEST)",
                "UTC+25",
                "UTC+5.5"
            })
    void findsNoneThatIsUnclear(String header) {
        assertThat(ZoneNames.in(header)).isEmpty();
    }
}
