package io.landfall.format.xls;

import static io.landfall.format.OfficeFiles.biff;
import static io.landfall.format.OfficeFiles.cells;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.format.OfficeFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Excel95Test {
    /** A record whose words are followed by a text. */
    private static byte[] with(byte[] record, String text, String charset) {
        byte[] letters = text.getBytes(Charset.forName(charset));
        return ByteBuffer.allocate(record.length + letters.length)
                .put(record)
                .put(letters)
                .put(2, (byte) (record[2] + letters.length))
                .array();
    }

    private static byte[] workbook(List<byte[]> globals, byte[]... cells) throws IOException {
        ByteArrayOutputStream records = new ByteArrayOutputStream();
        Stream.of(
                        List.of(biff(0x809, 0x500, 5), with(biff(0x85, 0, 0, 1), "\3old", "ASCII")),
                        globals,
                        List.of(biff(0xA), biff(0x809, 0x500, 0x10)),
                        List.of(cells),
                        List.of(biff(0xA)))
                .flatMap(List::stream)
                .forEach(records::writeBytes);
        return OfficeFiles.compound("Book", new ByteArrayInputStream(records.toByteArray()));
    }

    private static byte[] label(int page, int font, String charset, String text) throws IOException {
        return workbook(
                List.of(biff(0x42, page), biff(0x31, 0, 0, 0, 400, 0, 0, font)),
                with(biff(0x204, 0, 0, 0, text.length()), text, charset));
    }

    @ParameterizedTest
    @CsvSource({
        "1250, 0, windows-1250, Plzeň",
        "866, 0, IBM866, чай",
        "32768, 0, x-MacRoman, Köln",
        "0, 204, windows-1251, кг",
        "0, 0, windows-1251, Молоко топлёное",
        "1252, 0, windows-1251, Молоко топлёное",
        "1252, 0, windows-1250, Ilość Opłata za prąd księgowania",
        "1252, 204, windows-1252, Gemüse",
        "1252, 238, windows-1252, Beløb"
    })
    void takesTheCharsetFromCodePageFontOrText(int page, int font, String charset, String text) throws IOException {
        assertThat(cells(label(page, font, charset, text))).containsExactly("old hidden", "1: " + text);
    }

    @Test
    void keepsARaisedDigitOutOfItsNumber() throws IOException {
        List<byte[]> fonts = List.of(biff(0x31, 0, 0, 0, 400, 0, 0, 0), biff(0x31, 0, 0, 0, 400, 1, 0, 0));

        assertThat(cells(workbook(fonts, with(biff(0xD6, 0, 0, 0, 3), "571\1\2\1", "ASCII"))))
                .containsExactly("old hidden", "1: 57¹");
    }

    @Test
    void refusesAnUnknownCharsetAndAPassword() {
        assertThatThrownBy(() -> cells(label(0, 0, "windows-1251", "т"))).hasMessageContaining("no code page");
        assertThatThrownBy(() -> cells(workbook(List.of(biff(0x2F, 1, 2))))).hasMessageContaining("password");
    }

    @Test
    void readsDatesMergesHiddenRowsAndSums() throws IOException {
        List<byte[]> from1904 = List.of(
                biff(0x22, 1), with(biff(0x41E, 164), "\6d.m.yy", "ASCII"), biff(0xE0, 0, 0), biff(0xE0, 0, 164));
        byte[] sum = with(biff(6, 1, 1, 0, 0, 0, 0, 0x4000, 0, 0, 0, 11), "%\0\300\0\300\1\1\31\20\0\0", "ISO-8859-1");
        assertThat(cells(workbook(
                        from1904,
                        biff(0x208, 0, 0, 2, 255, 0, 0, 0x20, 0),
                        biff(0x27E, 0, 0, 1, 31 * 4 + 2, 0),
                        biff(0x27E, 0, 1, 0, 2 * 4 + 2, 0),
                        sum,
                        biff(0xE5, 1, 0, 1, 0, 0))))
                .containsExactly("old hidden", "1 hidden: DATE 1904-02-01|NUMBER 2", "2 sum: DATE 1904-02-01|NUMBER 2");
    }
}
