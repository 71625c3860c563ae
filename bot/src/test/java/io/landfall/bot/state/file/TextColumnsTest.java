package io.landfall.bot.state.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TextColumnsTest {
    private final TextColumns columns = new TextColumns(List.of("Code"), List.of("Share of plan"));
    private final Texts russian = Texts.in("ru");

    @Test
    void showsOnlyFractionsInPercent() {
        assertThat(columns.cell("Share of…", "0.87654321", russian)).isEqualTo("87,65\u00A0%");
        assertThat(columns.cell("Code", "10.01", russian)).isEqualTo("10.01");
        assertThat(columns.cell("Price", "10.01", russian)).isEqualTo("10,01");
    }

    @Test
    void doesNotRoundAChangeAway() {
        assertThat(columns.changed("Share of plan", "0.500001", "0.6", russian)).isEqualTo("50\u00A0%");
        assertThat(columns.changed("Share of plan", "0.500001", "0.5", russian)).isEqualTo("0,500001");
    }
}
