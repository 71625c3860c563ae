package io.landfall.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiffReportsTest {
    @TempDir
    private Path folder;

    @Test
    void skipsTheHiddenCopiesOfRows() throws IOException {
        assertThat(DiffReports.differences(report(5), report(7))).containsExactly("Rows_1!A1: 5 → 7");
    }

    private Path report(int value) throws IOException {
        Files.writeString(folder.resolve(value + ".json"), """
                {"madeAt": "2026-03-01T12:00:00Z", "took": {}, "report": {
                  "reportId": "r", "dataset": "sales", "form": "form", "title": "March", "fileName": "March", "revision": 1,
                  "from": "2026-03-01", "to": "2026-03-31", "documents": []}}
                """);
        Path path = folder.resolve(value + ".xlsx");
        try (XSSFWorkbook workbook = new XSSFWorkbook();
                OutputStream target = Files.newOutputStream(path)) {
            workbook.createSheet("Rows_1").createRow(0).createCell(0).setCellValue(value);
            workbook.createSheet("Rows_2").createRow(0).createCell(0).setCellValue(value);
            workbook.setSheetHidden(1, true);
            workbook.write(target);
        }
        return path;
    }
}
