package io.landfall.publish;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.Part;
import io.landfall.publish.folder.FolderTarget;
import io.landfall.publish.ledger.PublishLedger;
import io.landfall.servers.OfficeSchemas;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names and values that a target can't take as they are. */
class NamesAndValuesTest extends PublishedRowsFixture {
    private static final String A63 = "a".repeat(63);

    /** 9,600 characters that do not compress. */
    private static final String LONG_TEXT =
            "(SELECT string_agg(md5(range::VARCHAR), '' ORDER BY range) FROM range(300))";

    private void load(FileRef file, String select) throws Exception {
        seal(file, rows(file, select));
        assertThat(round()).as("units published of %s", file).isPositive();
    }

    private void loadWithPhases(FileRef file) throws Exception {
        String phases = Layout.table(UnitRef.of(file), DAY, 1, "phases");
        seal(file, rows(file, "1 AS n"), part(Part.Kind.TABLE, phases, "SELECT 2 AS n, " + of(file)));
        round();
    }

    /** Removes what release 1.0 did not have. */
    private static void forgetNames() throws Exception {
        execute("DROP TABLE landfall._columns; ALTER TABLE landfall.tables DROP full_name");
    }

    @Test
    void renamesSystemColumns() throws Exception {
        String others =
                "3 AS xmax, 4 AS cmin, 5 AS cmax, 6 AS ctid, 7 AS tableoid, 8 AS \"?'%s\", 9 AS chosen, 0 AS part";
        load(file("a.csv", 1), "1 AS xmin, 2 AS xmin_, " + others);
        load(file("b.csv", 1), "11 AS xmin, " + others);
        assertThat(read("SELECT xmin_$2, xmin_, concat(xmax_, cmin_, cmax_, ctid_, tableoid_, \"?'%s\", chosen, part)"
                        + " FROM landfall.wells_north ORDER BY 1"))
                .containsExactly("1|2|34567890", "11|null|34567890");
    }

    @Test
    void keepsLongNamesApartWhateverTheirOrderAndType() throws Exception {
        load(file("a.csv", 1), "1 AS %1$sx, 2 AS %1$sy, 3 AS %2$s".formatted(A63, "я".repeat(40)));
        load(file("b.csv", 1), "22 AS %1$sy, 'one' AS %1$sx, 33 AS %2$s".formatted(A63, "я".repeat(40)));
        assertThat(read("SELECT %s, %2$s$2, %2$s$3, %3$s FROM landfall.wells_north ORDER BY _file"
                        .formatted(A63, "a".repeat(61), "я".repeat(31))))
                .containsExactly("1|2|null|3", "null|22|one|33");
        assertThat(read("SELECT full_name FROM landfall._columns WHERE name LIKE '%$2'"))
                .containsExactly(A63 + "y");
    }

    @Test
    void goesOnUnderTheNamesOfRelease10() throws Exception {
        round();
        forgetNames();
        execute("""
                CREATE TABLE landfall.%1$sb (%1$sx integer, n integer, _file integer, _row bigint, n_text text);
                INSERT INTO landfall.tables VALUES ('%1$sb', '%1$sb');
                CREATE VIEW landfall.mine AS SELECT %1$sx, n, n_text FROM landfall.%1$sb
                """.formatted(A63));
        load(fileOf(A63 + "b", "a.csv"), "1 AS " + A63 + "x, 'x' AS n");
        assertThat(read("SELECT * FROM landfall.mine")).containsExactly("1|null|x");
    }

    @Test
    void givesEachTableANameOfItsOwn() throws Exception {
        loadWithPhases(fileOf("wells", "a.csv"));
        load(fileOf("wells-phases", "a.csv"), "3 AS n");
        load(fileOf("file-numbers", "a.csv"), "4 AS n");
        loadWithPhases(fileOf(A63 + "x", "a.csv"));
        load(fileOf(A63 + "y", "a.csv"), "5 AS n");
        load(fileOf(A63 + "y", "b.csv"), "6 AS n");
        List<String> sums = new ArrayList<>();
        String cut = "a".repeat(61);
        for (String table : List.of("wells_phases", "wells_phases$2", "file_numbers$2", A63, cut + "$2", cut + "$3")) {
            sums.addAll(read("SELECT sum(n) FROM landfall." + table));
        }
        assertThat(sums).containsExactly("2", "3", "4", "1", "2", "11");
    }

    @Test
    void separatesDatasetsThatRelease10WroteIntoOneTable() throws Exception {
        loadWithPhases(fileOf("wells", "a.csv"));
        load(fileOf("wells-phases", "a.csv"), "3 AS n");
        forgetNames();
        execute("""
                INSERT INTO landfall.wells_phases SELECT * FROM landfall.wells_phases$2;
                DROP TABLE landfall.wells_phases$2;
                DELETE FROM landfall.tables WHERE dataset = 'wells-phases'
                """);
        assertThat(round()).isEqualTo(1);
        assertThat(read("SELECT n FROM landfall.wells_phases")).containsExactly("2");
        assertThat(read("SELECT n FROM landfall.wells_phases$2")).containsExactly("3");
    }

    @Test
    void replacesNulAndShortensNamesOfParameters() throws Exception {
        FileRef file = file("a\0\uD800.csv", 1);
        Part rejects = part(
                Part.Kind.QUARANTINE,
                Layout.quarantine(UnitRef.of(file), DAY, 0),
                "SELECT " + of(file) + ", 2 AS _row, 3 AS line, 'n' AS \"column\", 'type' AS rule,"
                        + " 'x' || chr(0) AS value, value AS reason, value AS raw");
        String name = IntStream.range(0, 3_000).mapToObj(Integer::toString).collect(Collectors.joining());
        seal(
                UnitRef.of(file),
                List.of(entry(UnitRef.of(file), file, rows(file, "'a' || chr(0) || 'b' AS n"), rejects)
                        .companions(List.of(), Map.of("plan." + name + "a", "\0", "plan." + name + "b", "\0"))));
        round();
        assertThat(read("SELECT n, value, record, name FROM landfall.wells_north, landfall.rejects, landfall.files"))
                .containsExactly("a\uFFFDb|x\uFFFD|x\uFFFD|a\uFFFD?.csv");
        assertThat(read("SELECT length(name), value FROM landfall.parameters"))
                .containsExactly("2000|\uFFFD", "2000|\uFFFD");
    }

    @Test
    void storesTimesOutOfRangeAsInfinity() throws Exception {
        load(file("a.csv", 1), """
                DATE '4714-11-24 (BC)' AS a, a - 1 AS b, DATE '5874897-12-31' AS c, c + 1 AS d,
                a::TIMESTAMP AS e, e - INTERVAL 1 MICROSECOND AS f, TIMESTAMPTZ '290000-01-01 (BC) 00:00:00+00' AS g,
                TIMESTAMP '294246-12-31' AS h, TIME '24:00:00' AS i""");
        assertThat(read("SELECT a, b, c, d, e, f, g, h, i FROM landfall.wells_north"))
                .containsExactly(
                        "4714-11-24 BC|-infinity|5874897-12-31|infinity|4714-11-24 00:00:00 BC|-infinity|-infinity"
                                + "|294246-12-31 00:00:00|24:00:00");
    }

    @Test
    void comparesKeysThatAreTooLongForAUniqueIndex() throws Exception {
        publish(1, "{sameKey: last}");
        load(file("a.csv", 1), "'short' AS n, 1 AS v");
        load(file("b.csv", 1), LONG_TEXT + " || 'x' AS n, 2 AS v");
        load(file("c.csv", 1), LONG_TEXT + " || 'y' AS n, 3 AS v");
        load(file("d.csv", 1), LONG_TEXT + " || 'x' AS n, 4 AS v");
        String rows = "SELECT length(n), v FROM landfall.wells_north ORDER BY v";
        assertThat(read(rows)).containsExactly("5|1", "9601|3", "9601|4");
        publish(2, "{sameKey: first}");
        round();
        assertThat(read(rows)).containsExactly("5|1", "9601|2", "9601|3");
    }

    @Test
    void comparesKeysOfManyColumnsAndOfRenamedOnes() throws Exception {
        List<String> key = new ArrayList<>(List.of("xmin", "ctid", A63 + "x", A63 + "y"));
        IntStream.range(0, 30).forEach(i -> key.add("k" + i));
        publish(
                1,
                "{sameKey: reject}",
                key.stream()
                        .map(name -> "{name: " + name + ", logicalType: integer, required: true, primaryKey: true}")
                        .collect(Collectors.joining(", ")));
        String ones = key.stream().map(name -> "1 AS " + name + ", ").collect(Collectors.joining());
        load(file("a.csv", 1), ones + "1 AS v");
        load(file("b.csv", 1), ones + "2 AS v");
        load(file("c.csv", 1), ones.replace("1 AS k29", "2 AS k29") + "3 AS v");
        assertThat(read("SELECT v FROM landfall.wells_north ORDER BY v")).containsExactly("1", "3");
        assertThat(read("SELECT name FROM landfall.rejects JOIN landfall.files USING (_file)"))
                .containsExactly("b.csv");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"7, '7'", "7, 7.00", "DATE '2026-01-02', '2026-01-02'"})
    void comparesAKeyWhoseTypeHasChanged(String before, String after) throws Exception {
        publish(1, "{sameKey: last}");
        load(file("a.csv", 1), before + " AS n, 1 AS v");
        load(file("b.csv", 1), after + " AS n, 2 AS v");
        assertThat(read("SELECT v FROM landfall.wells_north")).containsExactly("2");
        withdraw(file("b.csv", 2));
        round();
        assertThat(read("SELECT v FROM landfall.wells_north")).containsExactly("1");
    }

    private void write(Path outbox, String name, String select) throws Exception {
        seal(file(name, 1), rows(file(name, 1), select));
        PublishLedger ledger = new PublishLedger(files.client());
        ledger.round(new FolderTarget(outbox, "en"));
        assertThat(ledger.problems()).isEmpty();
    }

    @Test
    void givesEachFileAValidNameInTheOutbox(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [csv]}");
        String longest = "x".repeat(250);
        List<String> names = List.of(
                "a.txt",
                "A.txt",
                "a.csv/b.txt",
                "c.csv/d.txt",
                "c.txt",
                "api:x/../../../e",
                longest + "1.csv",
                longest + "2.csv",
                "api:" + "deep/".repeat(900) + "f");
        for (int i = 0; i < names.size(); i++) {
            write(outbox, names.get(i), i + " AS n");
        }
        Path folder = outbox.resolve("wells-north/rows");
        List<String> found = new ArrayList<>();
        try (Stream<Path> all = Files.walk(outbox)) {
            for (Path file : all.filter(path -> Files.isRegularFile(path) && !path.endsWith(".published.json"))
                    .toList()) {
                found.add(Files.readAllLines(file).get(1) + " "
                        + folder.relativize(file).toString().replaceAll("[0-9a-f]{16}", "#"));
            }
        }
        assertThat(found)
                .containsExactlyInAnyOrder(
                        "0 a.csv",
                        "1 A.txt.csv",
                        "2 a.csv_b.txt-#.csv",
                        "3 c.csv/d.csv",
                        "4 c.txt.csv",
                        "5 api:x/__/__/__/e.csv",
                        "6 " + "x".repeat(230) + "~#.csv",
                        "7 " + "x".repeat(230) + "~#.csv",
                        "8 api:" + "deep_".repeat(45) + "d~#.csv");
    }

    @Test
    void sortsRowsThatSqlStoredInAnotherOrder(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [csv]}");
        FileRef file = file("a.csv", 1);
        seal(
                file,
                part(
                        Part.Kind.CURATED,
                        Layout.curated(UnitRef.of(file), DAY, 0),
                        "SELECT n, n AS _row, " + of(file) + " FROM unnest([1, 3, 2]) AS input (n)"));
        new PublishLedger(files.client()).round(new FolderTarget(outbox, "en"));
        assertThat(outbox.resolve("wells-north/rows/a.csv")).content().endsWith("n\n1\n2\n3\n");
    }

    @Test
    void writesAsTextWhatNoCellOfAWorkbookCanHold(@TempDir Path outbox) throws Exception {
        publish(1, "{files: [xlsx, csv, parquet]}");
        write(outbox, "a.csv", """
                'a' || chr(0) AS a, repeat('x', 32765) || '😀😀' AS b, 'NaN'::DOUBLE AS c, DATE '10000-01-01' AS d,
                DATE 'infinity' AS e, TIMESTAMP '-infinity' AS f, TIMESTAMPTZ 'infinity' AS g, TIME '24:00:00' AS h,
                ' padded ' AS i, '_x0041_' AS j, TIME '01:02:03' AS k""");
        try (XSSFWorkbook workbook = new XSSFWorkbook(OfficeSchemas.valid(outbox.resolve("wells-north/rows/a.xlsx")))) {
            assertThat(workbook.getSheet("Rows").getRow(1).cellIterator())
                    .toIterable()
                    .extracting(cell -> cell.getColumnIndex() < 10
                            ? cell.getStringCellValue()
                            : cell.getLocalDateTimeCellValue().toLocalTime().toString())
                    .containsExactly(
                            "a\uFFFD",
                            "x".repeat(32_765) + "…",
                            "NaN",
                            "+10000-01-01",
                            "infinity",
                            "-infinity",
                            "infinity",
                            "23:59:59.999999",
                            " padded ",
                            "_x0041_",
                            "01:02:03");
        }
    }
}
