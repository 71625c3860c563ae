package io.landfall.bot.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.trial.ContractTrial;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.format.source.BytesOriginal;
import io.landfall.reading.landed.Inspection;
import io.landfall.rows.inspection.InspectContent;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.poi.ss.formula.DataValidationEvaluator;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.util.CellReference;
import org.apache.poi.ss.util.CellUtil;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fills templates in, and reads them with the code of the job. */
class TemplateWorkbookTest {
    private static final String COLUMNS = """
    {name: code, physicalName: CODE_1, businessName: '=Code & <name>', logicalType: string, required: true},
    {name: kind, logicalType: string, quality: [{metric: invalidValues, mustBe: 0, arguments: {validValues: ['a, "b"', '01']}}]},
    {name: grade, logicalType: integer, quality: [{metric: invalidValues, mustBe: 0, arguments: {validValues: [1, 5]}}]},
    {name: pieces, logicalType: integer, logicalTypeOptions: {minimum: 1, maximum: 5000}},
    {name: weight, logicalType: number, logicalTypeOptions: {minimum: -0.5}, customProperties: [{property: landfall.unit, value: kg}]},
    {name: amount, businessName: 'Сумма, руб.', logicalType: number, physicalType: 'decimal(6,2)', required: true},
    {name: share, logicalType: number, customProperties: [{property: landfall.percent, value: fraction}]},
    {name: paid, logicalType: boolean},
    {name: sent, logicalType: boolean, customProperties: [{property: landfall.true, value: [да]}, {property: landfall.false, value: [нет]}]},
    {name: day, logicalType: date, logicalTypeOptions: {format: MM/dd/yy, minimum: '2026-01-01'}},
    {name: opens, logicalType: time, logicalTypeOptions: {format: 'HH:mm', maximum: '18:00'}},
    {name: seen, logicalType: timestamp, logicalTypeOptions: {format: 'dd.MM.yyyy HH:mmXXX', defaultTimezone: Europe/Moscow, maximum: '2026-02-01T12:00:00'}},
    {name: logged, logicalType: timestamp, logicalTypeOptions: {format: epoch-seconds}}
    """;
    private static final String ANY_NAME = "filePattern: '*'";
    private static final LocalDateTime DAY = LocalDateTime.of(2026, 2, 1, 0, 0);
    private static final List<Object> ROW =
            List.of("007", "a, \"b\"", "5", 1200, 1.234, 1234.5, 0.12, true, "нет", DAY, 0.75, DAY.plusHours(12), DAY);
    private static final String STORED =
            "007|a, \"b\"|5|1200|1.234|1234.50|0.12|true|false|2026-02-01|18:00:00|2026-02-01T09:00:00Z|2026-02-01T00:00:00Z";

    private static DatasetContract contract(String... properties) {
        String custom = Stream.of(properties)
                .map(each -> "{property: landfall." + each.replaceFirst(": ", ", value: ") + "}")
                .collect(Collectors.joining(", "));
        String yaml =
                "{apiVersion: v3.1.0, kind: DataContract, id: sales, version: 1.0.0, status: active, schema: [{name: rows, properties: ["
                        + COLUMNS + "]}], customProperties: [" + custom + "]}";
        return ContractReader.read("sales", yaml.getBytes(StandardCharsets.UTF_8));
    }

    private static XSSFWorkbook template(DatasetContract contract) throws IOException {
        assertThat(TemplateWorkbook.fits(contract)).isTrue();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        new TemplateWorkbook(contract, Texts.in("ru")).writeTo(out);
        return new XSSFWorkbook(OfficeSchemas.valid(out.toByteArray()));
    }

    /** A cell that someone types into takes the format of its column. */
    private static Cell type(Sheet sheet, int line, int column, Object value) {
        Cell cell = CellUtil.getRow(line, sheet).createCell(column);
        cell.setCellStyle(sheet.getColumnStyle(column));
        switch (value) {
            case Number number -> cell.setCellValue(number.doubleValue());
            case Boolean flag -> cell.setCellValue(flag);
            case LocalDateTime time -> cell.setCellValue(time);
            default -> cell.setCellValue(value.toString());
        }
        return cell;
    }

    private static byte[] filled(DatasetContract contract, List<Object> row, int times) throws IOException {
        try (XSSFWorkbook book = template(contract)) {
            for (int line = 1; line <= times; line++) {
                for (int column = 0; column < row.size(); column++) {
                    type(book.getSheetAt(0), line, column, row.get(column));
                }
            }
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            book.write(out);
            return out.toByteArray();
        }
    }

    private static SourceFile file(String name, byte[] content) {
        return new SourceFile(name, new BytesOriginal(content), Instant.parse("2026-03-01T00:00:00Z"), Map.of(), "");
    }

    private static ContractTrial trial(DatasetContract contract, byte[] content) throws IOException {
        return ContractTrial.of(
                contract,
                file("sales.xlsx", content),
                new InspectContent(contract, Long.MAX_VALUE).inspect(new BytesOriginal(content)),
                Long.MAX_VALUE);
    }

    private static List<String> storedWithoutNote(DatasetContract contract, byte[] content) throws IOException {
        ContractTrial trial = trial(contract, content);
        assertThat(trial.notes()).isEmpty();
        return stored(trial);
    }

    private static List<String> stored(ContractTrial trial) {
        assertThat(trial.rejected()).isZero();
        return trial.stored().kept().stream()
                .map(row -> row.stream().map(value -> value.orElse("")).collect(Collectors.joining("|")))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "reading: ask",
                "reading: ask & series: {kind: additions}",
                "format: csv",
                "format: xlsx",
                "format: json-lines",
                "format: xlsx & sheet: Report",
                "csv: {header: false}",
                "csv: {charset: windows-1251, delimiter: ';', decimalSeparator: ',', thousandsSeparator: '.', skipLines: 3, unitsLine: true, trailer: {prefix: End}}"
            })
    void storesEveryTypeWithoutANote(String properties) throws IOException {
        DatasetContract contract = contract((ANY_NAME + " & " + properties).split(" & ", -1));
        assertThat(storedWithoutNote(contract, filled(contract, ROW, 1))).containsExactly(STORED);
        assertThat(storedWithoutNote(contract, filled(contract, ROW, 3))).containsExactly(STORED, STORED, STORED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Отчёт за январь\n\nДата;Счёт;Сумма, руб.\n13.01.2026;001;1 200,50\n14.01.2026;002;3,25\n",
                "Day,Code,Amount\n01/02/2026,001,$5.50\n01/03/2026,002,$7.25\n",
                "2026-01-13,001,5.5\n2026-01-14,002,7.25\n",
                "Day,Value,Value\n2026-01-13,001,5.5\n2026-01-14,002,7.25\n"
            })
    void isTakenByAContractThatWasDraftedFromCsv(String csv) throws IOException {
        DatasetContract contract = ContractDraft.of(
                        List.of(file("sales.csv", csv.getBytes(StandardCharsets.UTF_8))),
                        "sales",
                        CsvDialect.FIND_CHARSET,
                        new ChosenAnswers(List.of(), Map.of()))
                .contract();
        assertThat(storedWithoutNote(contract, filled(contract, List.of(DAY, "003", 1200.75), 1)))
                .containsExactly("2026-02-01|003|1200.75");
    }

    @Test
    void aFormHasItsTitleAndItsLines() throws IOException {
        DatasetContract contract = ContractReader.read("costs", """
                {apiVersion: v3.1.0, kind: DataContract, id: costs, version: 1.0.0, status: active, schema: [{name: rows, properties: [
                  {name: indicator, logicalType: string}, {name: code, logicalType: string}, {name: amount, logicalType: integer},
                  {name: office, logicalType: string, customProperties: [{property: landfall.fromTitle, value: {after: Report of, before: for}}]},
                  {name: period, logicalType: date, customProperties: [{property: landfall.fromTitle, value: true}]}]}],
                 customProperties: [{property: landfall.filePattern, value: '*'}, {property: landfall.reading, value: ask},
                  {property: landfall.series, value: {kind: additions, date: title, dateColumn: period}},
                  {property: landfall.fixedForm, value: {by: [indicator, code], lines: ['Oil, gas, 01', 'Rent, 02']}}]}
                """.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (XSSFWorkbook book = template(contract)) {
            Sheet sheet = book.getSheetAt(0);
            sheet.getRow(0).getCell(1).setCellValue("North");
            sheet.getRow(1).getCell(1).setCellValue("February 2026");
            type(sheet, 4, 2, 17);
            type(sheet, 5, 2, 40);
            book.write(out);
        }

        assertThat(stored(trial(contract, out.toByteArray())))
                .containsExactly("Oil, gas|01|17|North|2026-02-28", "Rent|02|40|North|2026-02-28");
    }

    @Test
    void aSeriesGainsAColumnThatASenderAddedToTheTemplate() throws IOException {
        DatasetContract contract = contract(ANY_NAME, "reading: ask", "series: {kind: additions}");
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (XSSFWorkbook book = new XSSFWorkbook(new ByteArrayInputStream(filled(contract, ROW, 1)))) {
            book.getSheetAt(0).getRow(0).createCell(ROW.size()).setCellValue("Discount");
            book.getSheetAt(0).getRow(1).createCell(ROW.size()).setCellValue(15);
            book.write(out);
        }

        Inspection found = new InspectContent(contract, Long.MAX_VALUE).inspect(new BytesOriginal(out.toByteArray()));

        assertThat(found.growth()).extracting(Growth::subject).containsExactly("Discount");
    }

    @Test
    void anEmptyTemplateInAZipLeavesTheMarksToTheOtherFiles() throws IOException {
        DatasetContract contract = ContractReader.read("sales", """
                {apiVersion: v3.1.0, kind: DataContract, id: sales, version: 1.0.0, status: active, schema: [{name: rows, properties: [
                  {name: item, logicalType: string}, {name: amount, logicalType: integer}]}],
                 customProperties: [{property: landfall.filePattern, value: '*'}, {property: landfall.reading, value: ask},
                  {property: landfall.marks, value: [{mark: no-data, like: {starts: Sample}}]}]}
                """.getBytes(StandardCharsets.UTF_8));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        try (XSSFWorkbook book = template(contract);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            book.getSheetAt(0).removeRow(book.getSheetAt(0).getRow(0));
            zip.putNextEntry(new ZipEntry("blank.xlsx"));
            book.write(zip);
            zip.putNextEntry(new ZipEntry("sales.csv"));
            zip.write("item,amount\nTea,17\nSample,5\nRice,40\n".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(stored(trial(contract, out.toByteArray()))).containsExactly("Tea|17", "Rice|40");
    }

    @Test
    @Tag("heavy")
    void isStillATemplateAfterLibreOfficeSavedIt(@TempDir Path folder) throws Exception {
        assumeTrue(
                Files.exists(Path.of("/usr/lib/libreoffice/program/libsclo.so")), "LibreOffice Calc is not installed");
        DatasetContract contract = contract(ANY_NAME, "reading: ask");
        Files.write(folder.resolve("sales.xlsx"), filled(contract, ROW, 2));
        Process office = new ProcessBuilder(
                        "soffice",
                        "-env:UserInstallation=" + folder.resolve("profile").toUri(),
                        "--headless",
                        "--convert-to",
                        "xlsx",
                        "--outdir",
                        "saved",
                        "sales.xlsx")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
        try {
            assertThat(office.waitFor(5, TimeUnit.MINUTES)).isTrue();
        } finally {
            office.descendants().forEach(ProcessHandle::destroy);
            office.destroy();
        }
        assertThat(storedWithoutNote(contract, Files.readAllBytes(folder.resolve("saved/sales.xlsx"))))
                .containsExactly(STORED, STORED);
    }

    @Test
    void letsTheSpreadsheetRefuseWrongValues() throws IOException {
        Map<Integer, List<Object>> wrong = Map.of(
                1,
                List.of("a"),
                2,
                List.of("2"),
                3,
                List.of(0, 5001, 1.5, "two"),
                4,
                List.of(-0.6),
                5,
                List.of(1.234, 10_000, "1o"),
                8,
                List.of("yes"),
                9,
                List.of(DAY.minusDays(32), "31.04.2026"),
                10,
                List.of(0.76),
                11,
                List.of(DAY.plusHours(13)));
        try (XSSFWorkbook book = template(contract(ANY_NAME))) {
            for (int column = 0; column < ROW.size(); column++) {
                assertThat(takes(book, column, ROW.get(column)))
                        .as("%s", ROW.get(column))
                        .isTrue();
            }
            wrong.forEach((column, values) -> assertThat(values).noneMatch(value -> takes(book, column, value)));
        }
    }

    private static boolean takes(XSSFWorkbook book, int column, Object value) {
        Cell cell = type(book.getSheetAt(0), 40, column, value);
        return new DataValidationEvaluator(book, book.getCreationHelper().createFormulaEvaluator())
                .isValidCell(new CellReference(cell));
    }

    @Test
    void isOfferedOnlyUnderANameThatIsTaken() {
        assertThat(TemplateWorkbook.fileName(contract("filePattern: 'report_*.{csv,xlsx}'")))
                .isEqualTo("report_sales.xlsx");
        assertThat(TemplateWorkbook.fits(contract("filePattern: '*.csv'"))).isFalse();
        assertThat(TemplateWorkbook.fits(contract(ANY_NAME, "reading: ask", "unpivot: {period: day, value: amount}")))
                .isFalse();
    }
}
