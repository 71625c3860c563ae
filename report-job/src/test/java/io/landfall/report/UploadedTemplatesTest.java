package io.landfall.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.form.saved.FormArchive;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import org.apache.commons.compress.archivers.zip.Zip64Mode;
import org.apache.poi.xssf.streaming.SXSSFWorkbook;
import org.junit.jupiter.api.Test;

class UploadedTemplatesTest {
    @Test
    void takesAWorkbookThatWasWrittenAsAStream() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (SXSSFWorkbook workbook = new SXSSFWorkbook()) {
            workbook.setZip64Mode(Zip64Mode.Always);
            workbook.createSheet().createRow(0).createCell(0).setCellValue("Sales");
            workbook.write(file);
        }
        FormArchive upload = new FormArchive(Map.of("template.xlsx", file.toByteArray()));

        assertThat(UploadedTemplates.check(upload)).containsExactly("template.xlsx");
        assertThat(UploadedTemplates.unfilled(upload)).isEmpty();
    }
}
