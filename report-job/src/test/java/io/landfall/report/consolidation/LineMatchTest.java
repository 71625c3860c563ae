package io.landfall.report.consolidation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LineMatchTest {
    private static final List<String> LINES = List.of(
            "Income, total, 01", "of which rent, 02", "other, 03", "Costs, 04", "other, 05", "Staff, people, 06");

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            codes with other labels,    Spent|4/Earned|1/Rest|5,                     04 01 05
            labels by their neighbours, Income/Rent/Costs/Other/Staff,               01 02 04 05 06
            a caption between them,     Income/Costs/of which:/Other,                01 04 - 05
            an unknown section,         Income/Spending/Other/Staff,                 01 - - 06
            a label that is repeated,   Income/Rent/Costs/Rent,                      01 - 04 -
            running numbers,            1|Income/2|Costs/3|Staff/4|Tax,              01 04 06 -
            an unknown code,            Income|1/Costs|4/other|9,                    01 04 -
            a code of another label,    Income|1/rent|2/other|3/Costs|4/Staff|5,     01 02 03 04 -
            """)
    void findsLines(String claim, String rows, String codes) {
        Sheet sheet = TestSheets.sheet(new XSSFWorkbook(), rows.replace('/', '\n'));
        Map<Integer, String> lines =
                LineMatch.of(Sheets.texts(sheet), LINES).orElseThrow().lines();

        assertThat(IntStream.rangeClosed(0, sheet.getLastRowNum())
                        .mapToObj(row -> lines.getOrDefault(row, "-").replaceFirst(".*, ", "")))
                .as(claim)
                .containsExactly(codes.split(" ", -1));
    }
}
