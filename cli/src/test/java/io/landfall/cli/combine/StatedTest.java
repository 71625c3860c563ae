package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.contracts.DraftCommand;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatedTest {
    private static final String HEADER = "Day,Boat,Crates,Amount\n";

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private Optional<String> typed = Optional.empty();

    @TempDir
    private Path root;

    @BeforeEach
    void writeFiles() throws IOException {
        Files.createDirectory(root.resolve("in"));
        file("catch 2026-05.csv", HEADER + "2026-05-04,Tern,12,310.50\n2026-05-19,Skua,7,95.25\n");
        file("catch 2026-06.csv", HEADER + "2026-06-02,Gull,9,120.00\n2026-06-23,Auk,21,44.10\n");
    }

    private void file(String name, String content) throws IOException {
        Files.writeString(root.resolve("in").resolve(name), content);
    }

    /** Returns the standard output. */
    private String run(int exitCode, String verb, String... arguments) {
        out.reset();
        err.reset();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context = new ToolContext(
                root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), typed.isPresent());
        ByteArrayInputStream keyboard =
                new ByteArrayInputStream(typed.orElse("").getBytes(StandardCharsets.UTF_8));
        int code = VerbLine.literal(
                        verb.equals("draft")
                                ? new DraftCommand(context)
                                : new CombineCommand(context, terminal, keyboard))
                .setExecutionExceptionHandler((failure, command, parsed) -> terminal.report(failure))
                .execute(arguments);
        assertThat(code).as(errors()).isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8);
    }

    private String combine(int exitCode, String options) {
        return run(exitCode, "combine", ("in " + options).split(" ", -1));
    }

    private JsonNode json(int exitCode, String options) throws IOException {
        return new ObjectMapper().readTree(combine(exitCode, "--json " + options));
    }

    private String errors() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void addsUpOnlyTheStatedColumns() throws IOException {
        assertThat(json(0, "--out all.parquet --sum CRATES").findValuesAsText("total"))
                .startsWith("null", "null", "49", "null");
        assertThat(json(0, "--out all.parquet --sum none").findValuesAsText("total"))
                .containsOnly("null");
        assertThat(run(0, "draft", "in/catch 2026-05.csv", "--sum", "Crates")).containsPattern("sums: \\[crates]");
    }

    @Test
    void draftsSendersFromTheFoldersOfItsFiles() throws IOException {
        String[] paths = new String[30];
        for (int pier = 0; pier < paths.length; pier++) {
            paths[pier] = "in/Pier " + pier + "/catch.csv";
            Files.createDirectory(root.resolve("in/Pier " + pier));
            Files.writeString(
                    root.resolve(paths[pier]),
                    HEADER + "2026-05-04,Tern,12,3" + pier + ".50\n2026-05-19,Skua,7,9" + pier + ".25\n");
        }

        DatasetContract draft =
                ContractReader.read("catch.odcs.yaml", run(0, "draft", paths).getBytes(StandardCharsets.UTF_8));

        assertThat(draft.dataset()).isEqualTo("catch");
        assertThat(draft.senders().names()).hasSize(30).contains("Pier 0", "Pier 29");
    }

    @Test
    void namesTheOptionIfNoColumnIsAddedUp() throws IOException {
        file("catch 2026-05.csv", "Day,Boat,Draught,Heel\n2026-05-04,Tern,12,3\n2026-05-19,Skua,7,9\n");
        file("catch 2026-06.csv", "Day,Boat,Draught,Heel\n2026-06-02,Gull,9,1\n2026-06-23,Auk,21,4\n");

        assertThat(combine(0, "--out all.parquet")).contains("No column is added up", "--sum");
        assertThat(json(0, "--out all.parquet").get("notes").toString()).contains("--sum");
        assertThat(combine(0, "--out all.parquet --sum Heel")).doesNotContain("--sum");
    }

    @Test
    void showsTheSumsOfAllThatMayBeAmountsIfNoneLeads() throws IOException {
        String header = "Day,Boat,Cod,Hake,Price,Berth No\n";
        file("catch 2026-05.csv", header + "2026-05-04,Tern,12,3,2.50,4\n2026-05-19,Skua,7,9,3.10,1\n");
        file("catch 2026-06.csv", header + "2026-06-02,Gull,9,1,2.75,2\n2026-06-23,Auk,21,4,2.90,4\n");

        JsonNode result = json(0, "--out all.parquet");
        assertThat(result.get("candidates").findValuesAsText("column")).containsExactly("Cod", "Hake");
        assertThat(result.get("candidates").findValuesAsText("sum")).containsExactly("49", "17");
        assertThat(result.get("columns").findValues("total")).allMatch(JsonNode::isNull);
        assertThat(combine(0, "--out all.parquet")).containsSubsequence("none is the total", "Cod: 49", "Hake: 17");

        typed = Optional.of("sum\n2\n\n");
        assertThat(combine(0, "--out all.parquet")).doesNotContain("none is the total");
        assertThat(errors()).containsSubsequence("Cod: 49", "Hake: 17", "2) Hake", "The total is 17 for Hake.");
    }

    @Test
    void theLargestRunningCountIsTheTotalOfSnapshots() throws IOException {
        file("catch 2026-05.csv", "Bay,Deaths,Confirmed\nNorth,3,40\nSouth,9,75\n");
        file("catch 2026-06.csv", "Bay,Deaths,Confirmed\nNorth,5,62\nSouth,11,90\n");
        typed = Optional.of("\n");

        combine(0, "--out all.parquet --series snapshots");

        assertThat(errors()).contains("The totals are 152 for Confirmed");
    }

    /** Each month's file has three boats with 1, 2 and 4 times its figure, so its sum is 7 times that. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Fuel YTD        | 2025-09:310 2025-12:420 2026-03:95 2026-06:201  | 4347 | (last value of each year)
            Year to date    | 2025-09:310 2025-12:420 2026-03:95 2026-06:201  | 4347 | (last value of each year)
            Fuel YTD        | 2025-09:210 2025-12:320 2026-03:431 2026-06:101 | 707  | (last value)
            Cumulative fuel | 2025-09:210 2025-12:320 2026-03:431 2026-06:540 | 3780 | (last value)
            """)
    void aYearToDateTakesItsLastValueInEachCalendarYear(String header, String months, int total, String rule)
            throws IOException {
        Files.delete(root.resolve("in/catch 2026-05.csv"));
        Files.delete(root.resolve("in/catch 2026-06.csv"));
        for (String month : months.split(" ", -1)) {
            int figure = Integer.parseInt(month.substring(8));
            file(
                    "fuel " + month.substring(0, 7) + ".csv",
                    "Boat,%s\nTern,%d\nSkua,%d\nGull,%d\n".formatted(header, figure, 4 * figure, 2 * figure));
        }

        assertThat(json(0, "--yes --out all.parquet").at("/columns/1/total").asDouble())
                .isEqualTo(total);
        assertThat(combine(0, "--yes --out all.parquet --series additions")).contains(header + " " + rule);
    }

    @Test
    void findsAHeaderWhoseNamesAreQuantities() throws IOException {
        for (int month = 5; month <= 6; month++) {
            StringBuilder text = new StringBuilder("Day");
            for (int size = 1; size <= 12; size++) {
                text.append(',').append(size * size).append(month == 5 ? "kg" : " kg");
            }
            text.append("\n,ant,bee,cod,dab,eel,fox,gnu,hen,ibis,jay,koi,lark\n");
            for (int day = 10; day < 20; day++) {
                text.append("2026-0" + month + "-" + day + ("," + day * month + ".25").repeat(12) + "\n");
            }
            file("catch 2026-0" + month + ".csv", text.toString());
        }

        JsonNode result = json(0, "--yes --out all.parquet");

        assertThat(result.get("rows").asInt()).isEqualTo(20);
        assertThat(result.at("/columns/0/header").asText()).isEqualTo("Day");
    }

    @Test
    void aDraftSaysThatItsSeriesIsAssumedAndSucceeds() throws IOException {
        String rows = "2026-07-01,Tern,%d\n2026-07-02,Skua,%d\n2026-07-03,Gull,%d\n2026-07-04,Auk,%d\n";
        file("scale 1.csv", "Day,Boat,Amount\n" + rows.formatted(310, 95, 120, 44));
        file("scale 2.csv", "Day,Boat,Amount\n" + rows.formatted(72, 415, 38, 260));

        run(0, "draft", "in/scale 1.csv", "in/scale 2.csv");

        assertThat(errors()).contains("To decide, add --series.");
    }

    @Test
    void aTableWithoutTheStatedColumnKeepsItsSums() throws IOException {
        file("fuel.csv", "Pump,Supplier,Cost\nEast,Brine,40.50\nWest,Kelp,17.25\n");

        assertThat(json(0, "--out all.parquet --sum Crates")
                        .at("/furtherTables/0/columns/2/total")
                        .asText())
                .isEqualTo("57.75");
    }

    @Test
    void namesTheColumnsThatThereAre() {
        combine(2, "--out all.parquet --sum Boat");
        assertThat(errors()).contains("--sum Boat: is not one of the columns of numbers: \"Crates\", \"Amount\"");
        combine(2, "--out all.parquet --key Day,Boat");
        assertThat(errors()).contains("\"Day\", \"Boat\", \"Crates\", \"Amount\"", "repeat --key");
        run(2, "draft", "in/catch 2026-05.csv", "--key", "Ship");
        assertThat(errors()).contains("--key Ship: is not one of the columns");
        assertThat(root.resolve("all.parquet")).doesNotExist();
    }

    @Test
    void showsWhatItUnderstoodAndWritesAfterEnter() {
        typed = Optional.of("\n");
        combine(0, "--out all.parquet");

        assertThat(errors())
                .containsSubsequence(
                        "4 rows and 4 columns from 2 files",
                        "Each file adds its rows.",
                        "The date of a row is in \"Day\".",
                        "one sender",
                        "no key",
                        "The total is 569.85 for Amount.",
                        "Press Enter to write all.parquet");
        assertThat(root.resolve("all.parquet")).exists();
    }

    @Test
    void aPersonChangesTheSumsBeforeAnythingIsWritten() throws IOException {
        typed = Optional.of("what\nsum\n7\n1\n\n");

        assertThat(combine(0, "--out all.parquet --save-contract catch.odcs.yaml"))
                .containsPattern("Total +4 +49\n");
        assertThat(errors()).containsSubsequence("569.85 for Amount", "1) Crates", "The total is 49 for Crates.");
        assertThat(Files.readString(root.resolve("catch.odcs.yaml"))).contains("sums: [crates]");
    }

    @Test
    void doesNotStopForProgramsOrWithYes() {
        typed = Optional.of("sum\n1\n\n");
        for (String option : List.of("--json", "--yes --save-contract c.odcs.yaml", "--contract c.odcs.yaml")) {
            assertThat(combine(0, "--out all.parquet " + option)).contains("569.85");
            assertThat(errors()).doesNotContain("Press Enter");
        }
    }

    /** July has 50 good rows of 1.00, two rows with a wrong date, and one with a wrong amount. */
    private void addFaults() throws IOException {
        file(
                "catch 2026-07.csv",
                IntStream.range(0, 50)
                        .mapToObj(row -> "2026-07-" + (10 + row % 20) + ",Boat " + row + ",3,1.00\n")
                        .collect(Collectors.joining(
                                "",
                                HEADER,
                                "2026-07-41,Tern,2,1200.40\n2026-07-52,Auk,2,30.10\n2026-07-30,Gull,2,1.2.3\n")));
        file("=catch 2026-08.csv", "OFXHEADER:100\nDATA:OFXSGML\n\n<OFX>\n<TRNAMT>-4.50\n</OFX>\n");
    }

    @Test
    void theTotalStandsBesideWhatIsMissing() throws IOException {
        addFaults();

        assertThat(combine(3, "--out all.parquet --yes"))
                .contains("619.85\n  Missing: 1 file that can't be read; "
                        + "3 rejected rows with 1,230.50 in \"Amount\", not counting 1 unreadable value.\n");
        assertThat(json(3, "--out all.parquet --yes").get("missing"))
                .hasToString("{\"waitingFiles\":0,\"refusedFiles\":1,\"filesInOtherTables\":0,\"rejectedRows\":3,"
                        + "\"amounts\":[{\"column\":\"Amount\",\"amount\":\"1230.50\",\"unreadableRows\":1}]}");
    }

    @Test
    void theWorkbookHasFiltersAndALastSheetWithTotalsAndFiles() throws IOException {
        addFaults();
        combine(3, "--out in/all.xlsx --yes");

        assertThat(json(3, "--out in/all.xlsx --yes").get("leftOut").toString())
                .contains("all.xlsx: written by Landfall");
        try (FileSystem workbook = OfficeSchemas.validParts(root.resolve("in/all.xlsx"))) {
            assertThat(Files.readString(workbook.getPath("xl/workbook.xml")))
                    .containsSubsequence("name=\"Rows\"", "name=\"Totals\"");
            assertThat(Files.readString(workbook.getPath("xl/worksheets/sheet1.xml")))
                    .contains("<autoFilter ref=\"A1:F55\"");
            String totals = Files.readString(workbook.getPath("xl/worksheets/sheet2.xml"));
            assertThat(totals).doesNotContain("<f>");
            assertThat(totals.replaceAll("(<[^>]*>)+", "|"))
                    .containsSubsequence(
                            "|Month|Rows|Amount|2026-05|2|405.75|2026-06|2|164.10|2026-07|50|50.00|Total|54|619.85|Missing: 1 file",
                            "|catch 2026-05.csv|2|405.75|0|",
                            "|catch 2026-07.csv|50|50.00|3|",
                            "|=catch 2026-08.csv|Missing: ");
        }
    }

    @Test
    void eachTotalNamesTheFilesOfOtherTables() throws IOException {
        file("fuel.csv", "Pump,Supplier,Cost\nEast,Brine,40.50\nWest,Kelp,17.25\n");
        String lacking = "Not in this table: 1 file with other headers (fuel.csv).";

        assertThat(combine(0, "--out all.xlsx --yes"))
                .contains("569.85\n  " + lacking, "57.75\n  Not in this table: 2 files");
        try (FileSystem workbook = OfficeSchemas.validParts(root.resolve("all.xlsx"))) {
            assertThat(Files.readString(workbook.getPath("xl/worksheets/sheet2.xml"))
                            .replaceAll("(<[^>]*>)+", "|"))
                    .contains("|569.85|" + lacking, "|fuel.csv|In another table|see all.");
        }
    }

    @Test
    void refusesAnUnknownSeriesAndStatementsBesideAContract() {
        combine(2, "--out all.parquet --series monthly");
        assertThat(errors()).contains("--series monthly: must be additions,");
        combine(2, "--out all.parquet --series snapshots --contract catch.odcs.yaml");
        assertThat(errors()).contains("can't be used with --contract");
    }
}
