package io.landfall.rows.inspection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.layout.Reading;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ForeignFilesTest {
    private static final String COLUMNS = "{name: item, logicalType: string, required: true}";
    private static final String BINARY = "a binary file of a kind that Landfall does not know";

    static Stream<Arguments> signatures() {
        return Stream.of(
                Arguments.of("%PDF-1.7\n", "a PDF"),
                Arguments.of("\u0089PNG\r\n\32\n\0\0\0\rIHDR", "a picture (PNG)"),
                Arguments.of("ÿØÿà\0\20JFIF", "a picture (JPEG)"),
                Arguments.of("GIF89a\1\0", "a picture (GIF)"),
                Arguments.of("BM:\1\0\0\0\0\0\0006\0\0\0(\0\0\0", "a picture (BMP)"),
                Arguments.of("II*\0\10\0", "a picture (TIFF)"),
                Arguments.of("RIFF$\1\0\0WEBP", "a picture (WebP)"),
                Arguments.of("\0\0\0\30ftypheic", "a picture (HEIC)"),
                Arguments.of("\t\4\6\0\0\0\0\1\0\0", "an old version of Excel"),
                Arguments.of("TDSm\16\0\0\0i\22\0\0", "a TDMS recording"),
                Arguments.of("MDF     4.10    rig     \0\0\0\0", "MDF4"),
                Arguments.of("UnFinMF 4.11    rig     \0\0\0\0", "MDF4"),
                Arguments.of("ULog\1\0225\1", "ulog2csv"),
                Arguments.of("\u0089HDF\r\n\32\n\0", "an HDF5 file"),
                Arguments.of("%-124s\0\1IM".formatted("MATLAB 5.0 MAT-file"), "a MAT file"),
                Arguments.of("RIFF$\1\0\0WAVEfmt ", "a WAV recording"),
                Arguments.of("\16 d\10{\1\0\0.FIT", "a FIT file"));
    }

    private static byte[] noise(String start, int length) {
        byte[] content = new byte[start.length() + length];
        new Random(length).nextBytes(content);
        System.arraycopy(start.getBytes(StandardCharsets.ISO_8859_1), 0, content, 0, start.length());
        return content;
    }

    private static void assertNamed(byte[] content, String words, String... contracts) {
        assertThatThrownBy(() -> Reading.draft(Reading.file("a.csv", content))).hasMessageContaining(words);
        for (String property : contracts) {
            DatasetContract contract = Reading.contract(COLUMNS, property);
            assertThatThrownBy(() -> Reading.of(contract, content, Map.of()))
                    .as(property)
                    .hasMessageContaining(words);
        }
    }

    @ParameterizedTest
    @MethodSource("signatures")
    void namesAKnownKindWhateverIsDeclared(String start, String words) throws IOException {
        byte[] content = noise(start, 3_000);

        assertNamed(content, words, "reading: ask", "reading: strict", "format: csv", "format: xlsx", "format: avro");
        assertNamed(Reading.zip(Map.of("a.dat", content)), words, "reading: ask", "reading: strict");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[", "<", "ÿþ", "item\n"})
    void readsNoUnknownBinaryContentAsText(String start) {
        for (int length : List.of(300, 3_000, 100_000)) {
            assertNamed(noise(start, length), BINARY, "reading: ask");
        }
    }

    @Test
    void readsNoRecordsOfNumbersAsText() {
        ByteBuffer records = ByteBuffer.allocate(6_000).order(ByteOrder.LITTLE_ENDIAN);
        for (int sample = 0; records.hasRemaining(); sample++) {
            records.putInt(sample).putDouble(sample * 0.25);
        }

        assertNamed(records.array(), BINARY, "reading: ask", "reading: strict", "format: json-lines");
    }

    @Test
    void refusesAnArchiveInAnArchiveAsSuch() throws IOException {
        byte[] sevenZip = {'7', 'z', (byte) 0xBC, (byte) 0xAF, 0x27, 0x1C, 0, 4, 0, 1, 2, 0, 0, 3, 0, 0};
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(sevenZip);
        }
        DatasetContract contract = Reading.draft(Reading.file("a.csv", Reading.utf8("item,count\nash,4\n")))
                .contract();

        assertThatThrownBy(() -> Reading.of(contract, packed.toByteArray(), Map.of()))
                .isInstanceOfSatisfying(
                        UnreadableFileException.class,
                        refusal -> assertThat(refusal.reason()).isEqualTo("nested"));
    }

    @Test
    void findsBinaryContentBelowALongHeaderOfText() {
        assertNamed(noise("gain,1.5\n".repeat(300), 50_000), BINARY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"BM", "RIFF", "RIFFLES WAVE", "GIF89a", "TDSm", "MDF     18", "MATLAB 5.0 MAT-file"})
    void readsATextThatBeginsLikeASignature(String header) throws IOException {
        byte[] text = Reading.utf8(header + ",count\nash,4\nelm,7\n");

        assertThat(drafted(text).rows()).containsExactly("ash|4", "elm|7");
    }

    @ParameterizedTest
    @CsvSource({
        "UTF-16LE, ''",
        "UTF-16BE, ''",
        "UTF-16, ''",
        "x-UTF-16LE-BOM, ''",
        "windows-1251, '\32'",
        "IBM866, '\32'"
    })
    void readsRussianInEachCharset(String charset, String end) throws IOException {
        String text = "ТОВАР;ОСТАТОК\nМолоко топлёное;4\nБЕЛЫЙ ХЛЕБ;7\nСметана домашняя;9\n" + end;

        assertThat(drafted(text.getBytes(Charset.forName(charset))).rows())
                .containsExactly("Молоко топлёное|4", "БЕЛЫЙ ХЛЕБ|7", "Сметана домашняя|9");
    }

    @Test
    void readsATextWithAFewControlCharacters() throws IOException {
        String text = "BM,count\nash\0,4\n\17elm\22,7\noak\7\1,9\n" + "birch,5\n".repeat(30);

        assertThat(drafted(Reading.utf8(text)).rows()).hasSize(33);
    }

    @Test
    void readsATextWithControlCharactersAroundEachLine() throws IOException {
        String text = "item,count,end\n" + "\2ash,4,\3\n\2elm,7,\3\n".repeat(10);

        assertThat(drafted(Reading.utf8(text)).rows()).hasSize(20);
    }

    private static Reading drafted(byte[] text) throws IOException {
        return Reading.of(Reading.draft(Reading.file("a.csv", text)).contract(), text, Map.of());
    }
}
