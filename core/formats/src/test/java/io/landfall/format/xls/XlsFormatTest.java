package io.landfall.format.xls;

import static io.landfall.format.OfficeFiles.biff;
import static io.landfall.format.OfficeFiles.cells;
import static io.landfall.format.OfficeFiles.refusal;
import static io.landfall.format.OfficeFiles.xls;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.format.OfficeFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import org.apache.poi.hssf.record.crypto.Biff8EncryptionKey;
import org.apache.poi.hssf.usermodel.HSSFCellStyle;
import org.apache.poi.hssf.usermodel.HSSFRow;
import org.apache.poi.hssf.usermodel.HSSFSheet;
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.poifs.crypt.Decryptor;
import org.apache.poi.ss.util.CellRangeAddress;
import org.junit.jupiter.api.Test;

class XlsFormatTest {
    private static final String LONG_TEXT = "tea".repeat(4_000) + "чай".repeat(4_000);

    private static byte[] workbook() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (HSSFWorkbook book = new HSSFWorkbook()) {
            HSSFSheet sheet = book.createSheet("Март");
            HSSFRow first = sheet.createRow(0);
            List<String> formats = List.of("0.0", "0%", "000-000", "dd.mm.yyyy", "[h]:mm");
            for (int i = 0; i < formats.size(); i++) {
                HSSFCellStyle style = book.createCellStyle();
                style.setDataFormat(book.createDataFormat().getFormat(formats.get(i)));
                first.createCell(i).setCellValue(2);
                first.getCell(i).setCellStyle(style);
            }
            HSSFRow second = sheet.createRow(1);
            second.setZeroHeight(true);
            second.createCell(0).setCellFormula("SUM(A1:A1)");
            second.createCell(1).setCellValue(true);
            second.createCell(3).setCellFormula("1/0");
            second.createCell(4).setCellFormula("\"a\"&\"я\"");
            sheet.createRow(2).createCell(0).setCellFormula("SUBTOTAL(9,A1:A2)");
            sheet.addMergedRegion(CellRangeAddress.valueOf("C1:C2"));
            HSSFRow last = book.createSheet("old").createRow(65_535);
            last.createCell(0).setCellValue(LONG_TEXT);
            last.createCell(1).setCellValue("ü");
            book.setSheetHidden(1, true);
            book.getCreationHelper().createFormulaEvaluator().evaluateAll();
            book.write(file);
        }
        return file.toByteArray();
    }

    private static byte[] encrypted(String password) throws IOException {
        Biff8EncryptionKey.setCurrentUserPassword(password);
        try {
            return workbook();
        } finally {
            Biff8EncryptionKey.setCurrentUserPassword(null);
        }
    }

    @Test
    void readsTypesMergesAndWhatIsHidden() throws IOException {
        assertThat(cells(workbook()))
                .containsExactly(
                        "Март",
                        "1: NUMBER 2|PERCENT 2|CODE 000-002|DATE 1900-01-02|DURATION 48:00:00",
                        "2 hidden sum: NUMBER 2|BOOLEAN true|CODE 000-002|ERROR #DIV/0!|aя",
                        "3 sum: NUMBER 4",
                        "old hidden",
                        "65536: " + LONG_TEXT + "|ü");
    }

    @Test
    void readsAWorkbookThatIsOnlyProtectedAgainstChanges() throws IOException {
        assertThat(cells(encrypted(Decryptor.DEFAULT_PASSWORD))).isEqualTo(cells(workbook()));
    }

    @Test
    void readsPackedNumbersAndRichLabelsInAnyOrderBesideDamagedDrawings() throws IOException {
        byte[] label = biff(0xD6, 1, 0, 0, 1, 'x' << 8, 1, 0, 0);
        byte[] numbers = biff(0xBD, 0, 1, 0, 5 * 4 + 2, 0, 0, 125 * 4 + 3, 0, 2);
        byte[] number = biff(0x27E, 0, 0, 0, 7 * 4 + 2, 0);
        assertThat(cells(xls(List.of(), List.of(label, biff(0x5D, 0x15), numbers, number))))
                .containsExactly("s", "1: NUMBER 7|NUMBER 5|NUMBER 1.25", "2: x");
    }

    @Test
    void refusesATextThatIsCountedButMissing() throws IOException {
        assertThat(refusal(xls(List.of(biff(0xFC, 9, 0, 9, 0, 1, 'a' << 8)), List.of(biff(0xFD, 0, 0, 0, 5, 0)))))
                .isEqualTo("corrupt");
    }

    @Test
    void refusesPasswordsOldVersionsAndOtherDocuments() throws IOException {
        assertThatThrownBy(() -> cells(encrypted("secret"))).hasMessageContaining("password");
        assertThatThrownBy(() -> cells(compound("EncryptedPackage"))).hasMessageContaining("password");
        assertThatThrownBy(() -> cells(compound("Book"))).hasMessageContaining("unknown version");
        assertThat(refusal(compound("WordDocument"))).isEqualTo("no-sheet");
    }

    private static byte[] compound(String name) throws IOException {
        return OfficeFiles.compound(name, new ByteArrayInputStream(biff(0x809, 0x400, 5)));
    }
}
