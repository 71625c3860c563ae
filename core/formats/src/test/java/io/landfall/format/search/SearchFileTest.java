package io.landfall.format.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaBuilder;
import org.apache.avro.file.CodecFactory;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecordBuilder;
import org.apache.poi.ss.usermodel.RichTextString;
import org.apache.poi.ss.usermodel.Workbook;
import org.apache.poi.ss.usermodel.WorkbookFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchFileTest {
    private static final String NAME = "Пётр Жуков";
    private static final String ACROSS_BLOCKS = "1\n".repeat((1 << 17) - 2) + NAME;
    private static final DatasetContract CONTRACT =
            ContractReader.read("any.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: any
            version: 1.0.0
            status: active
            schema: [{name: rows, properties: [{name: id, logicalType: string}]}]
            """.getBytes(StandardCharsets.UTF_8));

    private static boolean has(byte[] file, String value) throws IOException {
        return new SearchFile(new SoughtValue(value, List.of()), CONTRACT).has(new BytesOriginal(file));
    }

    private static void assertHasOnlyTheName(byte[] file) throws IOException {
        ByteArrayOutputStream zip = new ByteArrayOutputStream();
        try (ZipOutputStream out = new ZipOutputStream(zip)) {
            out.putNextEntry(new ZipEntry("inner"));
            out.write(file);
        }
        ByteArrayOutputStream gzip = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(gzip)) {
            out.write(file);
        }
        for (byte[] each : List.of(file, zip.toByteArray(), gzip.toByteArray())) {
            assertThat(has(each, "ПЕТР  жуков")).isTrue();
            assertThat(has(each, "Пётр Жуковский")).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "windows-1251", "IBM866", "KOI8-R"})
    void findsTextInAnyCharsetAcrossTheEndOfABlock(String charset) throws IOException {
        assertHasOnlyTheName(("1\n" + NAME).getBytes(Charset.forName(charset)));
        assertThat(has(ACROSS_BLOCKS.getBytes(Charset.forName(charset)), "ПЕТР  жуков"))
                .isTrue();
    }

    @Test
    void findsPackedTextAcrossTheEndOfABlock() throws IOException {
        assertHasOnlyTheName(ACROSS_BLOCKS.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"a\":\"\\u041fётр\\nЖуков\"}", "<a>&#1055;ётр&#160;Жуков</a>", "\"Пётр \"\"Жуков\"\"\""})
    void findsEscapedText(String text) throws IOException {
        assertHasOnlyTheName(text.getBytes(StandardCharsets.UTF_8));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void findsFormattedTextAndNumbersOnAHiddenSheet(boolean isXlsx) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        try (Workbook book = WorkbookFactory.create(isXlsx)) {
            book.createSheet().createRow(0).createCell(0).setCellValue(79_990_001_122d);
            RichTextString text = book.getCreationHelper().createRichTextString(NAME);
            text.applyFont(0, 2, book.createFont());
            book.createSheet().createRow(5).createCell(7).setCellValue(text);
            book.setSheetHidden(1, true);
            book.write(file);
        }
        assertHasOnlyTheName(file.toByteArray());
        assertThat(has(file.toByteArray(), "79990001122")).isTrue();
        assertThat(has(file.toByteArray(), "openxml")).isFalse();
    }

    @Test
    void findsNestedValuesInCompressedRecords(@TempDir Path folder) throws Exception {
        Path parquet = folder.resolve("a.parquet");
        try (Connection duck = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duck.createStatement()) {
            statement.execute("COPY (SELECT DATE '2026-01-02' AS \"a.b\", [{'name': repeat('x', 900) || '" + NAME
                    + "'}] AS people) TO '" + parquet + "' (COMPRESSION gzip)");
        }
        assertHasOnlyTheName(Files.readAllBytes(parquet));

        Schema schema = SchemaBuilder.record("row")
                .fields()
                .name("people")
                .type()
                .array()
                .items()
                .stringType()
                .noDefault()
                .endRecord();
        ByteArrayOutputStream avro = new ByteArrayOutputStream();
        try (DataFileWriter<Object> out = new DataFileWriter<>(new GenericDatumWriter<>(schema))) {
            out.setCodec(CodecFactory.deflateCodec(9)).create(schema, avro);
            out.append(new GenericRecordBuilder(schema)
                    .set("people", List.of("x".repeat(900), NAME))
                    .build());
        }
        assertHasOnlyTheName(avro.toByteArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"%PDF-1.7", "PK\3\4 cut off", "GIF89a\1\0\1\0"})
    void reportsWhatItCannotDecode(String content) {
        assertThatThrownBy(() -> has(content.getBytes(StandardCharsets.UTF_8), NAME))
                .isInstanceOf(UnreadableFileException.class);
    }
}
