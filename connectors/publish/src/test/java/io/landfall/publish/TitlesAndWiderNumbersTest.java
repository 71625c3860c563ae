package io.landfall.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.servers.OfficeSchemas;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.apache.poi.ss.usermodel.DataFormatter;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What people see in targets when they rename a column or change its type. */
class TitlesAndWiderNumbersTest extends PublishedRowsFixture {
    private static final String COLUMNS =
            "{name: n, physicalName: 'Цена', logicalType: number%s}, {name: day, logicalType: date}";

    @TempDir
    private Path outbox;

    private void send(String name, String cells) throws Exception {
        seal(file(name, 1), rows(file(name, 1), cells));
    }

    /** The cells of May's workbook as a spreadsheet shows them. */
    private List<String> workbook() throws Exception {
        new PublishLedger(files.client()).round(new FolderTarget(outbox, "ru"));
        List<String> cells = new ArrayList<>();
        try (XSSFWorkbook workbook =
                new XSSFWorkbook(OfficeSchemas.valid(outbox.resolve("wells-north/rows/2026-05.xlsx")))) {
            workbook.getSheetAt(0)
                    .forEach(row -> row.forEach(cell -> cells.add(new DataFormatter(Locale.US).formatCellValue(cell))));
        }
        return cells;
    }

    @Test
    void workbooksHaveTitlesOnlyIfTheContractAsksForThem() throws Exception {
        send("a.csv", "7::BIGINT AS n, DATE '2026-05-01' AS day");
        send("b.csv", "1234.50 AS n, DATE '2026-05-31' AS day");
        publish(1, "{files: [xlsx], month: day}", COLUMNS.formatted(""));
        assertThat(workbook()).containsExactly("n", "day", "7.00", "2026-05-01", "1234.50", "2026-05-31");

        publish(2, "{files: [xlsx], month: day, headers: titles}", COLUMNS.formatted(""));
        assertThat(workbook()).containsExactly("Цена", "day", "7.00", "01.05.2026", "1,234.50", "31.05.2026");

        publish(3, "{files: [xlsx], month: day, headers: titles}", COLUMNS.formatted(", businessName: '=A1'"));
        assertThat(workbook()).startsWith("=A1", "day");
    }

    @Test
    void theCommentOfAColumnFollowsItsTitle() throws Exception {
        String comment = "SELECT col_description('landfall.wells_north'::regclass, 1)";
        send("a.csv", "1 AS n");
        publish(1, "{database: true}", COLUMNS.formatted(""));
        round();
        assertThat(read(comment)).containsExactly("Цена");

        publish(2, "{database: true}", COLUMNS.formatted(", businessName: 'It''s 5 %? \\ {d}; --'"));
        round();
        assertThat(read(comment)).containsExactly("It's 5 %? \\ {d}; --");
    }

    @Test
    void datesThatGetTimesOfDayStayInOneColumn() throws Exception {
        publish(1, "{widen: true}");
        List<String> values = List.of("DATE '2026-05-01'", "TIMESTAMP '2026-05-02 08:30:00'", "DATE '2026-05-03'");
        for (int n = 0; n < values.size(); n++) {
            send(n + ".csv", values.get(n) + " AS day");
            round();
        }
        assertThat(read("SELECT day::text FROM landfall.wells_north ORDER BY day"))
                .containsExactly("2026-05-01 00:00:00", "2026-05-02 08:30:00", "2026-05-03 00:00:00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{widen: true}", "{widen: true, sameKey: last}"})
    void numbersOfSeveralTypesStayInOneColumn(String rules) throws Exception {
        publish(1, rules);
        for (String number : List.of("1000::BIGINT", "0.5", "-0.125", "20::BIGINT", "3.25")) {
            send(number + ".csv", number + " AS n");
            round();
        }
        assertThat(read("SELECT sum(n), pg_typeof(sum(n)) FROM landfall.wells_north"))
                .containsExactly("1023.625|numeric");

        send("double.csv", "0.25::DOUBLE AS n");
        round();
        assertThat(read("SELECT sum(n), pg_typeof(sum(n)) FROM landfall.wells_north"))
                .containsExactly("1023.875|double precision");
    }
}
