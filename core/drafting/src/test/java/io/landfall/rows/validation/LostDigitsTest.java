package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.reading.layout.Reading;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LostDigitsTest {
    private static List<String> notes(String reading, String... values) throws IOException {
        return Reading.of(
                        Reading.contract(
                                "{name: item, logicalType: string}, {name: mass, logicalType: number}",
                                "reading: " + reading),
                        "item,mass\nash," + String.join("\nash,", values) + "\n")
                .notes()
                .stream()
                .filter(note -> note.contains("more digits"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "strict, 9007199254740993, 9007199254740992",
        "ask, 9007199254740993, 9007199254740992",
        "ask, -0.50000000000000000007, -0.5",
        "ask, 2.50000000000000000001e3, 2500"
    })
    void showsANumberBesideWhatIsStoredOfIt(String reading, String written, String stored) throws IOException {
        assertThat(notes(reading, "1.5", written))
                .singleElement()
                .asString()
                .contains("'mass'", written + " in line 3 is stored as " + stored);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.30000000000000004",
                "1.000000000000000056e-01",
                "123456789012345",
                "0.000000000000000000125",
                "7.250000000000000000000",
                "9007199254740992"
            })
    void hasNoNoteOnANumberThatADoubleKeeps(String written) throws IOException {
        assertThat(notes("ask", "1.5", written)).isEmpty();
    }

    @Test
    void findsALargeIntegerBelowManyPrintedDoubles() throws IOException {
        assertThat(notes("ask", ("0.30000000000000004 ".repeat(60) + "9007199254740993").split(" ", -1)))
                .singleElement()
                .asString()
                .contains("line 62");
    }
}
