package io.landfall.reading.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LineTest {
    @Test
    void keepsEachSignApartFromAllOthers() {
        for (Sign sign : EnumSet.complementOf(EnumSet.of(Sign.ANY))) {
            Line line = new Line(0, 1);
            line.set(sign, true);
            line.set(sign, true);
            assertThat(Stream.of(Sign.values()).filter(line::has)).containsExactly(Sign.ANY, sign);
            assertThat(line.odds(Role.SUM)).isEqualTo(Sign.ANY.weight(Role.SUM) + sign.weight(Role.SUM));

            line.set(sign, false);
            assertThat(Stream.of(Sign.values()).filter(line::has)).containsExactly(Sign.ANY);
        }
    }
}
