package io.landfall.format.sheet;

import static io.landfall.format.OfficeFiles.xlsx;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.FormatContract;
import io.landfall.format.ReadRecords;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stored manifests depend on the names and values that release 1.0 read. */
class DeclaredSheetTest {
    private static ReadRecords read(String rows, String name) throws IOException {
        return ReadRecords.of(
                FormatContract.texts(FileFormat.XLSX, name),
                xlsx("<w><sheetData>" + rows + "</sheetData><mergeCell ref='A2:A9'/></w>", "<sst/>"));
    }

    @ParameterizedTest
    @CsvSource({
        "s='1', 46082, 2026-03-01",
        "s='1', 46082.5, 2026-03-01T12:00:00",
        "s='2', 0.333333333333333, 08:00:00",
        "s='3', 0.12, 0.12",
        "s='4', 7, 7",
        "t='b', 1, true",
        "t='e', #N/A, #N/A",
        "t='d', 2026-03-01, 2026-03-01"
    })
    void namesAColumnByWhatItsHeaderStores(String attribute, String stored, String value) throws IOException {
        assertThat(read(("<row><c " + attribute + "><v>" + stored + "</v></c></row>").repeat(2), stored)
                        .rows())
                .containsExactly(Map.of(stored, value));
    }

    @Test
    void replacesHalfACharacter() throws IOException {
        assertThat(read("<row><c><v>1</v></c></row><row><c t='str'><v>_xD83D__xDE00__xD83D_</v></c></row>", "1")
                        .rows())
                .containsExactly(Map.of("1", "😀\uFFFD"));
    }

    @Test
    void repeatsNoMergedCellAndSkipsFormulasWithoutValues() throws IOException {
        ReadRecords read = read(
                "<row><c><v>1</v></c></row><row hidden='1'><c><v>2</v></c></row><row><c><f>A1</f></c></row><row><c/><c><v>3</v></c></row>",
                "1");
        assertThat(read.lines()).containsExactly(2L, 4L);
        assertThat(read.rows()).containsExactly(Map.of("1", "2"), Map.of());
    }
}
