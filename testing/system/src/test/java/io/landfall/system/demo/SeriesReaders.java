package io.landfall.system.demo;

import static io.landfall.system.Assertion.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.settings.Setting;
import io.landfall.servers.OfficeSchemas;
import io.landfall.system.LocalCluster;
import io.landfall.system.demo.SeriesModel.Row;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.YearMonth;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;

/** Compares what people see of a dataset with its model. */
record SeriesReaders(LocalCluster cluster, String dataset, SeriesModel model) {
    void checkTable() throws Exception {
        String query = "SELECT item, (booked AT TIME ZONE 'Europe/Moscow')::date, amount FROM " + dataset;
        List<String> expected = model.rows().stream()
                .map(row -> "K%d,%s,%d.00".formatted(row.id(), row.day(), row.amount()))
                .toList();
        eventually(
                () -> assertThat(new PublishedRows(cluster).ask(query).lines().skip(1))
                        .as(query)
                        .containsExactlyInAnyOrderElementsOf(expected));
    }

    void checkPage() throws Exception {
        eventually(() -> {
            String page = Orders.ask(
                            "GET", cluster.system().pageAddress().resolve("/datasets/" + dataset + "/overview"), "")
                    .body();
            assertThat(page)
                    .containsPattern("(?s)id=\"grand-total\"((?!</dd>).)*<dd>\\s*(<a [^>]*>)?" + total(model.rows()));
            model.byMonth()
                    .forEach((month, rows) -> assertThat(page)
                            .containsPattern("data-period=\"" + month + "-01\">\\s*(<a [^>]*>)?" + total(rows)));
        });
    }

    void checkWorkbooks() throws Exception {
        for (YearMonth month : List.of(YearMonth.of(2025, 3), YearMonth.of(2025, 4))) {
            Path book = outbox().resolve("rows/" + month + ".xlsx");
            List<String> expected = model.byMonth().getOrDefault(month, List.of()).stream()
                    .map(row -> "K" + row.id() + " " + (double) row.amount())
                    .toList();
            eventually(() -> assertThat(rows(book)).as("%s", book).containsExactlyInAnyOrderElementsOf(expected));
        }
    }

    private static List<String> rows(Path file) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook(OfficeSchemas.valid(file))) {
            Sheet sheet = book.getSheetAt(0);
            return IntStream.rangeClosed(1, sheet.getLastRowNum())
                    .mapToObj(sheet::getRow)
                    .map(row -> row.getCell(0).getStringCellValue() + " "
                            + row.getCell(2).getNumericCellValue())
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of(); // a month without rows has no workbook
        }
    }

    /** A report's JSON is written last. */
    void checkReport() throws Exception {
        assertThat(Orders.ask("POST", cluster.system().pageAddress().resolve("/reports"), "dataset=" + dataset)
                        .statusCode())
                .isBetween(200, 202);
        eventually(() -> assertThat(outbox()).isDirectoryContaining("glob:**/" + dataset + "_*.json"));
        try (DirectoryStream<Path> documents = Files.newDirectoryStream(outbox(), "*.docx");
                FileSystem report =
                        OfficeSchemas.validParts(documents.iterator().next())) {
            String text = Files.readString(report.getPath("word/document.xml")).replaceAll("(<[^>]*>)+", "|");
            if (model.byMonth().size() == 1) { // one month has no table of its own
                assertThat(text)
                        .containsPattern("\\|Figure\\|Total\\|[^|]+\\|" + total(model.rows()))
                        .containsPattern("Period: \\|?"
                                + model.byMonth().keySet().iterator().next());
                return;
            }
            assertThat(text).containsPattern("\\|Total\\|\\d+\\|" + total(model.rows()));
            model.byMonth()
                    .forEach((month, rows) -> assertThat(text)
                            .containsPattern(DateTimeFormatter.ofPattern("MMMM uuuu", Locale.ENGLISH)
                                            .format(month) + "\\|(\\d+\\|)?" + total(rows)));
        }
    }

    private String total(List<Row> rows) {
        return String.format(Locale.ENGLISH, "%,d.00", model.total(rows));
    }

    private Path outbox() throws IOException {
        return cluster.system().settings().path(Setting.OUTBOX).resolve(dataset);
    }
}
