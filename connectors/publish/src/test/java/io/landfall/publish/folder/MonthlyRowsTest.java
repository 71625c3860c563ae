package io.landfall.publish.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.publish.PublishedRowsFixture;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.servers.OfficeSchemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Monthly files of a dataset with one row for each key. All files have the same time, so that their names decide. */
class MonthlyRowsTest extends PublishedRowsFixture {
    @TempDir
    private Path outbox;

    private FolderTarget target;

    @BeforeEach
    void startThePublisher() {
        target = new FolderTarget(outbox, "en", Duration.ZERO);
    }

    @Test
    void aKeyMovesToAnotherMonthAndComesBackWhenItsFileIsWithdrawn() throws Exception {
        publish(1, "{files: [csv], month: day, sameKey: last}");
        send("a.csv", 1, "2026-05-01");
        send("b.csv", 2, "2026-07-01");
        Files.setLastModifiedTime(written("2026-07.csv"), FileTime.from(SEALED));

        send("c.csv", 1, "2026-06-01");
        assertThat(written("2026-05.csv")).doesNotExist();
        assertThat(written("2026-06.csv")).content().endsWith("n,day\n1,2026-06-01\n");

        FileRef gone = file("c.csv", 2);
        seal(UnitRef.of(gone), List.of(entry(UnitRef.of(gone), gone).withdrawn()));
        writeFiles();
        assertThat(written("2026-05.csv")).content().endsWith("n,day\n1,2026-05-01\n");
        assertThat(written("2026-06.csv")).doesNotExist();
        assertThat(Files.getLastModifiedTime(written("2026-07.csv")))
                .as("a month that did not change is not written again")
                .isEqualTo(FileTime.from(SEALED));
    }

    @Test
    void listsARowThatIsRejectedForItsKeyOnTheSecondSheet() throws Exception {
        publish(1, "{files: [xlsx], month: day, sameKey: reject}");
        send("a.csv", 7, "2026-05-01");
        send("b.csv", 7, "2026-05-02");

        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(written("2026-05.xlsx")))) {
            assertThat(workbook.getSheet("Rows").getLastRowNum()).isEqualTo(1);
            Row rejected = workbook.getSheet("Rejected").getRow(1);
            assertThat(List.of(0, 2, 3, 4))
                    .map(column -> rejected.getCell(column).getStringCellValue())
                    .containsExactly("b.csv", "n", "7", "another file has a row with the same key");
        }
    }

    @Test
    void correctsTheFilesOfAReleaseThatIgnoredTheKey() throws Exception {
        publish(1, "{files: [csv], month: day}");
        seal(file("a.csv", 1), rows(file("a.csv", 1), "1 AS n, DATE '2026-04-30' AS day"));
        seal(file("b.csv", 1), rows(file("b.csv", 1), "1 AS n, DATE '2026-05-01' AS day"));
        send("c.csv", 1, "2026-05-02");
        Files.writeString(
                written(".published.json"), """
                {"kinds": ["CSV"], "month": "day", "units": [], "files": {"%s":
                  {"generation": 1, "sealedAt": "2026-01-02T03:04:05Z", "name": "a.csv", "months": ["2026-04"]}}}
                """.formatted(file("a.csv", 1).fileId()));

        publish(2, "{files: [csv], month: day, sameKey: last}");
        startThePublisher();
        writeFiles();

        assertThat(written("2026-04.csv")).doesNotExist();
        assertThat(written("2026-05.csv")).content().endsWith("n,day\n1,2026-05-02\n");
    }

    @Test
    void rowsOfOlderFilesThatLackTheKeyAllCount() throws Exception {
        publish(1, "{files: [csv], month: day, sameKey: last}");
        seal(file("x.csv", 1), rows(file("x.csv", 1), "DATE '2026-05-03' AS day"));
        seal(file("y.csv", 1), rows(file("y.csv", 1), "DATE '2026-05-04' AS day"));
        writeFiles();
        assertThat(written("2026-05.csv")).content().endsWith("day\n2026-05-03\n2026-05-04\n");

        send("a.csv", 1, "2026-05-01");
        send("b.csv", 1, "2026-05-02");
        assertThat(written("2026-05.csv")).content().endsWith("n,day\n1,2026-05-02\n,2026-05-03\n,2026-05-04\n");
    }

    @Test
    void aKeyWithTheDateIsComparedWithinItsMonth() throws Exception {
        publish(
                1,
                "{files: [csv], month: day, sameKey: first}",
                "{name: n, logicalType: integer}, {name: day, logicalType: date, required: true, primaryKey: true}");
        send("b.csv", 1, "2026-05-01");
        send("c.csv", 2, "2026-06-01");
        Files.delete(hdfs.resolve(Layout.curated(UnitRef.of(file("c.csv", 1)), DAY, 0))); // June is not read again
        send("a.csv", 3, "2026-05-01");

        assertThat(written("2026-05.csv")).content().endsWith("n,day\n3,2026-05-01\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Europe/Moscow", "Etc/GMT-3"})
    void anInstantHasItsMonthInTheZoneOfTheContract(String zone) throws Exception {
        publish(
                1,
                "{files: [csv], month: day}",
                "{name: day, logicalType: timestamp, logicalTypeOptions: {defaultTimezone: " + zone + "}}");
        seal(file("a.csv", 1), rows(file("a.csv", 1), "1 AS n, TIMESTAMPTZ '2026-03-31 22:00:00+00' AS day"));
        seal(file("b.csv", 1), rows(file("b.csv", 1), "2 AS n, TIMESTAMPTZ '2026-03-31 20:59:59+00' AS day"));
        seal(file("c.csv", 1), rows(file("c.csv", 1), "3 AS n, TIMESTAMP '2026-03-31 23:00:00' AS day"));
        writeFiles();
        assertThat(Files.readAllLines(written("2026-04.csv")).stream().skip(1))
                .map(line -> line.charAt(0))
                .containsExactly('1');
        assertThat(Files.readAllLines(written("2026-03.csv")).stream().skip(1))
                .map(line -> line.charAt(0))
                .containsExactly('2', '3');
    }

    @Test
    void writesWorkbooksAgainWithTheTimesOfAnotherZone() throws Exception {
        String column = "{name: day, logicalType: timestamp, logicalTypeOptions: {defaultTimezone: '%s'}}";
        publish(1, "{files: [xlsx]}", column.formatted("UTC"));
        seal(file("a.csv", 1), rows(file("a.csv", 1), "1 AS n, TIMESTAMPTZ '2026-03-31 22:00:00+00' AS day"));
        writeFiles();

        publish(2, "{files: [xlsx]}", column.formatted("+03:00"));
        writeFiles();

        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(written("a.xlsx")))) {
            assertThat(workbook.getSheet("Rows").getRow(0).getCell(1).getStringCellValue())
                    .isEqualTo("day (UTC+03:00)");
            assertThat(workbook.getSheet("Rows").getRow(1).getCell(1).getLocalDateTimeCellValue())
                    .hasToString("2026-04-01T01:00");
        }
    }

    @Test
    void aMonthWithRowsOfALargeFileHasANoteUntilThatFileIsWithdrawn() throws Exception {
        publish(1, "{files: [csv], month: day}}, {property: landfall.outboxLimit, value: 2");
        send("april.csv", 1, "2026-04-01");
        send("may.csv", 2, "2026-05-01");
        sealRows("large.csv", 3, "[DATE '2026-05-02', DATE '2026-06-01', NULL][i] AS day, 2 + i AS n");
        writeFiles();
        startThePublisher();
        send("june.csv", 6, "2026-06-02");

        assertThat(visibleFiles())
                .containsExactly(
                        "2026-04.csv", "2026-05.not-copied.txt", "2026-06.not-copied.txt", "undated.not-copied.txt");
        assertThat(written("2026-06.not-copied.txt")).content().contains("from large.csv,", "more than 2 rows");

        withdraw(file("large.csv", 2));
        writeFiles();

        assertThat(visibleFiles()).containsExactly("2026-04.csv", "2026-05.csv", "2026-06.csv");
        assertThat(written("2026-05.csv")).content().endsWith("n,day\n2,2026-05-01\n");
    }

    @Test
    void aLargeFileIsCopiedOnlyWithoutALimit() throws Exception {
        publish(1, "{files: [csv]}}, {property: landfall.outboxLimit, value: 2");
        sealRows("two.csv", 2, "i AS n");
        sealRows("three.csv", 3, "2 + i AS n");
        writeFiles();
        assertThat(visibleFiles()).containsExactly("three.not-copied.txt", "two.csv");

        publish(2, "{files: [csv]}");
        Files.writeString(written("two.txt"), "a person's remark");
        writeFiles();

        assertThat(visibleFiles()).containsExactly("three.csv", "two.csv", "two.txt");
        assertThat(written("three.csv")).content().endsWith("n\n3\n4\n5\n");
    }

    private void sealRows(String name, int count, String cells) throws Exception {
        FileRef file = file(name, 1);
        Part part = part(
                Part.Kind.CURATED,
                Layout.curated(UnitRef.of(file), DAY, 0),
                "SELECT %s, %s, i AS _row FROM generate_series(1, %d) AS numbers (i)"
                        .formatted(cells, of(file), count));
        RangeResult range = new RangeResult(0, 0, 9, new RowCounts(count, count, 0, 0), Map.of(), List.of(part));
        seal(UnitRef.of(file), List.of(entry(UnitRef.of(file), file).ranges(List.of(range))));
    }

    private List<String> visibleFiles() throws IOException {
        try (Stream<Path> all = Files.list(written(""))) {
            return all.map(file -> file.getFileName().toString())
                    .filter(name -> !name.startsWith("."))
                    .sorted()
                    .toList();
        }
    }

    private void send(String name, int key, String day) throws Exception {
        seal(file(name, 1), rows(file(name, 1), key + " AS n, DATE '" + day + "' AS day"));
        writeFiles();
    }

    private void writeFiles() throws Exception {
        new PublishLedger(files.client()).round(target);
    }

    private Path written(String name) {
        return outbox.resolve("wells-north/rows").resolve(name);
    }
}
