package io.landfall.reading.layout;

import static io.landfall.reading.layout.PrintedTablesTest.drafted;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.format.record.Row;
import io.landfall.reading.row.CellKind;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MissingMarksTest {
    @ParameterizedTest
    @ValueSource(strings = {"(NA)", "(X)", "(D)", "(S)", "(-)", "(\\3)", "(Z) \\2", "..", "…1)", "... 2)", "n.r."})
    void aMarkAmongFiguresIsAMissingValue(String mark) throws IOException {
        Reading reading = drafted(
                Reading.utf8("port;ships;amount\nAsh;40;310\nElm;?;?\nOak;7;95\nYew;?;18\n".replace("?", mark)));

        assertThat(CellKind.of(mark)).isEqualTo(CellKind.EMPTY);
        assertThat(reading.rows()).containsExactly("Ash|40|310.00", "Elm||", "Oak|7|95.00", "Yew||18.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"x", "F", "#", "[c]"})
    void aLetterIsAMarkOnlyAmongFigures(String mark) {
        assertThat(CellKind.of(mark)).isEqualTo(CellKind.TEXT);
        assertThat(CellKind.amongFigures(new Row(1, List.of(mark)), 0)).isEqualTo(CellKind.EMPTY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(kg)", "(V)", "(s)", "(%)", "(UK)", "N.Y.", "N/m"})
    void unitsAndAbbreviationsAreNoMarks(String text) {
        assertThat(CellKind.of(text)).isEqualTo(CellKind.TEXT);
    }
}
