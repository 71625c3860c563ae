package io.landfall.report;

import static io.landfall.report.spark.TestSpark.SPARK;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.landfall.contract.layout.FileRef;
import io.landfall.report.job.ReportOutcome.Ready;
import io.landfall.report.pdf.TestOffice;
import io.landfall.servers.OfficeSchemas;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Excel form that ships, for a dataset whose SQL adds the amount, and whose quantity was an integer before. */
class TableStatementTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            name: Sales
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: day, logicalType: date}
                  - {name: product, businessName: Product, logicalType: string}
                  - {name: weight, businessName: Weight, logicalType: number, physicalType: 'decimal(9,1)'}
            customProperties:
              - property: landfall.report
                value:
                  form: table-statement
                  columns: {time: day, item: product, quantity: weight, amount: cost}
                  labels: {cost: 'Cost (EUR)'}
            """;
    private static final String SQL =
            "CREATE VIEW result AS SELECT *, weight * 10.5 AS cost, weight > 5 AS heavy FROM input;";

    @TempDir
    private Path folder;

    @BeforeEach
    void writeTheContract() throws IOException {
        Files.writeString(folder.resolve("sales.odcs.yaml"), CONTRACT);
        Files.writeString(folder.resolve("sales.sql"), SQL);
    }

    @Test
    void addsUpEachMonthAndAllOfThem() throws Exception {
        Path workbook = statement();

        assertThat(workbook).hasFileName("Statement Sales, 2026-01-05 to 2026-02-02.xlsx");
        assertThat(DocumentTexts.xlsx(workbook, "Statement"))
                .containsSubsequence(
                        "No.|Product|Last entry|Weight|Cost, EUR|Share of the total",
                        "January 2026|||||",
                        "1|=rice|2026-01-07|40|420.00|20.0%",
                        "2|tea|2026-01-09|120|1,260.00|60.0%",
                        "Subtotal|||160|1,680.00|80.0%",
                        "1|tea|2026-02-02|37.5|393.75|18.8%",
                        "No date|||||",
                        "Total|||200|2,100.00|100.0%");
    }

    @Test
    @Tag("heavy")
    void hasTheValuesThatLibreOfficeCalculates() throws IOException {
        Path workbook = statement();

        Map<String, Double> written = formulas(workbook);
        assertThat(formulas(recalculated(workbook)))
                .hasSize(16)
                .containsOnlyKeys(written.keySet())
                .allSatisfy((cell, value) -> assertThat(value).as(cell).isCloseTo(written.get(cell), within(1e-9)));
    }

    @Test
    void theCheckKnowsTheColumnsOfTheDatasetsSql() throws IOException {
        Files.writeString(folder.resolve("sales.odcs.yaml"), CONTRACT.replaceFirst("(?s)form: .*", "form: letter\n"));
        Path forms = folder.resolve("forms");
        TestWarehouse.form(
                forms.resolve("letter"), "title: A", "SELECT round(sum(r.cost * 2)) AS number FROM rows r WHERE heavy");
        Files.writeString(forms.resolve("letter/wrong.sql"), "SELECT costs FROM rows");

        assertThat(CheckForms.problems(SPARK, forms, "letter", folder, "en", warning -> {}))
                .singleElement()
                .asString()
                .contains("wrong.sql", "costs");
    }

    private Path statement() throws IOException {
        TestWarehouse warehouse = new TestWarehouse(folder.resolve("hdfs"));
        seal(warehouse, "BIGINT", "('2026-01-05', 'tea', 100), ('2026-01-09', 'tea', 20), ('2026-01-07', '=rice', 40)");
        seal(warehouse, "DECIMAL(9,1)", "('2026-02-02', 'tea', 37.5), (NULL, 'salt', 2.5)");
        Path outbox = folder.resolve("outbox");
        Ready report = (Ready) warehouse
                .job(SPARK, folder, outbox)
                .run(TestWarehouse.period("sales", Optional.empty(), Optional.empty(), "c"));
        return DocumentTexts.of(outbox, report, "xlsx");
    }

    private static void seal(TestWarehouse warehouse, String type, String rows) {
        FileRef file = TestWarehouse.file("sales", type + ".csv", 1);
        warehouse.sealUnder(
                type,
                file,
                warehouse.part(
                        file,
                        0,
                        "SELECT d::DATE AS day, product, w::" + type + " AS weight, w * 10.5 AS cost FROM (VALUES "
                                + rows + ") t(d, product, w)"));
    }

    /** LibreOffice gets the formulas without their values, or it might keep them. */
    private Path recalculated(Path workbook) throws IOException {
        Path bare = folder.resolve("bare.xlsx");
        try (XSSFWorkbook book = open(workbook);
                OutputStream target = Files.newOutputStream(bare)) {
            formulaCells(book).forEach(cell -> ((XSSFCell) cell).getCTCell().unsetV());
            book.write(target);
        }
        return Files.write(
                folder.resolve("calculated.xlsx"), TestOffice.office().calculate(Files.readAllBytes(bare), "en"));
    }

    private static Map<String, Double> formulas(Path workbook) throws IOException {
        try (XSSFWorkbook book = open(workbook)) {
            return formulaCells(book)
                    .collect(Collectors.toMap(cell -> cell.getAddress().formatAsString(), Cell::getNumericCellValue));
        }
    }

    private static Stream<Cell> formulaCells(XSSFWorkbook book) {
        return StreamSupport.stream(book.getSheetAt(0).spliterator(), false)
                .flatMap(row -> StreamSupport.stream(row.spliterator(), false))
                .filter(cell -> cell.getCellType() == CellType.FORMULA);
    }

    private static XSSFWorkbook open(Path workbook) throws IOException {
        return new XSSFWorkbook(OfficeSchemas.valid(workbook));
    }
}
