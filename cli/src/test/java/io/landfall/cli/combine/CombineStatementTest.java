package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.CellType;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CombineStatementTest {
    private static final String MONTH = """
            day,item,amount
            @-01,tea,11.50
            @-02,fig,20.25
            @-03,rye,47.00
            @-04,oat,3.10
            Total,,81.85
            =Target,,600.00
            """;

    @TempDir
    private Path root;

    private void file(String name, String text) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("in")).resolve(name), text);
    }

    private void months() throws IOException {
        file("2026-03.csv", MONTH.replace("@", "2026-03"));
        file("2026-04.csv", MONTH.replace("@", "2026-04"));
        file("2026-04 copy.csv", MONTH.replace("@", "2026-04"));
        Files.setLastModifiedTime(root.resolve("in/2026-04.csv"), FileTime.from(Instant.parse("2026-05-01T00:00:00Z")));
    }

    @Test
    void theWorkbookHasTheStatementAndTheLinesThatWereLeftOut() throws IOException {
        months();

        combine("in/all.xlsx");

        Map<String, List<String>> sheets = sheets(root.resolve("in/all.xlsx"));
        assertThat(sheets.keySet()).containsExactly("Rows", "Left out", "Totals");
        assertThat(sheets.get("Left out"))
                .containsSubsequence(
                        "File|Line|Sheet|Reason|A|B|C",
                        "2026-03.csv|7.0||left out, not proven|=Target||600.00",
                        "2026-04.csv|7.0||left out, not proven|=Target||600.00",
                        "2026-03.csv|6.0||sums, proven|Total||81.85",
                        "2026-04 copy.csv|||replaced, or in copies: 5 lines with 681.85 in \"amount\"");
        assertThat(sheets.get("Totals"))
                .containsSequence(
                        "In the files|18.0|2291.1",
                        "left out, not proven|-2.0|-1200.0",
                        "sums, proven|-3.0|-245.55",
                        "replaced, or in copies|-5.0|-681.85",
                        "Counted|8.0|163.7");
        assertThat(combine("in/all.xlsx")).contains("all.xlsx: written by Landfall", "Wrote 8 rows");
    }

    @Test
    void theWorkbookHasTheSumsOfAllThatMayBeAmountsIfNoneLeads() throws IOException {
        file("a.csv", "Day,Boat,Cod,Hake\n2026-05-04,Tern,12,3\n2026-05-19,Skua,7,9\n2026-05-23,Auk,21,4\n");

        combine("all.xlsx");

        assertThat(sheets(root.resolve("all.xlsx")).get("Totals"))
                .containsSequence(Sentences.CANDIDATES, "Column|Sum", "Cod|40.0", "Hake|16.0");
    }

    @Test
    void theLinesThatAConvertedFileLeavesOutHaveTheUnitOfTheColumn() throws IOException {
        file(
                "2026-03.csv",
                """
                day,item,"Amount, thousand RUB"
                2026-03-01,tea,1.5
                2026-03-02,fig,20.25
                2026-03-03,rye,4.7
                2026-03-32,oil,0.6
                """
                        + IntStream.rangeClosed(1, 31)
                                .mapToObj(day -> "2026-03-%02d,oat %d,0.1\n".formatted(day, day))
                                .collect(Collectors.joining())
                        + "Total,,30.15\n");
        file(
                "2026-04.csv",
                "day,item,\"Amount, RUB\"\n2026-04-01,tea,1150\n2026-04-02,fig,2025\n2026-04-03,rye,4700\n");

        assertThat(combine("all.csv"))
                .containsPattern("In the files +68,175(.00)? ")
                .containsPattern("sums, proven +-30,150(.00)? ")
                .containsPattern("rejected +-600(.00)? ")
                .containsPattern("Counted +37,425(.00)? ")
                .doesNotContain("without some of their amounts", "reconcile");
    }

    @Test
    void theJsonNamesTheFilesAndLinesOfEachItem() throws IOException {
        months();

        JsonNode statement =
                new ObjectMapper().readTree(combine("all.csv", "--json")).get("statement");

        assertThat(statement.get("reconciles").asBoolean()).isTrue();
        assertThat(statement.at("/items/0/kind").asText()).isEqualTo("unproven");
        assertThat(statement.at("/items/0/files/1").toString()).isEqualTo("""
                {"file":"2026-04.csv","lines":1,"amounts":["600.00"],"places":[{"entry":0,"sheet":"","lines":"7"}]}""");
    }

    @Test
    void rowsThatALaterFileUpdatesAreReplacedWithTheirOldAmounts() throws IOException {
        file("a.csv", "id,day,amount\nA1,2026-03-01,10.10\nA2,2026-03-02,23.20\nA3,2026-03-03,47.30\n");
        file("b.csv", "id,day,amount\nA3,2026-03-03,52.00\nA4,2026-03-04,7.05\n");

        assertThat(combine("all.xlsx", "--series", "overlapping", "--key", "id"))
                .containsPattern(
                        "In the files +139.65 +5 lines\n +replaced, or in copies +-47.30 +1 line\n +Counted +92.35");
        assertThat(sheets(root.resolve("all.xlsx")).get("Left out"))
                .endsWith("a.csv|4.0||replaced, or in copies|A3|2026-03-03|47.30")
                .hasSize(2);
    }

    @Test
    void givesTheTotalOfSnapshotsBesideAllTheirRows() throws IOException {
        file("2026-03-01.csv", "item,quantity\ntea,10\nfig,27\n");
        file("2026-03-08.csv", "item,quantity\ntea,8\nfig,21\n");

        assertThat(combine("all.csv", "--series", "snapshots", "--sum", "quantity"))
                .containsPattern("Counted +66 +4 rows")
                .contains("only the last one of each sender: 29 in \"quantity\"")
                .doesNotContain("reconcile");
    }

    @Test
    void namesAColumnWithSeveralUnitsAndAFileThatCannotBeRead() throws IOException {
        file("a.csv", "day,amount,currency\n2026-03-01,10.10,EUR\n2026-03-02,23.20,USD\n2026-03-03,4.00,EUR\n");
        file("b.xlsx", "PK\3\4 cut off");

        assertThat(combine("all.csv"))
                .containsPattern("Counted +3 rows")
                .contains("several units: amount.", "since they can't be read: b.xlsx.");
    }

    @Test
    void groupsRejectedRowsByTheirReasons() throws IOException {
        file(
                "a.csv",
                IntStream.rangeClosed(1, 200)
                        .mapToObj(row -> (row % 90 == 0 ? "2026-03-3" + (row / 90 + 1) : "2026-03-1" + row / 21) + ",n"
                                + row + "," + row * row % 97 + ".25" + (row == 150 ? ",1,2\n" : "\n"))
                        .collect(Collectors.joining("", "day,item,amount\n", "")));

        assertThat(combine("all.csv"))
                .containsSubsequence(
                        "Rejected\n",
                        "2 rows, such as a.csv, line 91: 'day': '2026-03-32' is not a date",
                        "1 row: a.csv, line 151: the row has 5 fields");
    }

    /** No cell may be a formula. */
    private static Map<String, List<String>> sheets(Path file) throws IOException {
        Map<String, List<String>> sheets = new LinkedHashMap<>();
        try (InputStream in = OfficeSchemas.valid(file);
                XSSFWorkbook workbook = new XSSFWorkbook(in)) {
            for (Sheet sheet : workbook) {
                List<String> lines = new ArrayList<>();
                for (Row row : sheet) {
                    row.forEach(cell -> assertThat(cell.getCellType()).isNotEqualTo(CellType.FORMULA));
                    lines.add(IntStream.range(0, row.getLastCellNum())
                            .mapToObj(at -> row.getCell(at, Row.MissingCellPolicy.CREATE_NULL_AS_BLANK)
                                    .toString())
                            .collect(Collectors.joining("|")));
                }
                sheets.put(sheet.getSheetName(), lines);
            }
        }
        return sheets;
    }

    private String combine(String result, String... options) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context =
                new ToolContext(root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), false);
        assertThat(VerbLine.literal(new CombineCommand(context, terminal, InputStream.nullInputStream()))
                        .execute(Stream.concat(Stream.of("in", "--yes", "--out", result), Stream.of(options))
                                .toArray(String[]::new)))
                .isIn(0, 3);
        return out.toString(StandardCharsets.UTF_8);
    }
}
