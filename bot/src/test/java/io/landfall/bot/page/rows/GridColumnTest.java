package io.landfall.bot.page.rows;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.state.totals.Field;
import io.landfall.bot.text.Texts;
import java.math.BigDecimal;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GridColumnTest {
    private static final GridColumn SHARE = new GridColumn(
            new Field("share", "Share", Field.Kind.NUMBER, "share"), "share", "share", Field.Kind.NUMBER, true);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ru | 1.025  | 102,5 %
            ru | 1      | 100 %
            ru | -1e-05 | -0,001 %
            ru | 123.45 | 12 345 %
            en | 123.45 | 12,345 %
            en | 0.000  | 0 %
            """)
    void aFractionIsShownAndTypedInPercent(String language, String stored, String shown) {
        Texts texts = Texts.in(language);

        assertThat(SHARE.spelled(stored, texts)).isEqualTo(shown.replace(' ', '\u00A0'));
        assertThat(new BigDecimal(SHARE.stored(shown, texts))).isEqualByComparingTo(stored);
        assertThat(new BigDecimal(SHARE.stored(shown.replace("%", ""), texts))).isEqualByComparingTo(stored);
    }
}
