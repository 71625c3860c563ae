package io.landfall.totals.mark;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.internal.formula.FormulaException;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.LocalTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkFormatTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2.345 | 0,00 | ru | 2,35
            2.345 | 0,00 | en | 2.35
            2.5 | 0.000 | ru | 2,500
            2.5 | 0.0## | en | 2.5
            -0.04 | 0.0 | en | 0.0
            7 | 000 | en | 007
            1234567.85 | #,##0.0 | en | 1,234,567.9
            0.1234 | 0,0 % | ru | 12,3 %
            12345 | 0.00E+00 | en | 1.23E+04
            0.00125 | 0,0E+0 | ru | 1,3E-3
            3725.46 | ЧЧ:ММ:СС,0 | ru | 01:02:05,5
            3725.46 | mm:ss | en | 62:05
            -59.6 | m:ss | en | -1:00
            90000 | h:mm | en | 25:00
            """)
    void writesNumbersAndSeconds(BigDecimal value, String code, String language, String expected) {
        assertThat(new MarkFormat(code).write(value, language)).contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-05T10:47:40.26 | ЧЧ:ММ:СС | ru | 10:47:40
            2026-03-05T10:47:40.26 | чч:мм:сс,000 | ru | 10:47:40,260
            2026-03-05T10:47:40.26 | hh:mm | en | 10:47
            2026-03-05T23:59:59.7 | dd.mm.yy hh:mm:ss | en | 06.03.26 00:00:00
            2026-03-05T23:59:59.7 | Д ММММ ГГГГ | ru | 5 марта 2026
            2026-03-05T10:00 | ММММ ГГГГ | ru | март 2026
            """)
    void writesTimes(LocalDateTime value, String code, String language, String expected) {
        assertThat(new MarkFormat(code).write(value, language)).contains(expected);
    }

    @Test
    void readsParametersAndInventsNothing() {
        assertThat(new MarkFormat("0,00").write("7,5", "ru")).contains("7,50");
        assertThat(new MarkFormat("yyyy-mm-dd").write("18.03.2025", "en")).contains("2025-03-18");
        assertThat(new MarkFormat("0,00").write("4 м/с", "ru")).isEmpty();
        assertThat(new MarkFormat("0").write(LocalTime.NOON, "en")).isEmpty();
        assertThat(new MarkFormat("dd.mm.yyyy").write(LocalTime.NOON, "en")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "%", "0.0 kN", "General", "yyy", ":"})
    void refusesOtherCodes(String code) {
        assertThatThrownBy(() -> new MarkFormat(code)).isInstanceOf(FormulaException.class);
    }
}
