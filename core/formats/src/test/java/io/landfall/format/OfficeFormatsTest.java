package io.landfall.format;

import static io.landfall.format.OfficeFiles.biff;
import static io.landfall.format.OfficeFiles.cells;
import static io.landfall.format.OfficeFiles.dbf;
import static io.landfall.format.OfficeFiles.formatOf;
import static io.landfall.format.OfficeFiles.ods;
import static io.landfall.format.OfficeFiles.refusal;
import static io.landfall.format.OfficeFiles.utf8;
import static io.landfall.format.OfficeFiles.xls;
import static io.landfall.format.OfficeFiles.xlsx;
import static io.landfall.format.OfficeFiles.xmlSpreadsheet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.format.source.MemoryOriginal;
import io.landfall.format.source.Original;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.generator.PackedBytes;
import java.io.EOFException;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What holds for each of the office formats. */
class OfficeFormatsTest {
    /** In each format a table whose column {@code a} has {@code x} and {@code y}. */
    static Map<FileFormat, byte[]> samples() throws IOException {
        return new EnumMap<>(Map.of(
                FileFormat.XLSX,
                        xlsx(
                                "<w><sheetData>" + rows("<row><c t=\"str\"><v>$0</v></c></row>") + "</sheetData></w>",
                                "<sst/>"),
                FileFormat.XLS,
                        xls(
                                List.of(),
                                IntStream.range(0, 3)
                                        .mapToObj(row -> biff(0x204, row, 0, 0, 1, "axy".charAt(row) << 8))
                                        .toList()),
                FileFormat.ODS,
                        ods(
                                "",
                                "<table>" + rows("<table-row><table-cell><p>$0</p></table-cell></table-row>")
                                        + "</table>"),
                FileFormat.XML_SPREADSHEET,
                        xmlSpreadsheet("<Worksheet><Table>" + rows("<Row><Cell><Data>$0</Data></Cell></Row>")
                                + "</Table></Worksheet>"),
                FileFormat.HTML, utf8("<table>" + rows("<tr><td>$0") + "</table>"),
                FileFormat.DBF, dbf(0, "a:C:1", utf8(" x"), utf8(" y")),
                FileFormat.XML, utf8("<rows><row a='x'/><row a='y'/></rows>")));
    }

    private static String rows(String template) {
        return "axy".replaceAll("[a-z]", template);
    }

    static Stream<Arguments> files() throws IOException {
        return samples().entrySet().stream().map(each -> Arguments.of(each.getKey(), each.getValue()));
    }

    private static void assertWhole(FileFormat format, Original file) throws IOException {
        assertThat(ReadRecords.of(FormatContract.texts(format, "a"), file, ContentLimits.DEFAULT)
                        .rows())
                .containsExactly(Map.of("a", "x"), Map.of("a", "y"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void isRecognisedAndReadAlsoInAnArchive(FileFormat format, byte[] file) throws IOException {
        for (byte[] packed : List.of(file, PackedBytes.gzip(file), PackedBytes.zip(Map.of("a.csv", file)))) {
            assertThat(formatOf(packed)).isEqualTo(format);
            assertWhole(format, new BytesOriginal(packed));
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void aCutFileNeverGivesFewerRows(FileFormat format, byte[] file) throws IOException {
        for (int length = 0; length < file.length; length += 1 + file.length / 200) {
            try {
                assertWhole(format, new BytesOriginal(file, 0, length));
            } catch (UnreadableFileException e) {
                assertThat(e.reason()).isIn("truncated", "corrupt", "no-table", "no-sheet");
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("files")
    void aFailureOfTheFileSystemIsNoRefusal(FileFormat format, byte[] file) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        assertWhole(format, failing(file, calls, 0));
        for (int call = 1; call <= calls.get(); call++) {
            Original original = failing(file, new AtomicInteger(), call);
            assertThatThrownBy(() -> assertWhole(format, original), "call %d", call)
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(UnreadableFileException.class);
        }
    }

    /** Counts two calls for each channel, opening and reading it, and fails at one. */
    private static Original failing(byte[] file, AtomicInteger calls, int failing) {
        return new Original() {
            @Override
            public long length() {
                return file.length;
            }

            @Override
            public SeekableByteChannel open() throws IOException {
                int call = calls.addAndGet(2);
                if (call == failing) {
                    throw new EOFException("the network is down");
                }
                return MemoryOriginal.failingAt(file, call - 1 == failing ? 0 : Long.MAX_VALUE)
                        .open();
            }
        };
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
        CSV ~ <DATE>,<TIME>¶20260301,1000
        CSV ~ <DATE>\t<TIME>¶20260301\t1000
        CSV ~ <BODY>;<STYLE>¶van;red
        CSV ~ <STYLE> <SIZE>¶red 5
        CSV ~ <a href="x">Tea</a>,5¶<a href="y">Milk</a>,6
        CSV ~ <p><b>Tea</b></p>;5
        CSV ~ id,text¶1,<table><tr><td>x</td></tr></table>
        CSV ~ Возраст<18;Код¶да;="007"
        XML ~ <divisions><trade a="1"/></divisions>
        XML ~ <styles>¶\t<style a="1"/></styles>
        XML ~ <?xml version="1.0"?><table><row><theme>x</theme></row></table>
        XML ~ <Данные><Строка а="1"/></Данные>
        HTML ~ <!-- report -->¶<!DOCTYPE HTML><title>x</title>
        HTML ~ <style>.text {color: red}</style>
        HTML ~ <p class=a>Sales, 2026</p>¶<TABLE border=1><TR><TD>x
        HTML ~ <HTML xmlns:s="urn:schemas-microsoft-com:office:spreadsheet"><x:ExcelWorkbook>
        """)
    void distinguishesMarkupFromDelimitedText(FileFormat format, String text) throws IOException {
        assertThat(formatOf(utf8(text.replace('¶', '\n')))).isEqualTo(format);
    }

    @Test
    void followsNoEntityAndNoDocumentType(@TempDir Path folder) throws IOException {
        Path types = Files.writeString(folder.resolve("a.dtd"), "<!ENTITY e 'outside'>");
        Path text = Files.writeString(folder.resolve("a.txt"), "outside");
        for (String type : List.of(
                "SYSTEM '" + types.toUri() + "'", "[<!ENTITY e SYSTEM '" + text.toUri() + "'>]", "[<!ENTITY e 'x'>]")) {
            String document = "<!DOCTYPE r " + type + "><r><a>&e;</a><b/></r>";
            assertThat(refusal(utf8(document))).isEqualTo("corrupt");
            assertThat(refusal(utf8("<?mso-application progid=\"Excel.Sheet\"?>" + document)))
                    .isEqualTo("corrupt");
            assertThat(refusal(PackedBytes.zip(Map.of("mimetype", new byte[0], "content.xml", utf8(document)))))
                    .isEqualTo("corrupt");
            assertThat(cells(utf8("<!DOCTYPE html " + type + "><table><tr><td>&e;</table>")))
                    .containsExactly("1: &e;");
        }
    }

    @Test
    void decodesAFileAgainAfterItHasChanged(@TempDir Path folder) throws IOException {

        for (String value : List.of("x", "y")) {
            Path path = Files.writeString(
                    folder.resolve("page"), "<table><tr><td>a<tr><td>" + value + "</table>" + " ".repeat(300_000));
            assertThat(ReadRecords.of(
                                    FormatContract.texts(FileFormat.HTML, "a"),
                                    new OfficeFiles.Local(path, Files.size(path)),
                                    ContentLimits.DEFAULT)
                            .rows())
                    .containsExactly(Map.of("a", value));
        }
    }
}
