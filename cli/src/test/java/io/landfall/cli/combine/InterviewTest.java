package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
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
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InterviewTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: crates
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: day, physicalName: Day, logicalType: date}
                  - {name: fruit, physicalName: Fruit, logicalType: string}
                  - {name: crates, physicalName: Crates, logicalType: integer}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: additions}
            """;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @TempDir
    private Path root;

    /** Most rows of June stand below a second header, so no answer is recommended. */
    @BeforeEach
    void writeFiles() throws IOException {
        Files.writeString(root.resolve("crates.odcs.yaml"), CONTRACT);
        Path in = Files.createDirectory(root.resolve("in"));
        Files.writeString(in.resolve("may.csv"), "Day,Fruit,Crates\n2026-05-01,Plum,12\n");
        Files.writeString(in.resolve("june.csv"), """
                Day,Fruit,Crates
                2026-06-01,Plum,14
                2026-06-02,Plum,19

                Picked on,Sort,Boxes
                2026-06-03,Pear,7
                2026-06-04,Pear,11
                2026-06-05,Pear,5
                """);
    }

    private JsonNode combine(int exitCode, String typed, String options) throws IOException {
        return run(exitCode, typed, "--contract crates.odcs.yaml " + options);
    }

    private JsonNode run(int exitCode, String typed, String options) throws IOException {
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context =
                new ToolContext(root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), true);
        ByteArrayInputStream keyboard = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
        int code = VerbLine.literal(new CombineCommand(context, terminal, keyboard))
                .execute(("in --out all.csv " + options).split(" ", -1));
        assertThat(code).as(err.toString(StandardCharsets.UTF_8)).isEqualTo(exitCode);
        return new ObjectMapper().readTree(out.toString(StandardCharsets.UTF_8));
    }

    @Test
    void yesLeavesAQuestionWithoutARecommendationOpen() throws IOException {
        JsonNode result = combine(3, "", "--json --yes");

        assertThat(result.get("rows").asInt()).isEqualTo(1);
        assertThat(result.get("answers").toString()).isEqualTo("[null]");
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("No answer is recommended");
    }

    @Test
    void anAnswerThatAPersonTypedIsNoCauseForAWarning() throws IOException {
        Files.writeString(root.resolve("in/june.csv"), """
                Day,Fruit,Crates
                2026-06-01,Plum,14
                2026-06-02,Plum,19
                2026-06-03,Pear,8
                Total,,41
                Target,,600
                """);

        assertThat(combine(0, "", "--json --yes").get("warnings").toString()).contains("line 6 (Target | 600)");
        out.reset();
        JsonNode typed = combine(0, "yes\n", "--json");

        assertThat(typed.get("rows").asInt()).isEqualTo(4);
        assertThat(typed.get("warnings")).isEmpty();
    }

    @Test
    void enterChoosesNothingIfNoAnswerIsRecommended() throws IOException {
        JsonNode result = combine(0, "\n1\n", "--json");

        assertThat(result.get("rows").asInt()).isEqualTo(3);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("Your answer, 1 to 3: ", "Type the number")
                .doesNotContain("[Enter");
    }

    @Test
    void aQuestionOfTheDraftIsNotPutAgainForASheet() throws IOException {
        Files.delete(root.resolve("in/may.csv"));
        Files.delete(root.resolve("in/june.csv"));
        writeYear(2024, "Crates");
        writeYear(2025, "Crates", "Price");

        JsonNode result = run(0, "", "--json --yes");

        assertThat(result.get("questions").valueStream().map(JsonNode::asText))
                .filteredOn(text -> text.contains("written only once"))
                .hasSize(1);
        // Two years of two months, each with five days of three fruits.
        assertThat(Files.readAllLines(root.resolve("all.csv")))
                .filteredOn(line -> line.matches("202[45]-0[12]-1\\d,.*"))
                .hasSize(60);
    }

    /** A sheet for each month, in which only the first row of a day has its date. */
    private void writeYear(int year, String... figures) throws IOException {
        List<String> fruits = List.of("Plum", "Pear", "Fig");
        try (XSSFWorkbook book = new XSSFWorkbook();
                OutputStream file = Files.newOutputStream(root.resolve("in/" + year + ".xlsx"))) {
            for (int month = 1; month <= 2; month++) {
                Sheet sheet = book.createSheet("0" + month);
                Row header = sheet.createRow(0);
                header.createCell(0).setCellValue("Day");
                header.createCell(1).setCellValue("Fruit");
                for (int figure = 0; figure < figures.length; figure++) {
                    header.createCell(2 + figure).setCellValue(figures[figure]);
                }
                for (int at = 0; at < 15; at++) {
                    Row row = sheet.createRow(at + 1);
                    if (at % 3 == 0) {
                        row.createCell(0).setCellValue(year + "-0" + month + "-" + (13 + at / 3));
                    }
                    row.createCell(1).setCellValue(fruits.get(at % 3));
                    for (int figure = 0; figure < figures.length; figure++) {
                        row.createCell(2 + figure).setCellValue(100 + (year + 7 * at + 11 * month + 13 * figure) % 53);
                    }
                }
            }
            book.write(file);
        }
    }
}
