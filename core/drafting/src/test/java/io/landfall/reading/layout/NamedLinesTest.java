package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.DatasetContract;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NamedLinesTest {
    private static byte[] text(String lines) {
        return Reading.utf8(lines.replace("/", "\n"));
    }

    private static DatasetContract draft(String lines) throws IOException {
        return Reading.draft(Reading.file("a.txt", text(lines))).contract();
    }

    private static Reading read(String lines) throws IOException {
        return Reading.of(draft(lines), text(lines), Map.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Item: tea/Pieces: 4//Item: dry fig/Pieces: 17//Item: rye/Pieces: 9/",
                "Item=tea/Pieces=4/Item=dry fig/Pieces=17/Item=rye/Pieces=9",
                "//Item   : tea/Pieces : 4/-----/Item   : dry/         fig/Pieces : 17/-----/Item   : rye/Pieces : 9//",
                "Item:\ttea//Pieces:\t4//Item:\tdry fig//Pieces:\t17//Item:\trye//Pieces:\t9/",
                "Version=2/BEGIN/Item=\"tea\"/Pieces=4/END/BEGIN/Pieces=17/Item=dry fig/END/BEGIN/Item=rye/Pieces=9/END/EOF/",
                "- Item: tea/  Pieces: 4/- Item: dry fig/  Pieces: 17/- Item: rye/  Pieces: 9/",
            })
    void eachRecordIsARow(String lines) throws IOException {
        Reading read = read(lines);

        assertThat(read.rows()).containsExactly("tea|4", "dry fig|17", "rye|9");
        assertThat(read.rejected()).isZero();
    }

    @Test
    void keepsTitlesHeadingsAndRareFields() throws IOException {
        Reading read = read(
                "Station: Quay//[pump A]/at = 10:30/flow = 4.5/[pump B]/at = 11:00/flow = 7.5/[pump C]/at = 11:15/flow = 2.5/fault = leak/");

        assertThat(read.rows())
                .containsExactly("pump A|10:30:00|4.5|", "pump B|11:00:00|7.5|", "pump C|11:15:00|2.5|leak");
        assertThat(read.lines().header()).isEqualTo(3);
    }

    @Test
    void aLaterFileMayHaveOneRecordAndARejectedOneHasItsLine() throws IOException {
        DatasetContract contract = draft("Item: tea/Pieces: 4//Item: fig/Pieces: 17/");

        assertThat(Reading.of(contract, text("Pieces: 8/Item: oat/"), Map.of()).rows())
                .containsExactly("oat|8");
        assertThat(Reading.of(
                                contract,
                                text("Item: a/Pieces: 1/Item: b/Pieces: 2/Item: c/Pieces: 2.5.1/Item: d/Pieces: 5/"),
                                Map.of())
                        .trial()
                        .violations()
                        .get(0)
                        .first()
                        .line())
                .isEqualTo(5);
    }

    @Test
    void aTableWithColonsInItsFirstColumnStaysATable() throws IOException {
        assertThat(read("text;amount/In: rent;41/Out: fuel;17/In: fees;23/Out: post;9/In: sale;64/")
                        .rows())
                .hasSize(5)
                .startsWith("In: rent|41.00");
    }
}
