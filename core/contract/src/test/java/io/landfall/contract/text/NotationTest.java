package io.landfall.contract.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotationTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            -1234567.50             | -1,234,567.50             | -1_234_567,50
            -123                    | -123                      | -123
            2026                    | 2026                      | 2026
            0.00001                 | 0.00001                   | 0,00001
            1.5E-20                 | 1.5E-20                   | 1,5E-20
            0012345                 | 0012345                   | 0012345
            2026-03                 | March 2026                | март 2026
            2026-13                 | 2026-13                   | 2026-13
            2026-01-31              | 2026-01-31                | 31.01.2026
            2026-02-30              | 2026-02-30                | 2026-02-30
            2026-01-31T08:05:09.5Z  | 2026-01-31 08:05:09.5 UTC | 31.01.2026 08:05:09,5 UTC
            2026-01-31 08:05:09+03  | 2026-01-31 08:05:09+03    | 31.01.2026 08:05:09+03
            2026-01-31 08:05 NZ     | 2026-01-31 08:05 NZ       | 31.01.2026 08:05 NZ
            1.2.3                   | 1.2.3                     | 1.2.3
            """)
    void spellsStoredValues(String stored, String english, String russian) {
        assertThat(Notation.in("en").value(stored)).isEqualTo(english);
        assertThat(Notation.in("ru").value(stored)).isEqualTo(russian.replace('_', '\u00A0'));
    }

    @Test
    void dropsOnlyTheNoiseOfADouble() {
        assertThat(Notation.in("ru").number(0.1 + 0.2)).isEqualTo("0,3");
        assertThat(Notation.in("en").number(1e7)).isEqualTo("10,000,000");
        assertThat(Notation.in("en").number(Double.NaN)).isEqualTo("NaN");
        assertThat(Notation.in("en").number(Long.MIN_VALUE)).isEqualTo("-9,223,372,036,854,775,808");
    }
}
