package io.landfall.rows.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.format.Formats;
import io.landfall.format.container.Container;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.ContentLimits;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.batch.ColumnVector;
import io.landfall.rows.batch.RejectedRow;
import io.landfall.rows.batch.TypedBatch;
import io.landfall.rows.inspection.LandedBytes;
import io.landfall.rows.parsing.ParsedText;
import io.landfall.rows.parsing.RangeContext;
import io.landfall.rows.parsing.ReadRange;
import io.landfall.rows.parsing.SliceBatch;
import io.landfall.rows.preprocessing.Preprocessing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Stored values for complete contracts, from the bytes of a file to the typed batch. */
class DeclaredValuesTest {
    private static final Instant IN_2026 = Instant.parse("2026-12-31T23:59:59Z");

    @ParameterizedTest
    @CsvSource({
        "1/8/90 0:00,  1990-01-08T00:00",
        "12/31/46 23:59,  2046-12-31T23:59",
        "1/1/47 0:00,  1947-01-01T00:00",
        "1/1/00 0:00,  2000-01-01T00:00",
        "1/8/1890 0:00,  1890-01-08T00:00",
        "1/8/190 0:00,  type",
        "2/29/90 0:00,  type"
    })
    void aYearOfTwoDigitsIsAtMostTwentyYearsAfterTheArrival(String value, String stored) {
        assertThat(stored("timestamp, logicalTypeOptions: {format: 'M/d/yy H:mm'}", value))
                .containsExactly(stored);
    }

    @Test
    void aReplayYearsLaterGivesTheSameCentury() {
        String column = "date, logicalTypeOptions: {format: 'dd.MM.yy'}";
        assertThat(stored(column, Instant.parse("1999-06-01T00:00:00Z"), "01.01.19", "01.01.20"))
                .containsExactly("2019-01-01", "1920-01-01");
        assertThat(stored(column, IN_2026, "01.01.19", "01.01.20")).containsExactly("2019-01-01", "2020-01-01");
    }

    @Test
    void theContractSaysWhichHundredYearsTwoDigitsMean() {
        String born = "date, logicalTypeOptions: {format: yyMMdd}, "
                + "customProperties: [{property: landfall.firstYear, value: 1925}]";
        assertThat(stored(born, "250101", "241231", "991231", "19240101"))
                .containsExactly("1925-01-01", "2024-12-31", "1999-12-31", "1924-01-01");
    }

    @Test
    void aYearWithoutACenturyIsNoYearWhereItHasFourDigits() {
        assertThat(stored("date, logicalTypeOptions: {format: d.M.y}", "1.2.1990", "1.2.90"))
                .containsExactly("1990-02-01", "type");
    }

    @Test
    void readsEnglishNamesOfMonthsAndDays() {
        assertThat(stored(
                        "date, logicalTypeOptions: {format: d MMMM yyyy}",
                        "8 January 2024",
                        "8 JANUARY 2024",
                        "8 may 2024",
                        "8 Sept. 2024",
                        "8 Jan 2024",
                        "8 января 2024",
                        "31 June 2024"))
                .containsExactly("2024-01-08", "2024-01-08", "2024-05-08", "2024-09-08", "2024-01-08", "type", "type");
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {format: 'EEE, dd-MMM-yy hh:mm a'}",
                        "\"Mon, 08-Jan-90 03:15 pm\"",
                        "\"Tue, 08-Jan-90 03:15 pm\""))
                .containsExactly("1990-01-08T15:15", "type");
    }

    @Test
    void readsRussianNamesInEveryForm() {
        String russian = "customProperties: [{property: landfall.language, value: ru}]";
        assertThat(stored(
                        "date, logicalTypeOptions: {format: d MMMM yyyy}, " + russian,
                        "8 января 2024",
                        "8 янв. 2024",
                        "8 Январь 2024",
                        "8 МАЯ 2024",
                        "8 марта 2024",
                        "8 январ 2024"))
                .containsExactly("2024-01-08", "2024-01-08", "2024-01-08", "2024-05-08", "2024-03-08", "type");
        assertThat(stored("date, logicalTypeOptions: {format: dd.MMM.yyyy}, " + russian, "08.янв.2024", "08.сен.2024"))
                .containsExactly("2024-01-08", "2024-09-08");
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {format: \"EEEE, d MMMM yyyy 'г.' H:mm\"}, " + russian,
                        "\"понедельник, 8 января 2024 г. 9:05\""))
                .containsExactly("2024-01-08T09:05");
    }

    @Test
    void aColumnMayHaveSeveralFormats() {
        assertThat(stored(
                        "date, logicalTypeOptions: {format: 'dd.MM.yyyy | yyyy-MM-dd | MMM d, yyyy'}",
                        "08.01.2024",
                        "2024-01-09",
                        "\"Jan 10, 2024\"",
                        "2024/01/11"))
                .containsExactly("2024-01-08", "2024-01-09", "2024-01-10", "type");
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {format: \"yyyy-MM-dd HH:mm:ss | yyyy-MM-dd'T'HH:mm\"}",
                        "2024-01-08 09:05:01",
                        "2024-01-08T09:05"))
                .containsExactly("2024-01-08T09:05:01", "2024-01-08T09:05");
    }

    @Test
    void aYearOrAMonthAloneMeansItsFirstDay() {
        assertThat(stored("date, logicalTypeOptions: {format: yyyy}", "2024", "24"))
                .containsExactly("2024-01-01", "type");
        assertThat(stored("date, logicalTypeOptions: {format: MMM yyyy}", "Feb 2024", "02 2024"))
                .containsExactly("2024-02-01", "type");
        assertThat(stored(
                        "date, logicalTypeOptions: {format: yyyy-MM, minimum: 2024-02}",
                        "2024-02",
                        "2024-01",
                        "2024-13"))
                .containsExactly("2024-02-01", "minimum", "type");
    }

    @Test
    void readsTimesThatCountFrom1970() {
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {format: epoch-seconds}",
                        "1704704701",
                        "1704704701.25",
                        "-1",
                        "now"))
                .containsExactly("2024-01-08T09:05:01", "2024-01-08T09:05:01.250", "1969-12-31T23:59:59", "type");
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {format: epoch-millis}",
                        "1704704701250",
                        "253402300799999",
                        "253402300800000",
                        "99999999999999999",
                        "18446744073709551617"))
                .containsExactly("2024-01-08T09:05:01.250", "9999-12-31T23:59:59.999", "type", "type", "type");
    }

    @Test
    void theContractSaysWhichWordsMeanTrueAndFalse() {
        String column = "boolean, customProperties: [{property: landfall.true, value: [да, Y]}, "
                + "{property: landfall.false, value: [нет, N]}]";
        assertThat(stored(column, "да", "нет", "Y", "N", "true", "0", "yes"))
                .containsExactly("1", "0", "1", "0", "1", "0", "type");
    }

    @Test
    void numbersMayHaveDeclaredSymbolsAroundThem() {
        DatasetContract contract = contract(
                "integer",
                "{property: landfall.csv, value: {numberSymbols: ['$', '%', руб., '-'], thousandsSeparator: ' '}}");
        String values = "12\n$12\n-$ 12\n$-12\n12 %\n1 234 руб.\n12-\n12 руб.-\n$12 %\n--12\n$\n-12-\n12 руб\n";
        TypedBatch batch = new Validation().validate(ParsedText.batch(contract, List.of("v"), values));
        ColumnVector.Longs stored = (ColumnVector.Longs) batch.column(0);
        assertThat(batch.rejected())
                .extracting(RejectedRow::value)
                .containsExactly("$12 %", "--12", "$", "-12-", "12 руб");
        assertThat(IntStream.range(0, batch.selected()).mapToLong(n -> stored.value(batch.selectedRow(n))))
                .containsExactly(12L, 12L, -12L, -12L, 12L, 1_234L, -12L, -12L);
    }

    @Test
    void noDayMayLieAfterTheArrivalIfTheContractSaysSo() {
        String limit = "customProperties: [{property: landfall.maximumFrom, value: arrival}]";
        Instant arrival = Instant.parse("2026-03-05T12:00:00Z");
        assertThat(stored("date, " + limit, arrival, "2026-03-05", "2026-03-06", "2026-03-07"))
                .containsExactly("2026-03-05", "2026-03-06", "maximum");
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {defaultTimezone: UTC}, " + limit,
                        arrival,
                        "2026-03-05T12:00:00",
                        "2026-03-05T12:00:01"))
                .containsExactly("2026-03-05T12:00", "maximum");
    }

    @Test
    void boundsOfDaysAndTimesHold() {
        assertThat(stored(
                        "date, logicalTypeOptions: {minimum: '1990-01-01', maximum: '2024-12-31'}",
                        "1990-01-01",
                        "1989-12-31",
                        "2024-12-31",
                        "2025-01-01"))
                .containsExactly("1990-01-01", "minimum", "2024-12-31", "maximum");
        assertThat(stored("date, logicalTypeOptions: {format: d.M.yy, minimum: 1.1.1990}", "31.12.89", "1.1.90"))
                .containsExactly("minimum", "1990-01-01");
        assertThat(stored(
                        "timestamp, logicalTypeOptions: {minimum: '2024-01-31T12:00', maximum: '2024-12-31'}",
                        "2024-01-31T11:59:59",
                        "2024-01-31T12:00:00",
                        "2024-12-31T23:59:59",
                        "2025-01-01T00:00:00"))
                .containsExactly("minimum", "2024-01-31T12:00", "2024-12-31T23:59:59", "maximum");
    }

    @Test
    void theReasonNamesTheBoundAsItsZoneShowsIt() {
        DatasetContract contract = contract("timestamp, logicalTypeOptions: "
                + "{format: 'dd.MM.yyyy HH:mm', defaultTimezone: Europe/Moscow, minimum: '01.01.2024 00:00'}");
        TypedBatch batch = new Validation()
                .validate(ParsedText.batch(contract, List.of("v"), "01.01.2024 00:00\n31.12.2023 23:59\n"));
        assertThat(batch.selected()).isOne();
        assertThat(batch.rejected())
                .singleElement()
                .extracting(RejectedRow::reason)
                .isEqualTo("'v': 31.12.2023 23:59 is less than the minimum 2024-01-01T00:00");
    }

    @Test
    void aNumberWithoutAFractionIsAnInteger() {
        assertThat(stored(
                        "integer",
                        "12",
                        "12.0",
                        "12.",
                        "1e3",
                        "1200e-2",
                        "1.2E+1",
                        "12.5",
                        "125e-1",
                        "9223372036854775807.0",
                        "9223372036854775808.0",
                        "-9223372036854775808e0",
                        "1e999999999",
                        "0e999999999",
                        "1e-999999999"))
                .containsExactly(
                        "12",
                        "12",
                        "12",
                        "1000",
                        "12",
                        "12",
                        "type",
                        "type",
                        "9223372036854775807",
                        "type",
                        "-9223372036854775808",
                        "type",
                        "0",
                        "type");
    }

    @ParameterizedTest
    @ValueSource(strings = {"json-lines", "json-array"})
    void jsonHasTheSameIntegers(String format) throws IOException {
        DatasetContract contract = contract("integer", "{property: landfall.format, value: " + format + "}");
        String rows = "{\"v\":12.0},\n{\"v\":1e3},\n{\"v\":12.5},\n{\"v\":\"1200e-2\"}";
        byte[] file = (format.equals("json-array") ? "[" + rows + "]" : rows.replace("},", "}"))
                .getBytes(StandardCharsets.UTF_8);
        LandedFile landed = LandedBytes.landed(contract, file, 1 << 20, 1 << 16);
        RangeContext context = ParsedText.range(landed, 0, contract);
        try (Container container = Container.open(new BytesOriginal(file), ContentLimits.DEFAULT)) {
            SliceBatch read = ReadRange.ofRecords(context, Formats.open(contract, container, 0))
                    .get(0);
            TypedBatch batch = new Validation().validate(read);
            ColumnVector.Longs values = (ColumnVector.Longs) batch.column(0);
            assertThat(batch.rejected()).extracting(RejectedRow::value).containsExactly("12.5");
            assertThat(List.of(values.value(0), values.value(1), values.value(3)))
                    .containsExactly(12L, 1_000L, 12L);
        }
    }

    @Test
    void validIntegersGoByTheirValue() {
        String allowed = "integer, quality: [{metric: invalidValues, mustBe: 0, arguments: {validValues: [12, 1000]}}]";
        assertThat(stored(allowed, "12.0", "1e3", "+12", "13", "1"))
                .containsExactly("12", "1000", "12", "enum", "enum");
    }

    @Test
    void scalingAddsNoNoise() {
        DatasetContract contract =
                contract("number", "{property: landfall.preprocess, value: [{step: scale, column: v, factor: 0.001}]}");
        TypedBatch batch = new Validation()
                .validate(ParsedText.batch(contract, List.of("v", ""), "3800,\n0.7,\n,\n1234567.890123456,\n"));
        ColumnVector.Doubles values =
                (ColumnVector.Doubles) new Preprocessing().apply(batch).column(0);
        assertThat(List.of(values.value(0), values.value(1), values.value(3)))
                .containsExactly(3.8, 0.0007, 1234.567890123456);
        assertThat(values.isMissing(2)).isTrue();
    }

    /** The stored value, or the broken rule, for each value of a file that arrived in 2026. */
    private static List<String> stored(String column, String... values) {
        return stored(column, IN_2026, values);
    }

    private static List<String> stored(String column, Instant arrivedAt, String... values) {
        DatasetContract contract = contract(column);
        TypedBatch batch = new Validation()
                .validate(ParsedText.arrived(arrivedAt, contract, List.of("v"), String.join("\n", values) + "\n"));
        List<String> stored = new ArrayList<>();
        ColumnVector.Longs longs = (ColumnVector.Longs) batch.column(0);
        for (int row = 0; row < values.length; row++) {
            long number = row + 1L;
            stored.add(batch.rejected().stream()
                    .filter(bad -> bad.row() == number)
                    .map(RejectedRow::rule)
                    .findFirst()
                    .orElse(shown(column, longs.value(row))));
        }
        return stored;
    }

    private static String shown(String column, long value) {
        if (column.startsWith("date")) {
            return LocalDate.EPOCH.plusDays(value).toString();
        }
        return column.startsWith("timestamp")
                ? LocalDateTime.ofInstant(Instant.EPOCH.plus(value, ChronoUnit.MICROS), ZoneOffset.UTC)
                        .toString()
                : Long.toString(value);
    }

    private static DatasetContract contract(String column, String... properties) {
        String yaml = """
                apiVersion: v3.1.0
                kind: DataContract
                id: demo
                version: '1'
                status: active
                schema: [{name: rows, properties: [{name: v, logicalType: %s}]}]
                customProperties: [%s]
                """.formatted(column, String.join(", ", properties));
        return ContractReader.read("demo.odcs.yaml", yaml.getBytes(StandardCharsets.UTF_8));
    }
}
