package io.landfall.cli.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.cli.CommandTree;
import io.landfall.cli.context.LocalContext;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.HistoryLayout;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.Upgrade;
import io.landfall.contract.json.Json;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.RawCopy;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.message.Message;
import io.landfall.contract.settings.Setting;
import io.landfall.contract.store.ContractSet;
import io.landfall.contract.text.Sha256;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.local.system.Home;
import io.landfall.servers.FolderAsHdfs;
import io.landfall.servers.OfficeSchemas;
import io.landfall.totals.jdbc.Queries;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.DateUtil;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files share one part and one raw copy, as small files do. Row r of the v-th file has the amount 10 v + r. */
class ExportCommandTest {
    private static final Instant AT = Instant.parse("2026-04-02T09:30:00Z");
    private static final String CONTRACT = """
            {apiVersion: v3.1.0, kind: DataContract, id: sales, version: 1.0.0, status: active,
             schema: [{name: rows, properties: [{name: item, businessName: Товар, logicalType: string, primaryKey: true},
                                                {name: amount, businessName: Sum, logicalType: integer}]}],
             customProperties: [{property: landfall.senders, value: [{name: Nord, id: North}]},
                                {property: landfall.publish, value: {sameKey: last}}]}
            """;

    @TempDir
    private Path root;

    private Path kept;
    private Path out;
    private final List<Version> versions = new ArrayList<>();

    @BeforeEach
    void storeFiveVersions() throws Exception {
        kept = root.resolve("backups/2026-04-03T03-00-00Z");
        out = root.resolve("out");
        write("backup.json", "{}");
        write(Upgrade.marker(), "");
        write(
                Layout.contractSet(1),
                Json.text(new ContractSet(1, AT, "", List.of(), Map.of("sales", "one"), Optional.empty())));
        write(Layout.contract("sales", "one"), CONTRACT);
        write("raw/all.tar", "-12345");
        store("2026/a.csv", 1, Decision.Status.EDITED);
        store("2026/a.csv", 2, Decision.Status.ACCEPTED);
        store("2026/a.csv", 3, Decision.Status.ACCEPTED);
        store("private.csv", 1, Decision.Status.WITHDRAWN);
        store("../b.csv", 1, Decision.Status.ACCEPTED);
        writePart(2);
        write(
                HistoryLayout.change("sales", 1),
                Json.text(new Change(
                        1,
                        new Change.Cause(Change.Kind.ARRIVAL, "", AT, "web:Anna", Message.NONE, 0),
                        "one",
                        List.of(),
                        versions,
                        List.of(),
                        List.of(new Change.Rows(versions.get(1).id(), RowSet.of(1), RowSet.NONE, RowSet.NONE)),
                        List.of(),
                        Effect.NONE)));
    }

    @Test
    void writesOnlyRowsThatCountAndEachOriginalUnderItsName() throws Exception {
        assertThat(run(0)).contains("sales as of change 1: rows 5, files 3");

        Path sales = out.resolve("sales");
        assertThat(Files.readAllLines(sales.resolve("rows.csv")))
                .map(line -> line.replaceFirst(",\\p{XDigit}{16}-", ","))
                .containsExactly(
                        "Товар,Sum,_sender,_file,_version,_as_of,_row",
                        "'=A1,51,Nord,../b.csv,g1,2026-04-02,1",
                        "'=A2,52,Nord,../b.csv,g1,2026-04-02,2",
                        "'=A2,22,Nord,2026/a.csv,g2,2026-04-02,2",
                        "'=A1,31,Nord,2026/a.csv,g3,2026-04-02,1",
                        "'=A2,32,Nord,2026/a.csv,g3,2026-04-02,2");
        assertThat(sales.resolve("originals/2026/a.csv")).hasContent("3");
        assertThat(sales.resolve("originals/2026/a (2).csv")).hasContent("2");
        assertThat(sales.resolve("originals/_/b.csv")).hasContent("5");
        assertThat(sales.resolve("not-counted/2026/a.csv")).hasContent("1");
        assertThat(sales.resolve("not-counted/private.csv")).doesNotExist();
        assertThat(Files.readString(sales.resolve("contracts/0001-2026-04-02/sales.odcs.yaml")))
                .isEqualTo(CONTRACT);
        assertThat(sales.resolve("files.csv")).content().contains("withdrawn,Nord,0", "counts,Nord,1");
        assertThat(sales.resolve("history.csv")).content().contains("1,2026-04-02 09:30:00+00,web:Anna");
        assertThat(out.toFile().list()).containsExactlyInAnyOrder("sales", "README.txt");
        assertThat(run(2)).contains("is not an empty folder");
    }

    @Test
    void writesWorkbooksWithNumbersAndDatesAndKeepsTextAsText() throws Exception {
        run(0, "--format", "xlsx");

        List<String> rows = new ArrayList<>();
        try (InputStream file = OfficeSchemas.valid(out.resolve("sales/rows.xlsx"));
                XSSFWorkbook book = new XSSFWorkbook(file)) {
            Sheet sheet = book.getSheetAt(0);
            assertThat(sheet.getRow(0))
                    .extracting(Cell::getStringCellValue)
                    .containsExactly("Товар", "Sum", "_sender", "_file", "_version", "_as_of", "_row");
            for (int number = 1; number <= sheet.getLastRowNum(); number++) {
                Row row = sheet.getRow(number);
                assertThat(row.getCell(0).getCellType()).isEqualTo(CellType.STRING);
                assertThat(DateUtil.isCellDateFormatted(row.getCell(5))).isTrue();
                assertThat(row.getCell(5).getLocalDateTimeCellValue()).isEqualTo("2026-04-02T00:00");
                rows.add(row.getCell(0).getStringCellValue() + " "
                        + row.getCell(1).getNumericCellValue());
            }
        }
        assertThat(rows).containsExactly("=A1 51.0", "=A2 52.0", "=A2 22.0", "=A1 31.0", "=A2 32.0");
        assertThat(out.resolve("sales").toFile().list()).contains("files.xlsx", "history.xlsx");
    }

    @Test
    void writesParquetWithTheTypesOfTheRows() throws Exception {
        run(0, "--format", "parquet");

        try (Connection duckdb = DriverManager.getConnection("jdbc:duckdb:")) {
            Queries queries = new Queries(duckdb);
            String rows = " FROM read_parquet(" + QueryFile.literal(out.resolve("sales/rows.parquet")) + ")";
            assertThat(queries.texts("SELECT concat_ws(' ', Товар, Sum, _sender, _file, _row)" + rows))
                    .containsExactly(
                            "=A1 51 Nord ../b.csv 1",
                            "=A2 52 Nord ../b.csv 2",
                            "=A2 22 Nord 2026/a.csv 2",
                            "=A1 31 Nord 2026/a.csv 1",
                            "=A2 32 Nord 2026/a.csv 2");
            assertThat(queries.texts("SELECT concat_ws(' ', typeof(Sum), typeof(_as_of), _as_of)" + rows))
                    .containsOnly("BIGINT DATE 2026-04-02");
            assertThat(queries.texts(
                            "FROM read_parquet(" + QueryFile.literal(out.resolve("sales/files.parquet")) + ")"))
                    .hasSize(5);
        }
    }

    @Test
    void appliesTheKeyToABackupWithoutAHistoryAndReportsMissingOriginals() throws Exception {
        Files.delete(kept.resolve(Upgrade.marker()));
        Files.delete(kept.resolve("raw/all.tar"));

        assertThat(run(0, "--from", root.resolve("backups").toString())).contains("rows 2,", "no longer kept");
        assertThat(out.resolve("sales/rows.csv")).content().contains(",51,", ",52,");
    }

    @Test
    void leavesNothingIfRowsAreMissingOrAnOriginalIsDamaged() throws Exception {
        writePart(1);
        assertThat(run(1)).contains("5 rows count, but its parts have 2");
        write("raw/all.tar", "-12X45");
        assertThat(run(1)).contains("originals/2026/a.csv", "damaged");
        assertThat(out).isEmptyDirectory();
    }

    @Test
    void refusesWrongArguments() throws Exception {
        assertThat(run(2, "--dataset", "sale")).contains("there are: sales");
        assertThat(run(2, "--format", "pdf")).contains("csv, xlsx or parquet");
        assertThat(run(2, "--from", root.toString())).contains("has no backup");
        assertThat(out).doesNotExist();
    }

    private void store(String name, int generation, Decision.Status status) throws IOException {
        int number = versions.size() + 1;
        FileRef file = new FileRef("sales", FileRef.idOf("sales", name), generation, name);
        LedgerEntry entry = LedgerEntry.of(UnitRef.of(file), file)
                .version(1, AT.plusSeconds(number))
                .content(
                        Optional.of(new RawCopy("raw/all.tar", number)), Sha256.hex(new byte[] {(byte) ('0' + number)}))
                .ranges(List.of(new RangeResult(
                        0,
                        0,
                        1,
                        new RowCounts(2, 2, 0, 0),
                        Map.of(),
                        List.of(new Part(Part.Kind.CURATED, "all.parquet", 2, 1)))))
                .time(LedgerEntry.SEALED, AT.plusSeconds(number))
                .build();
        write(entry.path(), Json.text(entry) + "\n");
        Version version = Version.of(entry, Version.Facts.ofSender("North"));
        versions.add(version.with(version.decision().to(status, "")));
    }

    private void writePart(int rows) throws SQLException {
        String files = versions.stream()
                .map(version -> "('" + version.id().replace("-g", "', ") + ", " + (versions.indexOf(version) + 1) + ")")
                .collect(Collectors.joining(", "));
        try (Connection duckdb = QueryFile.duckdb(root.resolve("spill"))) {
            new Queries(duckdb)
                    .update(
                            "COPY (SELECT '=A' || _row AS item, 10 * v + _row AS amount, _file_id, _generation, _row FROM (VALUES "
                                    + files + ") f(_file_id, _generation, v), generate_series(1, " + rows
                                    + ") r(_row)) TO "
                                    + QueryFile.literal(kept.resolve("all.parquet")));
        }
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(kept.resolve(path).getParent());
        Files.writeString(kept.resolve(path), text);
    }

    private String run(int exitCode, String... options) throws IOException {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        try (FolderAsHdfs hdfs = new FolderAsHdfs(kept)) {
            Map<String, String> settings = Map.of(
                    Setting.VAR.variable(), root.resolve("var").toString(),
                    Setting.PORT_WEBHDFS.variable(),
                            Integer.toString(hdfs.address().getPort()));
            assertThat(new CommandTree(new LocalContext(
                                    new Home(root), settings, new Terminal(stream, stream, false, false)))
                            .run(Stream.concat(Stream.of("export", out.toString()), Stream.of(options))
                                    .toArray(String[]::new)))
                    .as(() -> printed.toString(StandardCharsets.UTF_8))
                    .isEqualTo(exitCode);
        }
        return printed.toString(StandardCharsets.UTF_8);
    }
}
