package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.contracts.TryCommand;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.json.Json;
import io.landfall.deployer.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckedFormsTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);

    @TempDir
    private Path root;

    @Test
    void combineAndTryNameTheWrongCellsOfFormsInTheSameWords() throws IOException {
        String form = """
                Depot: %s
                Period: %s 2026

                Indicator;Line code;This month;Year to date
                Wages;10;%d;%d
                Fuel;20;4017;%d
                Total;30;%d;%d
                """;
        file("a.csv", form.formatted("East", "January", 1203, 1203, 4017, 5220, 5220));
        file("b.csv", form.formatted("West", "January", 2950, 2950, 4017, 6967, 6967));
        file("c.csv", form.formatted("East", "February", 1311, 2514, 8034, 5328, 10_548));
        combine(0, "in", "--out", "all.csv", "--strict", "--save-contract", "costs.odcs.yaml");
        file("d.csv", form.formatted("West", "February", 3100, 6550, 8034, 7117, 14_584));
        file("e.csv", form.formatted("East", "March", 1400, 3914, 12_051, 6417, 15_965));
        String year = "cell D5 (\"Wages, 10\", \"Year to date\") has 6550, but the periods of this year give 6050";
        String sum = "cell C7 (\"Total, 30\", \"This month\") has 6417, but its parts give 5417";

        combine(3, "in", "--out", "later.csv", "--strict", "--contract", "costs.odcs.yaml");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains(year, sum);

        assertThat(tried("in/e.csv", "in/d.csv", "in/c.csv", "in/b.csv", "in/a.csv"))
                .containsSubsequence("e.csv", sum, "d.csv", year, "c.csv")
                .doesNotContain("it needs the form");
        assertThat(tried("in/d.csv", "in/a.csv", "--json"))
                .contains("\"year-to-date\",\"state\":\"not-checked\",\"detail\":\"it needs the form for January 2026");
    }

    @Test
    void showsEachSectionWithItsOwnColumnsAndNamesASenderWhoJoinsLater() throws IOException {
        sections("East", "January", 1, 1203.5, 40);
        sections("East", "February", 1, 1310, 47);
        sections("West", "February", 3, 2950, 25);

        combine(0, "in", "--out", "all.csv", "--yes");

        List<String> lines = out.toString(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.strip().replaceAll(" {2,}", "|"))
                .toList();
        assertThat(lines)
                .containsSequence(
                        "Section 1. Costs",
                        "All months|Planned|Paid",
                        "Wages, 10|6,000|5,463.50",
                        "Fuel, 11|2,250|2,086.25",
                        "Rent, 12|4,150|4,055",
                        "",
                        "Section 2. Staff",
                        "All months|People|Women",
                        "Headcount at the start of the month, 20|65|44")
                .anyMatch(line -> line.endsWith("whose first form is later: West (2026-02-01)."));
    }

    @Test
    void namesAnAssumedSumOverSeveralMonthsUntilItIsConfirmed() throws IOException {
        String form = """
                Depot: East
                Period: %s 2026

                Indicator;Line code;Value
                Beds;10;%d
                Patients admitted;20;%d
                Meals issued;30;%d
                """;
        file("a.csv", form.formatted("January", 40, 113, 2071));
        combine(0, "in", "--out", "one.csv", "--yes", "--strict", "--save-contract", "ward.odcs.yaml");
        assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("added over periods");

        file("b.csv", form.formatted("February", 42, 97, 1830));
        combine(0, "in", "--out", "two.csv", "--contract", "ward.odcs.yaml");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("Some lines (Beds, 10) are added over periods in some columns (Value)");
        combine(0, "in", "--out", "two.csv", "--contract", "ward.odcs.yaml", "--json");
        assertThat(Json.mapper().readTree(out.toByteArray()).get("doubts"))
                .singleElement()
                .asString()
                .contains("Some lines (Beds, 10) are added over periods");
        combine(3, "in", "--out", "two.csv", "--contract", "ward.odcs.yaml", "--strict");

        ContractEditor editor = new ContractEditor(Files.readAllBytes(root.resolve("ward.odcs.yaml")));
        ((ObjectNode) editor.property(editor.root(), FixedForm.PROPERTY)).remove("assumed");
        Files.write(root.resolve("ward.odcs.yaml"), editor.document());
        combine(0, "in", "--out", "confirmed.csv", "--contract", "ward.odcs.yaml", "--strict");
        assertThat(out.toString(StandardCharsets.UTF_8)).doesNotContain("added over periods");

        ((ObjectNode) editor.property(editor.root(), FixedForm.PROPERTY)).retain("by");
        Files.write(root.resolve("ward.odcs.yaml"), editor.document());
        combine(0, "in", "--out", "learnt.csv", "--contract", "ward.odcs.yaml");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .as("a form that takes its lines from its first file")
                .contains("Some lines (Beds, 10) are added over periods");
    }

    @Test
    void warnsOfAFurtherTableThatARecommendedAnswerLeavesOut() throws IOException {
        sections("East", "January", 1, 1203.5, 40);
        combine(0, "in", "--out", "one.csv", "--yes", "--strict", "--save-contract", "costs.odcs.yaml");
        for (String depot : List.of("North", "West")) {
            sections(depot, "January", 2 * depot.length(), 2950, 25);
            addRepairs(root.resolve("in/" + depot + " January.xlsx"));
        }
        String loss = "left out figures that are in no section of the form, on these sheets: 'Repairs'";

        combine(0, "in", "--out", "all.csv", "--yes", "--contract", "costs.odcs.yaml");
        assertThat(out.toString(StandardCharsets.UTF_8))
                .containsSubsequence("Left out without proof", "North January.xlsx, West January.xlsx: --yes " + loss);
        combine(3, "in", "--out", "strict.csv", "--yes", "--strict", "--json", "--contract", "costs.odcs.yaml");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("--yes " + loss, "a recommended answer " + loss);
        assertThat(tried("in/West January.xlsx", "--yes")).contains("Warning: ", "--yes " + loss);
    }

    private static void addRepairs(Path file) throws IOException {
        try (XSSFWorkbook book = new XSSFWorkbook(new ByteArrayInputStream(Files.readAllBytes(file)));
                OutputStream written = Files.newOutputStream(file)) {
            fill(
                    book.createSheet("Repairs"),
                    List.of(
                            List.of("Section 3. Repairs"),
                            List.of("Kind", "Line code", "Hours", "Cases"),
                            List.of("Engines", "31", 7771, 13),
                            List.of("Wheels", "32", 8882, 14)));
            book.write(written);
        }
    }

    private void sections(String depot, String month, int size, double wages, int people) throws IOException {
        List<List<?>> rows = List.of(
                List.of("Depot: " + depot),
                List.of("Period: " + month + " 2026"),
                List.of(),
                List.of("Section 1. Costs"),
                List.of("Indicator", "Line code", "Planned", "Paid"),
                List.of("Wages", "10", 1200 * size, wages),
                List.of("Fuel", "11", 450 * size, 417.25 * size),
                List.of("Rent", "12", 830 * size, 811 * size),
                List.of(),
                List.of("Section 2. Staff"),
                List.of("Indicator", "Line code", "People", "Women"),
                List.of("Headcount at the start of the month", "20", people, 11 * size),
                List.of("Hired", "21", 7 * size, 3 * size),
                List.of("Headcount at the end of the month", "22", people + 7 * size, 14 * size));
        Path file = Files.createDirectories(root.resolve("in")).resolve(depot + " " + month + ".xlsx");
        try (XSSFWorkbook book = new XSSFWorkbook();
                OutputStream written = Files.newOutputStream(file)) {
            fill(book.createSheet("Form"), rows);
            book.write(written);
        }
    }

    private static void fill(Sheet sheet, List<List<?>> rows) {
        for (int at = 0; at < rows.size(); at++) {
            Row row = sheet.createRow(at);
            for (Object value : rows.get(at)) {
                Cell cell = row.createCell(row.getPhysicalNumberOfCells());
                if (value instanceof Number number) {
                    cell.setCellValue(number.doubleValue());
                } else {
                    cell.setCellValue(value.toString());
                }
            }
        }
    }

    private void file(String name, String content) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("in")).resolve(name), content);
    }

    private ToolContext context() {
        out.reset();
        return new ToolContext(root, root, root, "", printed, printed, Clock.systemUTC(), false);
    }

    private void combine(int exitCode, String... arguments) {
        int code = VerbLine.literal(new CombineCommand(
                        context(), new Terminal(printed, printed, false, false), new ByteArrayInputStream(new byte[0])))
                .execute(arguments);
        assertThat(code).as(() -> out.toString(StandardCharsets.UTF_8)).isEqualTo(exitCode);
    }

    private String tried(String... arguments) {
        int code = VerbLine.literal(new TryCommand(context()))
                .execute(Stream.concat(Stream.of("costs.odcs.yaml"), Stream.of(arguments))
                        .toArray(String[]::new));
        assertThat(code).as(() -> out.toString(StandardCharsets.UTF_8)).isZero();
        return out.toString(StandardCharsets.UTF_8);
    }
}
