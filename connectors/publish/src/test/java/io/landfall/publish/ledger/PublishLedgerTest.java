package io.landfall.publish.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.PublishedRowsFixture;
import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.server.PostgresServer;
import io.landfall.servers.OfficeSchemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real PostgreSQL is filled from a ledger and its parts. */
class PublishLedgerTest extends PublishedRowsFixture {
    @Test
    void publishesRowsOfAllTypesRejectsParametersAndFurtherTables() throws Exception {
        FileRef may = file("may 'x'.csv", 1);
        Part rows = rows(
                may,
                "'Вода \"1\", ''x''\n' AS site, '' AS none, NULL::VARCHAR AS missing, 1.5::DECIMAL(5,2) AS price,"
                        + " 0.1::DOUBLE AS share, 7::BIGINT AS n, true AS ok, DATE '2026-02-28' AS day,"
                        + " TIME '23:59:59.5' AS clock, TIMESTAMP '2026-02-28 01:02:03.000004' AS at,"
                        + " TIMESTAMPTZ '2026-02-28 01:02:03+00' AS utc");
        Part phases = part(
                Part.Kind.TABLE,
                Layout.table(UnitRef.of(may), DAY, 1, "phases"),
                "SELECT 'climb' AS phase, 3 AS n, " + of(may));
        Part rejects = part(
                Part.Kind.QUARANTINE,
                Layout.quarantine(UnitRef.of(may), DAY, 0),
                "SELECT " + of(may) + ", 2::BIGINT AS _row, 3::BIGINT AS line, 'n' AS \"column\", 'type' AS rule,"
                        + " 'x' AS value, 'no number' AS reason, 'a,x' AS raw, 'n:type' AS faults");
        seal(
                UnitRef.of(may),
                List.of(entry(UnitRef.of(may), may, rows, phases, rejects)
                        .companions(List.of(), Map.of("plan.driver", "Ann"))));

        assertThat(round()).isEqualTo(1);
        assertThat(round()).isZero();

        assertThat(read("SELECT site, none, missing, price, share, n, ok, day, clock, at, utc, _row"
                        + " FROM landfall.wells_north"))
                .containsExactly("Вода \"1\", 'x'\n||null|1.50|0.1|7|t|2026-02-28|23:59:59.5"
                        + "|2026-02-28 01:02:03.000004|2026-02-28 01:02:03+00|1");
        assertThat(read("SELECT phase, n, name FROM landfall.wells_north_phases JOIN landfall.files USING (_file)"))
                .containsExactly("climb|3|may 'x'.csv");
        assertThat(read("SELECT dataset, _row, line, column_name, rule, value, reason, record FROM landfall.rejects"))
                .containsExactly("wells-north|2|3|n|type|x|no number|a,x");
        assertThat(read("SELECT name, value FROM landfall.parameters")).containsExactly("plan.driver|Ann");
        assertThat(read("SELECT name, generation, status, rows, rejected, sealed_at FROM landfall.files"))
                .containsExactly("may 'x'.csv|1|sealed|1|1|2026-01-02 03:04:05+00");
    }

    @Test
    void followsLimitsThatAreAddedAndRemovedLater() throws Exception {
        seal(file("run.csv", 1), rows(file("run.csv", 1), "1 AS n"));
        round();
        FileRef judged = file("run.csv", 2);
        UnitRef unit = UnitRef.of(judged);
        seal(
                judged,
                rows(judged, "1 AS n"),
                part(Part.Kind.TABLE, Layout.table(unit, DAY, 1, "verdict"), "SELECT 'pass' AS verdict, " + of(judged)),
                part(
                        Part.Kind.TABLE,
                        Layout.table(unit, DAY, 1, "exceedances"),
                        "SELECT 1 AS number, " + of(judged) + " LIMIT 0"));
        round();
        assertThat(read("SELECT name, verdict FROM landfall.wells_north_verdict JOIN landfall.files USING (_file)"))
                .containsExactly("run.csv|pass");
        assertThat(read("SELECT number FROM landfall.wells_north_exceedances")).isEmpty();

        seal(file("run.csv", 3), rows(file("run.csv", 3), "1 AS n"));
        round();
        assertThat(read("SELECT verdict FROM landfall.wells_north_verdict")).isEmpty();
    }

    @Test
    void addsCoverageToATableOfLimitsAndStillTakesRunsWithoutIt() throws Exception {
        for (String name : List.of("a.csv", "b.csv", "c.csv")) {
            FileRef run = file(name, 1);
            String limits =
                    "SELECT 'pass' AS verdict, " + (name.equals("b.csv") ? "0.5e0 AS measured_share, " : "") + of(run);
            seal(
                    run,
                    rows(run, "1 AS n"),
                    part(Part.Kind.TABLE, Layout.table(UnitRef.of(run), DAY, 1, "limits"), limits));
            round();
        }
        assertThat(
                        read(
                                "SELECT name, verdict, measured_share FROM landfall.wells_north_limits JOIN landfall.files USING (_file) ORDER BY 1"))
                .containsExactly("a.csv|pass|null", "b.csv|pass|0.5", "c.csv|pass|null");
    }

    @Test
    void publishesColumnsThatAreCalledAsThoseOfItsOwnQueries() throws Exception {
        FileRef may = file("may.csv", 1);
        seal(may, rows(may, "7 AS number, 'x' AS file_id, 3 AS generation, 'n' AS name, 'k' AS key"));
        round();
        assertThat(read("SELECT concat(number, file_id, generation, name, key) FROM landfall.wells_north"))
                .containsExactly("7x3nk");
    }

    @Test
    void replacesAndWithdrawsRowsInWhateverOrderTheyComeToLight() throws Exception {
        FileRef first = file("a.csv", 1);
        FileRef second = file("a.csv", 2);
        FileRef other = file("b.csv", 1);
        seal(first, rows(first, "1 AS n"));
        seal(other, rows(other, "5 AS n"));
        round();
        seal(second, rows(second, "2 AS n"));
        round();
        assertThat(read("SELECT n FROM landfall.wells_north ORDER BY n")).containsExactly("2", "5");

        FileRef gone = file("b.csv", 2);
        seal(UnitRef.of(gone), List.of(entry(UnitRef.of(gone), gone).withdrawn()));
        round();
        assertThat(read("SELECT n FROM landfall.wells_north")).containsExactly("2");

        // A database that was lost finds all generations at once.
        startsWithAnEmptyDatabase();
        assertThat(round()).as("only what counts is written").isEqualTo(1);
        assertThat(read("SELECT n FROM landfall.wells_north")).containsExactly("2");
        assertThat(read("SELECT name, generation, status FROM landfall.files ORDER BY name"))
                .containsExactly("a.csv|2|sealed", "b.csv|2|withdrawn");
    }

    @Test
    void takesFromSharedPartsOnlyTheFilesThatCount() throws Exception {
        UnitRef unit = new UnitRef("wells-north", "u0123456789abcdef");
        FileRef one = file("1.csv", 1);
        FileRef two = file("2.csv", 1);
        FileRef newer = file("2.csv", 2);
        Part shared = part(
                Part.Kind.CURATED,
                Layout.curated(unit, DAY, 0),
                "SELECT 1 AS n, " + of(one) + ", 1 AS _row UNION ALL SELECT 2, " + of(two) + ", 1");
        seal(newer, rows(newer, "22 AS n"));
        round();
        seal(unit, List.of(entry(unit, one, shared), entry(unit, two, shared)));
        round();
        assertThat(read("SELECT n, name FROM landfall.wells_north JOIN landfall.files USING (_file) ORDER BY n"))
                .containsExactly("1|1.csv", "22|2.csv");
    }

    @Test
    void readsGoodAndRejectedRowsOfTheSameSplit() throws Exception {
        FileRef may = file("may.csv", 1);
        Part rejects = part(
                Part.Kind.QUARANTINE,
                Layout.quarantine(UnitRef.of(may), DAY, 0),
                "SELECT " + of(may) + ", range AS _row, range AS line, 'n' AS \"column\", 'type' AS rule, 'x' AS value,"
                        + " 'no number' AS reason, 'a,x' AS raw, 'n:type' AS faults FROM range(10)");
        Part good = part(
                Part.Kind.CURATED,
                Layout.curated(UnitRef.of(may), DAY, 0),
                "SELECT range AS n, " + of(may) + ", range + 1 AS _row FROM range(200000)");
        seal(may, good, rejects);
        round();
        assertThat(read("SELECT (SELECT count(*) FROM landfall.wells_north), count(*) FROM landfall.rejects"))
                .containsExactly("200000|10");
    }

    @Test
    void makesTheTablesOfAnotherVersionAnew() throws Exception {
        FileRef may = file("may.csv", 1);
        seal(may, rows(may, "1 AS n"));
        round();
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            statement.execute("ALTER TABLE landfall.files DROP COLUMN modified_at");
            statement.execute("COMMENT ON SCHEMA landfall IS NULL");
        }
        assertThat(round()).isEqualTo(1);
        assertThat(read("SELECT n, modified_at IS NULL FROM landfall.wells_north JOIN landfall.files USING (_file)"))
                .containsExactly("1|f");
    }

    @Test
    void keepsWhatOthersHaveInASchemaOfThisName() throws Exception {
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            statement.execute("CREATE SCHEMA landfall");
            statement.execute("CREATE TABLE landfall.mine AS SELECT 7 AS n");
        }
        round();
        round();
        assertThat(read("SELECT n FROM landfall.mine")).containsExactly("7");
    }

    @Test
    void aTypeThatChangesMakesANewColumn() throws Exception {
        FileRef first = file("a.csv", 1);
        FileRef second = file("b.csv", 1);
        seal(first, rows(first, "1::BIGINT AS n"));
        round();
        seal(second, rows(second, "'x' AS n, 2 AS more"));
        round();
        assertThat(read("SELECT n, n_text, more FROM landfall.wells_north ORDER BY n"))
                .containsExactly("1|null|null", "null|x|2");
    }

    @Test
    void takesBackWhatWasBegunWhenHdfsIsLost() throws Exception {
        FileRef first = file("a.csv", 1);
        seal(first, rows(first, "1 AS n"));
        round();
        FileRef second = file("a.csv", 2);
        seal(second, rows(second, "2 AS n"));
        files.loseParts(true);
        assertThatThrownBy(this::round).isInstanceOf(IOException.class);
        assertThat(read("SELECT n FROM landfall.wells_north")).containsExactly("1");
        files.loseParts(false);
        round();
        assertThat(read("SELECT n FROM landfall.wells_north")).containsExactly("2");
    }

    @Test
    void aDatasetThatCantBeReadHoldsUpNoOther() throws Exception {
        FileRef lost = fileOf("a-lost", "a.csv");
        seal(lost, rows(lost, "1 AS n"));
        FileRef good = fileOf("zinc", "a.csv");
        seal(good, part(Part.Kind.CURATED, "readable", "SELECT 2 AS n, 1 AS _row, " + of(good)));
        files.loseParts(true);
        assertThatThrownBy(this::round).hasMessageContaining("the rows of a-lost can't be read");
        assertThat(read("SELECT n FROM landfall.zinc")).containsExactly("2");
    }

    @Test
    void followsTheRulesOfTheContract() throws Exception {
        FileRef may = file("may.csv", 1);
        Part many = part(
                Part.Kind.CURATED,
                Layout.curated(UnitRef.of(may), DAY, 0),
                "SELECT range AS n, " + of(may) + ", range + 1 AS _row FROM range(25)");
        seal(may, many);
        round();
        assertThat(read("SELECT count(*) FROM landfall.wells_north")).containsExactly("25");
        publish(1, "{every: 10}");
        round();
        assertThat(read("SELECT n FROM landfall.wells_north ORDER BY n")).containsExactly("0", "10", "20");
        publish(2, "{last: 1d}");
        round();
        assertThat(read("SELECT n FROM landfall.wells_north")).isEmpty();
        publish(3, "{database: false}");
        round();
        assertThat(read("SELECT name FROM landfall.files")).isEmpty();
        publish(4, "{database: true}");
        round();
        assertThat(read("SELECT count(*) FROM landfall.wells_north")).containsExactly("25");
    }

    private int writeFiles(Path outbox, String language) throws Exception {
        return new PublishLedger(files.client()).round(new FolderTarget(outbox, language));
    }

    @Test
    void writesFilesThatPeopleOpen(@TempDir Path outbox) throws Exception {
        FileRef first = file("2026/may.csv.gz", 1);
        Part rows = rows(
                first,
                "'=1+1' AS text, 1.5::DOUBLE AS share, 12345678901234567 AS long, DATE '2026-02-28' AS day,"
                        + " TIMESTAMPTZ '2026-02-28 01:02:03+00' AS utc");
        Part rejects = part(
                Part.Kind.QUARANTINE,
                Layout.quarantine(UnitRef.of(first), DAY, 0),
                "SELECT " + of(first) + ", 2::BIGINT AS _row, 3::BIGINT AS line, 'n' AS \"column\", 'type' AS rule,"
                        + " 'x' AS value, 'no number' AS reason, 'a,x' AS raw, 'n:type' AS faults");
        seal(first, rows, rejects);
        assertThat(writeFiles(outbox, "en")).isZero();
        assertThat(outbox).isEmptyDirectory();

        publish(1, "{files: [xlsx, csv]}");
        assertThat(writeFiles(outbox, "ru")).isEqualTo(1);
        assertThat(writeFiles(outbox, "ru")).isZero();
        Path folder = outbox.resolve("wells-north/rows");
        assertThat(folder.resolve("2026/may.csv")).hasContent("\uFEFF" + """
                        text;share;long;day;utc
                        '=1+1;1,5;12345678901234567;2026-02-28;2026-02-28 01:02:03+00
                        """);
        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(folder.resolve("2026/may.xlsx")))) {
            Row row = workbook.getSheet("Строки").getRow(1);
            assertThat(row.getCell(0).getCellType()).isEqualTo(CellType.STRING);
            assertThat(row.getCell(0).getStringCellValue()).isEqualTo("=1+1");
            assertThat(row.getCell(1).getNumericCellValue()).isEqualTo(1.5);
            assertThat(row.getCell(2).getStringCellValue()).isEqualTo("12345678901234567");
            assertThat(row.getCell(3).getLocalDateTimeCellValue()).isEqualTo("2026-02-28T00:00:00");
            assertThat(row.getCell(4).getLocalDateTimeCellValue()).isEqualTo("2026-02-28T01:02:03");
            assertThat(row.getCell(4).getCellStyle().getDataFormatString()).endsWith(" hh:mm:ss \\U\\T\\C");
            Row rejected = workbook.getSheet("Отклонённые").getRow(1);
            assertThat(rejected.getCell(0).getNumericCellValue()).isEqualTo(3);
            assertThat(rejected.getCell(3).getStringCellValue()).isEqualTo("no number");
            assertThat(rejected.getCell(4).getStringCellValue()).isEqualTo("a,x");
        }

        FileRef gone = file("2026/may.csv.gz", 2);
        seal(UnitRef.of(gone), List.of(entry(UnitRef.of(gone), gone).withdrawn()));
        FileRef other = file("2026/may.txt", 1);
        LedgerEntry later = entry(UnitRef.of(other), other, rows(other, "2 AS n"))
                .time(LedgerEntry.SEALED, SEALED.plusSeconds(1))
                .build();
        Files.write(hdfs.resolve(later.path()), Ledger.lines(List.of(later)));
        writeFiles(outbox, "ru");
        assertThat(folder.resolve("2026/may.xlsx")).doesNotExist();
        assertThat(folder.resolve("2026/may.txt.csv")).content().endsWith("n\n2\n");

        // The contract asks for something else, and then someone writes into the index.
        publish(2, "{files: [parquet]}");
        writeFiles(outbox, "ru");
        Files.writeString(folder.resolve(".published.json"), "{");
        assertThat(writeFiles(outbox, "ru")).isEqualTo(1);
        try (Stream<Path> all = Files.walk(folder)) {
            assertThat(all.filter(Files::isRegularFile)
                            .map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(".published.json", "may.txt.parquet");
        }
    }

    @Test
    void publishesRejectedRowsWithAndWithoutCodesTogether(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [xlsx], month: day}");
        String english = "'a': 'all files are there' is not an integer; 'b': 'y' is not an integer";
        String cell = "all files are there' is not an integer; 'b': 'y";
        String coded = "{\"code\":\"row.integer\",\"values\":{\"column\":\"a\",\"value\":\"" + cell + "\"}}";
        sealWithReject("a-old.csv", "$$" + english + "$$ AS reason");
        sealWithReject("b-new.csv", "$$" + english + "$$ AS reason, $$" + coded + "$$ AS coded");

        assertThat(round()).isEqualTo(2);
        writeFiles(outbox, "ru");

        try (XSSFWorkbook workbook =
                new XSSFWorkbook(OfficeSchemas.valid(outbox.resolve("wells-north/rows/2026-02.xlsx")))) {
            assertThat(workbook.getSheet("Отклонённые"))
                    .map(row -> row.getCell(4).getStringCellValue())
                    .containsExactly(
                            "Причина",
                            "«a»: «all files are there» – не целое число; «b»: «y» – не целое число",
                            "«a»: «" + cell + "» – не целое число");
        }
    }

    private void sealWithReject(String name, String reason) throws Exception {
        FileRef file = file(name, 1);
        Part rejects = part(
                Part.Kind.QUARANTINE,
                Layout.quarantine(UnitRef.of(file), DAY, 0),
                "SELECT " + of(file) + ", 2::BIGINT AS _row, 3::BIGINT AS line, 'a' AS \"column\", 'type' AS rule,"
                        + " 'x' AS value, 'x,y' AS raw, 'a:type' AS faults, " + reason);
        seal(file, rows(file, "DATE '2026-02-01' AS day"), rejects);
    }

    @Test
    void writesAFileForEachMonthThatTheRowsHave(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [csv, xlsx], month: day}");
        FileRef first = file("a.csv", 1);
        Part rejects = part(
                Part.Kind.QUARANTINE,
                Layout.quarantine(UnitRef.of(first), DAY, 0),
                "SELECT " + of(first) + ", 2::BIGINT AS _row, 3::BIGINT AS line, 'n' AS \"column\", 'type' AS rule,"
                        + " 'x' AS value, 'no number' AS reason, 'a,x' AS raw, 'n:type' AS faults");
        seal(first, rows(first, "unnest([DATE '2026-02-28', DATE '2026-03-01', NULL]) AS day, 1 AS n"), rejects);
        FileRef second = file("b.csv", 1);
        seal(second, rows(second, "DATE '2026-02-01' AS day, 2 AS n"));
        writeFiles(outbox, "en");
        Path folder = outbox.resolve("wells-north/rows");
        assertThat(folder.resolve("2026-02.csv")).content().endsWith("day,n\n2026-02-01,2\n2026-02-28,1\n");
        assertThat(folder.resolve("2026-03.csv")).content().endsWith("day,n\n2026-03-01,1\n");
        assertThat(folder.resolve("undated.csv")).content().endsWith("day,n\n,1\n");
        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(folder.resolve("2026-03.xlsx")))) {
            Row rejected = workbook.getSheet("Rejected").getRow(1);
            assertThat(rejected.getCell(0).getStringCellValue()).isEqualTo("a.csv");
            assertThat(rejected.getCell(1).getNumericCellValue()).isEqualTo(3);
        }

        FileRef corrected = file("a.csv", 2);
        seal(corrected, rows(corrected, "DATE '2026-04-01' AS day, 4 AS n"));
        writeFiles(outbox, "en");
        assertThat(folder.resolve("2026-02.csv")).content().endsWith("day,n\n2026-02-01,2\n");
        assertThat(folder.resolve("2026-03.csv")).doesNotExist();
        assertThat(folder.resolve("2026-04.csv")).exists();

        publish(2, "{files: [csv]}");
        writeFiles(outbox, "en");
        try (Stream<Path> all = Files.list(folder)) {
            assertThat(all.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(".published.json", "a.csv", "b.csv");
        }
    }

    @Test
    void theReaderCannotTakeAllConnections() throws Exception {
        FileRef file = file("a.csv", 1);
        seal(file, rows(file, "1 AS n"));
        round();
        assertThat(read("SELECT rolconnlimit FROM pg_roles WHERE rolname = current_user"))
                .containsExactly("35");
    }

    @Test
    void peopleSeeOnlyTheDatasetsOfTheirRoles() throws Exception {
        FileRef mine = file("a.csv", 1);
        seal(
                UnitRef.of(mine),
                List.of(entry(UnitRef.of(mine), mine, rows(mine, "1 AS n"))
                        .companions(List.of(), Map.of("plan.driver", "Ann"))));
        FileRef secret = new FileRef("zinc", FileRef.idOf("zinc", "b.csv"), 1, "b.csv");
        seal(
                UnitRef.of(secret),
                List.of(entry(UnitRef.of(secret), secret, rows(secret, "2 AS n"))
                        .companions(List.of(), Map.of("plan.driver", "Bob"))));
        round();
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            statement.execute("DROP ROLE IF EXISTS anna");
            statement.execute("CREATE ROLE anna IN ROLE read_wells_north");
            statement.execute("SET ROLE anna");
            assertThat(values(statement, "SELECT n FROM landfall.wells_north")).containsExactly("1");
            assertThat(values(statement, "SELECT name FROM landfall.files")).containsExactly("a.csv");
            assertThat(values(statement, "SELECT value FROM landfall.parameters"))
                    .containsExactly("Ann");
            assertThat(values(statement, "SELECT name FROM landfall.tables")).containsExactly("wells_north");
            assertThatThrownBy(() -> values(statement, "SELECT n FROM landfall.zinc"))
                    .hasMessageContaining("permission denied");
        }
        assertThat(read("SELECT name FROM landfall.files ORDER BY 1")).containsExactly("a.csv", "b.csv");
    }

    @Test
    void datasetsWithLongSimilarNamesHaveRolesOfTheirOwn() throws Exception {
        String stem = "r".repeat(58);
        for (String dataset : List.of(stem, stem + "a", stem + "b")) {
            FileRef file = new FileRef(dataset, FileRef.idOf(dataset, "a.csv"), 1, "a.csv");
            seal(file, rows(file, "1 AS n"));
        }
        round();

        List<String> seen = new ArrayList<>();
        try (Connection owner = connect(PostgresServer.OWNER);
                Statement statement = owner.createStatement()) {
            for (String role : values(statement, "SELECT rolname FROM pg_roles WHERE rolname LIKE 'read_rrr%'")) {
                statement.execute("SET ROLE " + role);
                seen.addAll(values(statement, "SELECT string_agg(dataset, ' ') FROM landfall.files"));
            }
        }
        assertThat(seen).containsExactlyInAnyOrder(stem, stem + "a", stem + "b");
    }

    @Test
    void readersCantChangeAnything() throws Exception {
        round();
        assertThatThrownBy(() -> read("DELETE FROM landfall.files RETURNING 1")).hasMessageContaining("denied");
    }
}
