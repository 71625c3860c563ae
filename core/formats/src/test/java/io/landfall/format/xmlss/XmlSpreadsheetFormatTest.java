package io.landfall.format.xmlss;

import static io.landfall.format.OfficeFiles.cells;
import static io.landfall.format.OfficeFiles.xmlSpreadsheet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class XmlSpreadsheetFormatTest {
    @ParameterizedTest
    @CsvSource({
        "Standard, Number, 1.5, NUMBER 1.5",
        "Percent, Number, 0.12, PERCENT 0.12",
        "0000, Number, 7, CODE 0007",
        "Short Date, DateTime, 2026-03-01T00:00:00.000, DATE 2026-03-01",
        "Short Time, DateTime, 1899-12-31T10:30:00.000, TIME 10:30:00",
        "[h]:mm, DateTime, 1900-01-01T12:15:00.000, DURATION 36:15:00",
        "[h]:mm, DateTime, noon, noon",
        "General, Boolean, 1, BOOLEAN true",
        "General, Error, #N/A, ERROR #N/A",
        "@, String, a<B>я</B>, aя"
    })
    void readsACellByItsOwnStyleOrAnInheritedOne(String format, String type, String stored, String value)
            throws IOException {
        String content = "<Style ID='p'><NumberFormat Format='" + format
                + "'/></Style><Style ID='s' Parent='p'/><Worksheet><Table><Column Span='1'/><Row><Cell Index='2'><Data Type='"
                + type + "'>" + stored + "</Data></Cell></Row></Table></Worksheet>";
        for (String styled : List.of("<Cell", "<Row", "<Column", "<Table")) {
            assertThat(cells(xmlSpreadsheet(content.replace(styled, styled + " StyleID='s'"))))
                    .as(styled)
                    .containsExactly("1: |" + value);
        }
    }

    @Test
    void readsIndexesMergesAndWhatIsHidden() throws IOException {
        assertThat(cells(xmlSpreadsheet("""
                <Worksheet Name='a'><Table><Row Index='2' Span='1'/>
                <Row><Cell MergeAcross='1' MergeDown='1'><Comment><Data>no</Data></Comment><Data>x</Data></Cell><Cell><Data>y</Data></Cell></Row>
                <Row Hidden='1'><Cell Index='3' Formula='=SUM(R[-2]C:R[-1]C)'/></Row></Table>
                <WorksheetOptions><Visible>SheetHidden</Visible></WorksheetOptions></Worksheet>"""))).containsExactly("a hidden", "4: x||y", "5 hidden sum: x||FORMULA =?");
    }
}
