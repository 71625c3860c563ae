package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.ColumnType;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DateLanguage;
import io.landfall.contract.dataset.FileFormat;
import io.landfall.contract.dataset.OverviewColumns;
import io.landfall.contract.dataset.PublishRules;
import io.landfall.contract.message.Message;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.BytesOriginal;
import io.landfall.format.source.UnreadableFileException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drafts of files whose right contract is known, since the test wrote them by it. */
class ContractDraftTest {
    private static final Instant ARRIVAL = Instant.parse("2026-01-02T03:04:05Z");
    private static final int CHANNELS = 200;

    private final List<String> asked = new ArrayList<>();

    private ContractDraft draft(String name, byte[] content, int answer) throws IOException {
        SourceFile file = new SourceFile(name, new BytesOriginal(content), ARRIVAL, Map.of(), "");
        return ContractDraft.of(List.of(file), "", CsvDialect.FIND_CHARSET, question -> {
            asked.add(question.text().english());
            return answer < 0
                    ? question.recommended()
                    : Optional.of(question.choices().get(answer));
        });
    }

    private ContractDraft draft(String name, String text) throws IOException {
        return draft(name, text.getBytes(StandardCharsets.UTF_8), -1);
    }

    private static ColumnType type(ContractDraft draft, String column) {
        return draft.contract().columns().stream()
                .filter(each -> each.name().equals(column))
                .findFirst()
                .orElseThrow()
                .type();
    }

    @Test
    void namesTheNewColumnsOfARussianCrossTableInRussian() throws IOException {
        byte[] table =
                "Товар;январь 2026;февраль 2026;март 2026\nЧай;5;17;9\nРис;31;2;8\n".getBytes(StandardCharsets.UTF_8);

        assertThat(draft("plan.csv", table, 1).contract().columns())
                .extracting("title")
                .containsExactly("Товар", "Период", "Значение");
    }

    @Test
    void draftsARecordingOfTwoHundredCyrillicChannels() throws IOException {
        String channels = IntStream.rangeClosed(1, CHANNELS)
                .mapToObj(channel -> "Канал " + channel + " (бар)")
                .collect(Collectors.joining(";"));
        StringBuilder text = new StringBuilder("Стенд 5\r\nОператор: Иванов; смена 2\r\nЧастота записи 10 Гц\r\n");
        text.append("Время;").append(channels).append(";;\r\n");
        for (int row = 0; row < 300; row++) {
            text.append("09:30:%02d,%d00".formatted(row / 10, row % 10));
            for (int channel = 1; channel <= CHANNELS; channel++) {
                text.append(';').append(row == 150 && channel == 7 ? "обрыв" : channel + "," + row % 97);
            }
            text.append(";;\r\n");
        }

        ContractDraft draft = draft("Запись 17.csv", text.toString().getBytes(Charset.forName("windows-1251")), -1);

        assertThat(asked).isEmpty();
        assertThat(draft.contract().dataset()).isEqualTo("zapis");
        assertThat(draft.contract().csv()).isEqualTo(CsvDialect.of("windows-1251", ';', '"', 3, ',', List.of()));
        assertThat(draft.contract().columns()).hasSize(1 + CHANNELS).element(7).satisfies(column -> {
            assertThat(column.name()).isEqualTo("kanal_7");
            assertThat(column.source()).isEqualTo("Канал 7 (бар)");
            assertThat(column.type()).isEqualTo(new ColumnType.Float64());
            assertThat(column.unit()).contains("бар");
        });
        assertThat(draft.contract().columns().get(0).type()).isEqualTo(new ColumnType.Time("HH:mm:ss,SSS"));
        assertThat(draft.yaml()).contains("Field 202 has neither", "Field 203 has");
        assertThat(draft.trial().rows()).isEqualTo(300);
        assertThat(draft.trial().rejected()).isZero();
        assertThat(Message.inEnglish(draft.trial().notes()))
                .anyMatch(note -> note.contains("'Канал 7 (бар)'") && note.endsWith("'обрыв'"));
    }

    @Test
    void findsTheRowsOfADocumentAndTheirNestedFields() throws IOException {
        String features = IntStream.range(0, 30)
                .mapToObj(row -> """
                        {"type": "Feature", "id": "q%d", "properties": {"mag": %d.5, "at": %d, "alert": null},
                         "geometry": {"type": "Point", "coordinates": [1, 2]}}""".formatted(row, row % 9, 1_517_966_773_840L + row))
                .collect(Collectors.joining(",\n"));
        ContractDraft draft = draft("quakes.json", """
                {"type": "FeatureCollection", "metadata": {"sources": [{"a": 1}], "count": 30},
                 "features": [%s], "bbox": [1, 2, 3, 4]}
                """.formatted(features));

        assertThat(draft.trial().rows()).isEqualTo(30);
        assertThat(draft.trial().rejected()).isZero();
        assertThat(draft.yaml()).contains("value: \"features[*]\"");
        assertThat(draft.contract().columns())
                .extracting(Column::name, Column::source, Column::type)
                .containsExactly(
                        tuple("type", "type", new ColumnType.Text()),
                        tuple("id", "id", new ColumnType.Text()),
                        tuple("mag", "properties.mag", new ColumnType.Float64()),
                        tuple("at", "properties.at", new ColumnType.Timestamp("epoch-millis", "UTC")),
                        tuple("alert", "properties.alert", new ColumnType.Text()),
                        tuple("geometry_type", "geometry.type", new ColumnType.Text()),
                        tuple("coordinates", "geometry.coordinates", new ColumnType.Text()));
    }

    @Test
    void readsDatesThatBeginWithTheMonthsName() throws IOException {
        ContractDraft draft = draft("prices.csv", "day,price\nJan 1 2000,1\nFeb 12 2000,2\n");
        assertThat(type(draft, "day")).isEqualTo(new ColumnType.Date("MMM d yyyy"));
        assertThat(draft.trial().rejected()).isZero();
    }

    @Test
    void findsTheTableBelowATitleWithCodesGroupsAndMissingValues() throws IOException {
        StringBuilder text = new StringBuilder("Sales;;;;\n\nDay;Article;Price;Pieces;Paid\n");
        for (int row = 0; row < 50; row++) {
            text.append("%02d.01.2024;%06d;%d %03d,50;%s;%b%n"
                    .formatted(row % 28 + 1, row, row + 1, row, row == 9 ? "NA" : row, row % 2 == 0));
        }

        ContractDraft draft = draft("sales-2024-01.txt", text.toString());

        assertThat(draft.trial().rejected()).isZero();
        assertThat(draft.contract().dataset()).isEqualTo("sales");
        assertThat(draft.contract().arrival().include()).endsWith("**.txt");
        assertThat(draft.contract().csv().thousandsSeparator()).isEqualTo(' ');
        assertThat(draft.contract().reading().nullWords()).isEqualTo(Map.of("pieces", List.of("NA")));
        assertThat(draft.contract().columns())
                .extracting(Column::name, Column::type, Column::required)
                .containsExactly(
                        tuple("day", new ColumnType.Date("dd.MM.yyyy"), true),
                        tuple("article", new ColumnType.Text(), false),
                        tuple("price", new ColumnType.Decimal(18, 2), false),
                        tuple("pieces", new ColumnType.Int64(), false),
                        tuple("paid", new ColumnType.Bool(), false));
    }

    @Test
    void asksWhetherADateBeginsWithTheDayOnlyIfAllValuesLeaveThatOpen() throws IOException {
        String open = "n,day,until\n1,01/03/2024,02/04/2024\n2,05/06/2024,07/08/2024\n";

        assertThat(type(draft("a.csv", open.getBytes(StandardCharsets.UTF_8), 0), "until"))
                .isEqualTo(new ColumnType.Date("dd/MM/yyyy"));
        assertThat(type(draft("a.csv", open.getBytes(StandardCharsets.UTF_8), 1), "until"))
                .isEqualTo(new ColumnType.Date("MM/dd/yyyy"));
        assertThat(asked).hasSize(2).allMatch(question -> question.contains("01/03/2024"));

        assertThat(type(draft("b.csv", open + "3,31/12/2024,1/2/2024\n"), "day"))
                .isEqualTo(new ColumnType.Date("dd/MM/yyyy"));
    }

    @Test
    void asksWhatACommaMeansOnlyIfAllNumbersLeaveThatOpen() throws IOException {
        draft("a.csv", "a;b\n1,234;x\n5,678;y\n");
        assertThat(asked).containsExactly("What does 1,234 in 'a' mean?");

        asked.clear();
        assertThat(draft("b.csv", "a;b\n1,234;x\n5,6;y\n").contract().csv().decimalSeparator())
                .isEqualTo(',');
        assertThat(draft("c.csv", "a,b\n\"1,234.5\",1\n\"1,234,567.5\",2\n")
                        .contract()
                        .csv()
                        .thousandsSeparator())
                .isEqualTo(',');
        assertThat(asked).isEmpty();
    }

    @Test
    void readsNumbersThatAreGroupedByNoBreakSpaces() throws IOException {
        String text = "name;price\nа;1\u00A0234,50\nб;12\u00A0345,60\nв;7,5\n";

        ContractDraft draft = draft("prices.csv", text);

        assertThat(type(draft, "price")).isEqualTo(new ColumnType.Decimal(18, 2));
        assertThat(draft.trial().rejected()).isZero();
    }

    @Test
    void readsFilesWithoutHeaderWithUnitsAndWithRussianMonths() throws IOException {
        ContractDraft bare = draft("bare.csv", "x1,3,2024-01-02T03:04:05\nx2,4,2024-01-02T03:04:06\n");
        assertThat(bare.contract().csv().header().present()).isFalse();
        assertThat(bare.trial().rows()).isEqualTo(2);

        ContractDraft units = draft("units.csv", "time,p\n-,bar\n8 янв. 2024,1.5\n9 мая 2024,2.5\n10 мая 2024,3\n");
        assertThat(units.contract().csv().header().unitsLine()).isTrue();
        assertThat(type(units, "time")).isEqualTo(new ColumnType.Date("d MMM yyyy", DateLanguage.RU, 0));
        assertThat(units.trial().rejected()).isZero();
    }

    @Test
    void givesColumnsThatShareANameTheirPositions() throws IOException {
        ContractDraft draft = draft("a.csv", "t,t,,Größe\n1,2,3,4\n5,6,7,8\n");

        assertThat(draft.contract().columns())
                .extracting(Column::name, Column::position)
                .containsExactly(tuple("t", 1), tuple("t_2", 2), tuple("column_3", 3), tuple("grosse", 0));
        assertThat(draft.trial().rejected()).isZero();
    }

    @Test
    void draftsJsonParquetAndWorkbooks(@TempDir Path folder) throws Exception {
        ContractDraft lines = draft("e.jsonl", "{\"id\":1,\"at\":\"2024-03-01T10:00:00Z\",\"geo\":{\"lat\":1.5}}\n");
        assertThat(lines.contract().format()).isEqualTo(FileFormat.JSON_LINES);
        assertThat(lines.contract().columns()).extracting(Column::name).containsExactly("id", "at", "lat");

        Path parquet = folder.resolve("p.parquet");
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = duckDb.createStatement()) {
            statement.execute(
                    "COPY (SELECT i AS z, i / 4.0 AS share, TIMESTAMP '2024-01-01 00:00:00.25' + INTERVAL (i) DAY"
                            + " AS at, DATE '2024-01-01' + i::INT AS day FROM range(20) AS t(i)) TO '" + parquet + "'");
        }
        ContractDraft table = draft("p.parquet", Files.readAllBytes(parquet), -1);
        assertThat(table.contract().columns())
                .extracting(Column::name, Column::type)
                .containsExactly(
                        tuple("z", new ColumnType.Int64()),
                        tuple("share", new ColumnType.Float64()),
                        tuple("at", new ColumnType.Timestamp("yyyy-MM-dd'T'HH:mm:ss.SSS", "")),
                        tuple("day", new ColumnType.Date("yyyy-MM-dd")));
        assertThat(table.trial().rejected()).isZero();

        ContractDraft sheet = draft("w.xlsx", workbook(), -1);
        assertThat(sheet.contract().columns())
                .extracting(Column::name, Column::type)
                .containsExactly(tuple("name", new ColumnType.Text()), tuple("amount", new ColumnType.Decimal(18, 2)));
        assertThat(sheet.trial().rows()).isEqualTo(5);
        assertThat(sheet.trial().rejected()).isZero();
    }

    private static byte[] workbook() throws IOException {
        try (XSSFWorkbook workbook = new XSSFWorkbook();
                ByteArrayOutputStream out = new ByteArrayOutputStream()) {
            Sheet sheet = workbook.createSheet("Data");
            Row header = sheet.createRow(0);
            header.createCell(0).setCellValue("Name");
            header.createCell(1).setCellValue("Amount");
            for (int row = 1; row <= 5; row++) {
                Row cells = sheet.createRow(row);
                cells.createCell(0).setCellValue("n" + row);
                cells.createCell(1).setCellValue(row + 0.5);
            }
            workbook.write(out);
            return out.toByteArray();
        }
    }

    @Test
    void takesTotalsInTheLastLineForNoRowAndSumsWhatPeopleCount() throws IOException {
        StringBuilder sales = new StringBuilder("Дата;Магазин;Сумма, руб.\n");
        for (int row = 0; row < 60; row++) {
            sales.append("%02d.11.2026;%s;%d,50%n".formatted(row % 28 + 1, row % 2 == 0 ? "Север" : "Юг", row));
        }
        ContractDraft draft = draft("Продажи_11.csv", sales + "Итого;;1800,00\n");
        assertThat(draft.trial().rows()).isEqualTo(60);
        assertThat(draft.trial().rejected()).isZero();
        assertThat(draft.yaml())
                .doesNotContain("trailer")
                .contains("{form: table-totals, columns: {time: data}, language: ru", "category: magazin}");
        assertThat(draft("Продажи_12.csv", sales.toString()).yaml()).doesNotContain("trailer");
    }

    @Test
    void aRecordingWithTimesOfDayGetsTheFormsOfRecordings() throws IOException {
        String rows = IntStream.range(0, 90)
                .mapToObj(row -> "%tT;%d,5;%d\n".formatted(LocalTime.of(23, 59).plusSeconds(row), row, 7 * row))
                .collect(Collectors.joining());
        String dated = rows.replaceAll("(?m)^", "14.03.2026;");

        assertThat(draft("flight.csv", "Время;Vпр (км/ч);Высота (м)\n" + rows).yaml())
                .contains("{form: recording-summary, columns: {time: vremya, speed: vpr, height: vysota}, language: ru,"
                        + " period: recording-overview, outbox: fileName, options: {plots: \"vpr,vysota\"}}")
                .doesNotContain("files: [");
        assertThat(draft("rig.csv", "Дата;Время;Давление (бар);Т1 (°C)\n" + dated)
                        .yaml())
                .contains("{form: recording-summary, columns: {time: vremya, date: data}");
        assertThat(draft("sales.csv", "Дата;Время;Сумма;Количество\n" + dated).yaml())
                .contains(
                        "{form: table-totals, columns: {time: data}",
                        "onChange: true, outbox: fileName}",
                        "files: [xlsx]",
                        "landfall.outboxLimit",
                        "value: 100000");
    }

    @Test
    void proposesToAddAmountsAndQuantitiesByProduct() throws IOException {
        StringBuilder sales = new StringBuilder("Дата;Комментарий;Документ;Артикул;Товар;Количество;Цена;Сумма\n");
        for (int row = 0; row < 90; row++) {
            sales.append("15.01.2026;%s;Д-%04d;00%d;Ведро %d л;2;%d,25;%<d,50%n"
                    .formatted(row % 2 == 0 ? "срочно" : "самовывоз", row, 1000 + row % 20, row % 20, row));
        }
        assertThat(draft("sales.csv", sales.toString()).contract().overview())
                .isEqualTo(new OverviewColumns(
                        Optional.of("data"), List.of("summa", "kolichestvo"), Optional.of("tovar")));
    }

    @Test
    void asksForMonthlyWorkbooksIfTheDatesLieWithinAYear() throws IOException {
        String rows = "day,item,amount\n2025-12-30,tea,4\n2025-12-31,jam,7\n%s,rye,5\n";
        PublishRules monthly = draft("sales.csv", rows.formatted("2026-01-15"))
                .contract()
                .arrival()
                .publish();
        PublishRules byFile = draft("sales.csv", rows.formatted("1985-01-15"))
                .contract()
                .arrival()
                .publish();

        assertThat(monthly.month()).contains("day");
        assertThat(byFile.month()).isEmpty();
        assertThat(List.of(monthly, byFile)).allMatch(rules -> rules.titles() && rules.widen());
    }

    @Test
    void findsTheTableBelowATitleInAWorkbook() throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        try (XSSFWorkbook workbook = new XSSFWorkbook()) {
            Sheet sheet = workbook.createSheet();
            sheet.createRow(0).createCell(0).setCellValue("Staff 2026");
            Row names = sheet.createRow(2);
            names.createCell(0).setCellValue("Name");
            names.createCell(1).setCellValue("Salary");
            for (int person = 0; person < 5; person++) {
                Row row = sheet.createRow(3 + person);
                row.createCell(0).setCellValue("Person " + person);
                row.createCell(1).setCellValue(1_000 + person);
            }
            workbook.write(content);
        }
        ContractDraft draft = draft("staff.xlsx", content.toByteArray(), -1);
        assertThat(draft.yaml()).contains("skipLines: 2");
        assertThat(draft.contract().columns())
                .extracting(column -> column.name())
                .containsExactly("name", "salary");
        assertThat(draft.trial().rows()).isEqualTo(5);
        assertThat(draft.trial().rejected()).isZero();
    }

    @Test
    void refusesWhatIsNoTable() {
        assertThatThrownBy(() -> draft("stock.xml", "<?xml version=\"1.0\"?>\n<stock><item/></stock>\n"))
                .hasMessageContaining("no elements with fields");
        assertThatThrownBy(() -> draft("empty.csv", "")).isInstanceOf(UnreadableFileException.class);
        assertThatThrownBy(() -> draft("noise.csv", new byte[] {1, 0, 0, 5, 'a', 0, 0, 0, -3}, -1))
                .isInstanceOf(UnreadableFileException.class);
    }
}
