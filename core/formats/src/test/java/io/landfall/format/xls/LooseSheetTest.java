package io.landfall.format.xls;

import static io.landfall.format.OfficeFiles.biff;
import static io.landfall.format.OfficeFiles.cells;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LooseSheetTest {
    private static final byte[] EXCEL_4 = biff(0x409, 0, 0x10, 0);
    private static final byte[] END = biff(0xA);

    /** A record whose words are followed by a text in windows-1251. */
    private static byte[] with(byte[] record, String text) {
        byte[] letters = text.getBytes(Charset.forName("windows-1251"));
        return ByteBuffer.allocate(record.length + letters.length)
                .put(record)
                .put(letters)
                .put(2, (byte) (record[2] + letters.length))
                .array();
    }

    private static byte[] file(byte[]... records) {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        Stream.of(records).forEach(file::writeBytes);
        return file.toByteArray();
    }

    @ParameterizedTest
    @CsvSource({"0x209, 0x1E, 0x243, 0x206, ''", "0x409, 0x41E, 0x443, 0x406, ab"})
    void readsTextsNumbersDatesAndSumsOfExcel3And4(int start, int format, int style, int formula, String unused)
            throws IOException {
        byte[] sheet = file(
                biff(start, 0, 0x10, 0),
                biff(0x42, 1251),
                with(biff(format), unused + "\7General"),
                with(biff(format), unused + "\6d.m.yy"),
                biff(style, 0, 0, 0, 0, 0, 0),
                biff(style, 0x100, 0, 0, 0, 0, 0),
                with(biff(0x204, 0, 0, 0, 3), "чай"),
                biff(0x203, 0, 1, 0, 0, 0, 0, 0x4004),
                biff(0x27E, 0, 2, 1, 61 * 4 + 2, 0),
                biff(formula, 1, 0, 0, 0, 0, 0, 0xFFFF, 0, 0),
                with(biff(0x207, 3), "all"),
                with(biff(formula, 1, 1, 0, 0, 0, 0, 0x4004, 0, 11), "%\0\0\0\0\1\1\31\20\0\0"),
                END);

        assertThat(cells(sheet))
                .containsExactly("Sheet1", "1: чай|NUMBER 2.5|DATE 1900-03-01", "2 sum: all|NUMBER 2.5");
    }

    @Test
    void readsExcel2() throws IOException {
        byte[] sheet = file(
                biff(0x9, 2, 0x10),
                with(biff(0x1E), "\7General"),
                with(biff(0x1E), "\6d.m.yy"),
                with(biff(0x4, 0, 0), "\0\0\0\3tea"),
                with(biff(0x3, 0, 1), "\0\0\0\0\0\0\0\0\0\4@"),
                with(biff(0x2, 0, 2), "\0\1\0=\0"),
                with(biff(0x6, 0, 3), "\0\0\0\0\0\0\0\0\0\10@\0\0"),
                END);

        assertThat(cells(sheet)).containsExactly("Sheet1", "1: tea|NUMBER 2.5|DATE 1900-03-01|NUMBER 3");
    }

    @Test
    void readsAnExportWithTheStartOfExcel5AndNoWorkbook() throws IOException {
        byte[] sheet = file(
                biff(0x809, 0, 0x10, 0, 0),
                with(biff(0x204, 0, 0, 0, 15), "Молоко топлёное"),
                biff(0xBD, 0, 1, 0, 7 * 4 + 2, 0, 0, 9 * 4 + 2, 0, 2),
                END);

        assertThat(cells(sheet)).containsExactly("Sheet1", "1: Молоко топлёное|NUMBER 7|NUMBER 9");
    }

    @Test
    void leavesOutTheNumbersOfAChart() throws IOException {
        byte[] sheet = file(
                EXCEL_4,
                biff(0x409, 0, 0x20, 0),
                biff(0x27E, 0, 1, 0, 8 * 4 + 2, 0),
                END,
                biff(0x27E, 0, 0, 0, 5 * 4 + 2, 0),
                END);

        assertThat(cells(sheet)).containsExactly("Sheet1", "1: NUMBER 5");
    }

    @Test
    void refusesACutSheetAShortRecordAndAPassword() {
        byte[] whole = file(EXCEL_4, biff(0x27E, 0, 0, 0, 5 * 4 + 2, 0), END);
        for (int length = EXCEL_4.length; length < whole.length; length++) {
            byte[] cut = Arrays.copyOf(whole, length);
            assertThatThrownBy(() -> cells(cut))
                    .isInstanceOfSatisfying(
                            UnreadableFileException.class,
                            e -> assertThat(e.reason()).isEqualTo("truncated"));
        }
        assertThatThrownBy(() -> cells(file(EXCEL_4, biff(0x203, 0), END))).isInstanceOf(UnreadableFileException.class);
        assertThatThrownBy(() -> cells(file(EXCEL_4, biff(0x2F, 1, 2), END))).hasMessageContaining("password");
    }
}
