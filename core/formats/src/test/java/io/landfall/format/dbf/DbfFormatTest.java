package io.landfall.format.dbf;

import static io.landfall.format.OfficeFiles.dbf;
import static io.landfall.format.OfficeFiles.refusal;
import static io.landfall.format.OfficeFiles.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.FileFormat;
import io.landfall.format.FormatContract;
import io.landfall.format.ReadRecords;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DbfFormatTest {
    private static ReadRecords read(byte[] file) throws IOException {
        return ReadRecords.of(FormatContract.texts(FileFormat.DBF, "a"), file);
    }

    @ParameterizedTest
    @CsvSource({
        "C, '007  ', 007",
        "N, '  -.50', -0.50",
        "N, ***, ***",
        "N, '  ',",
        "F, 1.5E+02, 150",
        "D, 20260301, 2026-03-01",
        "D, 20260230, 20260230",
        "D, 00000000,",
        "L, y, true",
        "L, ?,"
    })
    void readsWrittenFields(String type, String stored, String value) throws IOException {
        assertThat(read(dbf(0, "a:" + type + ":" + stored.length(), utf8(" " + stored)))
                        .rows()
                        .get(0)
                        .get("a"))
                .isEqualTo(value);
    }

    @Test
    void readsBinaryFieldsAndNulls() throws IOException {
        ByteBuffer record =
                ByteBuffer.allocate(34).order(ByteOrder.LITTLE_ENDIAN).put((byte) ' ');
        record.putInt(-7)
                .putInt(0)
                .putDouble(0.1)
                .putLong(12_345)
                .putInt(2_451_545)
                .putInt(3_599_999)
                .put((byte) 2);
        assertThat(read(dbf(0, "a:I:4:null b:I:4:null c:B:8 d:Y:8 e:T:8 _NullFlags:0:1", record.array()))
                        .raw())
                .containsExactly("{\"a\":-7,\"b\":null,\"c\":0.1,\"d\":1.2345,\"e\":\"2000-01-01T01:00:00.000000\"}");
    }

    @Test
    void skipsDeletedRecordsAndReportsAMemoAsMissing() throws IOException {
        ReadRecords read = read(dbf(0, "a:M:1", utf8(" 1"), utf8("*2"), utf8(" 3")));
        assertThat(read.lines()).containsExactly(1L, 3L);
        assertThat(read.missing()).containsExactly("a");
    }

    @ParameterizedTest
    @CsvSource({"0x65, IBM866", "0xC9, windows-1251", "0, IBM866", "0, UTF-8"})
    void findsTheCharset(int language, Charset charset) throws IOException {
        String text = "Отчет о продажах товаров за первое полугодие";
        byte[] record = (" " + text).getBytes(charset);
        assertThat(read(dbf(language, "a:C:" + (record.length - 1), record)).rows())
                .containsExactly(Map.of("a", text));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "too few records counted, 4, 1, corrupt",
        "too many, 7, 255, truncated",
        "too short a header, 8, 64, corrupt",
        "encrypted, 15, 1, corrupt",
        "too wide a field, 48, 9, corrupt",
        "a byte that the charset lacks, 66, 152, charset"
    })
    void refusesDamage(String damage, int at, int value, String reason) throws IOException {
        byte[] file = dbf(0xC9, "a:C:1", utf8(" x"), utf8("*y"), utf8(" z"));
        file[at] = (byte) value;
        assertThat(refusal(file)).as(damage).isEqualTo(reason);
    }
}
