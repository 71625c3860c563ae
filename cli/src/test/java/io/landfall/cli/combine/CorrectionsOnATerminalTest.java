package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.cli.context.RootLine;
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
import org.apache.poi.hssf.usermodel.HSSFWorkbook;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.ss.usermodel.Workbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a person types in one run of {@code combine} holds in the next. The rows are counted by hand. */
class CorrectionsOnATerminalTest {
    private static final String HEADER = "Day,Fruit,Crates\n";
    private static final String MAY = HEADER + """
            2026-05-01,Plum,112
            2026-05-02,Pear,347
            2026-05-03,Fig,58
            2026-05-04,Plum,91
            2026-05-05,Lime,263
            2026-05-06,Pear,174
            """;
    private static final String TARGET = "Total,,1045\nTarget,,6000\n";
    private static final String ASKS = "Your answer, 1 to";

    @TempDir
    private Path root;

    private Path in;

    @BeforeEach
    void createFolder() throws IOException {
        in = Files.createDirectory(root.resolve("in"));
    }

    private void put(String name, String text) throws IOException {
        Files.writeString(in.resolve(name), text);
    }

    /** Returns all that is printed. Without typed lines there is no terminal. */
    private String combine(int exitCode, String options, String... typed) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Terminal terminal = new Terminal(stream, stream, false, false);
        ToolContext context =
                new ToolContext(root, root, root, "", stream, stream, Clock.systemUTC(), typed.length > 0);
        byte[] keys = (String.join("\n", typed) + "\n").getBytes(StandardCharsets.UTF_8);
        CombineCommand command = new CombineCommand(context, terminal, new ByteArrayInputStream(keys));
        int code = RootLine.of(terminal, List.of(VerbLine.literal(command)))
                .execute(("combine in --out all.csv " + options).strip().split(" ", -1));
        assertThat(code).as(printed.toString(StandardCharsets.UTF_8)).isEqualTo(exitCode);
        return printed.toString(StandardCharsets.UTF_8);
    }

    private List<String> rows() throws IOException {
        return Files.readAllLines(root.resolve("all.csv")).stream().skip(1).toList();
    }

    /** The second file has the rows of the first, with one other figure. */
    private void putTwins() throws IOException {
        put("may.csv", MAY);
        put("may final.csv", MAY.replace("347", "348"));
    }

    @Test
    void aLaterRunKeepsBothFilesWithoutAsking() throws IOException {
        putTwins();
        assertThat(combine(0, "--series additions", "keep both", ""))
                .contains(ASKS, "are kept in in.answers.odcs.yaml");
        assertThat(rows()).hasSize(12);

        put("june.csv", HEADER + "2026-06-01,Plum,140\n2026-06-02,Fig,77\n");
        Files.move(in.resolve("may final.csv"), in.resolve("may last.csv"));

        assertThat(combine(0, "--series additions", ""))
                .contains("earlier answers are taken from in.answers.odcs.yaml")
                .doesNotContain(ASKS);
        assertThat(rows()).hasSize(14);
        combine(0, "--series additions --yes");
        assertThat(rows()).hasSize(14);
        combine(0, "--series additions");
        assertThat(rows()).hasSize(14);
    }

    @Test
    void aFileThatHasChangedAsksAgain() throws IOException {
        putTwins();
        combine(0, "--series additions", "keep both", "");

        put("may final.csv", MAY.replace("347", "349"));

        assertThat(combine(0, "--series additions", "keep both", "")).contains(ASKS);
    }

    @Test
    void aSavedContractHasTheAnswersAboutFiles() throws IOException {
        putTwins();
        combine(0, "--series additions --save-contract fruit.odcs.yaml", "keep both", "");
        Files.delete(root.resolve("in.answers.odcs.yaml"));

        combine(0, "--contract fruit.odcs.yaml --yes");

        assertThat(rows()).hasSize(12);
        assertThat(root.resolve("in.answers.odcs.yaml")).doesNotExist();
    }

    @Test
    void recommendedAnswersAreNotKept() throws IOException {
        put("may.csv", MAY + TARGET);

        combine(0, "--yes --save-contract fruit.odcs.yaml");

        assertThat(root.resolve("in.answers.odcs.yaml")).doesNotExist();
        assertThat(root.resolve("fruit.odcs.yaml")).content().doesNotContain("landfall.answers");
    }

    @Test
    void aPersonCanBeAskedAgain() throws IOException {
        putTwins();
        combine(0, "--series additions", "keep both", "");

        assertThat(combine(0, "--series additions", "again", "replace", "")).contains(ASKS);

        assertThat(rows()).hasSize(6);
    }

    @Test
    void linesThatAnEarlierAnswerLeavesOutOfANewFileGetAWarning() throws IOException {
        put("may.csv", MAY + TARGET);
        assertThat(combine(0, "--strict", "yes", "")).contains(ASKS);

        put("june.csv", MAY.replace("-05-", "-06-").replace("112", "113") + TARGET.replace("1045", "1046"));

        assertThat(combine(3, "--strict", ""))
                .contains("Worth a look: june.csv: your answer for earlier files left out 1 line")
                .doesNotContain(ASKS, "may.csv: your answer");
        assertThat(rows()).hasSize(12);
    }

    @Test
    void aLineThatWasLeftOutCanBeKept() throws IOException {
        put(
                "may.csv",
                MAY.replace("Day,Fruit,Crates", "Fruit,Crates").replaceAll("2026-05-0\\d,", "")
                        + "Total,1045\n\nSpare crates,6000\n");

        assertThat(combine(0, "", "yes", "lines", "1", "")).contains("10: Spare crates | 6000", "8: Total | 1045");
        assertThat(rows()).hasSize(7);

        combine(0, "--yes");
        assertThat(rows()).hasSize(7);
    }

    @Test
    void aPersonSaysWhichLineIsTheHeader() throws IOException {
        put("crew.csv", "Harbour,North,Monday\nName,Trade,Shift\nAda,Welder,early\nBo,Rigger,late\nCy,Welder,late\n");

        assertThat(combine(0, "", "header", "2", "")).contains("2: Name | Trade | Shift");

        assertThat(Files.readAllLines(root.resolve("all.csv")).get(0)).startsWith("Name,Trade,Shift");
        assertThat(rows()).hasSize(3);
        combine(0, "--yes");
        assertThat(rows()).hasSize(3);
    }

    @Test
    void aPersonChoosesTheSheet() throws IOException {
        try (Workbook book = new HSSFWorkbook();
                OutputStream out = Files.newOutputStream(in.resolve("stores.xls"))) {
            fill(book.createSheet("Fruit"), "Fruit", "Plum", "Pear", "Fig", "Lime");
            fill(book.createSheet("Tools"), "Tool", "Saw", "Drill");
            book.write(out);
        }

        assertThat(combine(0, "", "sheets", "2", "")).contains("1) Fruit (is read)");

        assertThat(rows()).extracting(row -> row.split(",", -1)[0]).containsExactly("Saw", "Drill");
    }

    private static void fill(Sheet sheet, String header, String... names) {
        Row first = sheet.createRow(0);
        first.createCell(0).setCellValue(header);
        first.createCell(1).setCellValue(header + " count");
        for (int at = 0; at < names.length; at++) {
            Row row = sheet.createRow(at + 1);
            row.createCell(0).setCellValue(names[at]);
            row.createCell(1).setCellValue(17.0 + 23 * at * at);
        }
    }

    @Test
    void aChosenSumIsRemembered() throws IOException {
        put("may.csv", "Fruit,Crates,Amount\nPlum,12,410.25\nPear,31,977.13\n");
        combine(0, "", "sum", "1", "");

        assertThat(combine(0, "--yes")).containsPattern("Total +2 +43\\n");
    }

    @Test
    void foldersOfOneNameInOtherPlacesHaveTheirOwnAnswers() throws IOException {
        Path result = root.resolve("all.csv");

        assertThat(List.of(
                        Memory.beside(result, root.toRealPath().resolve("in")),
                        Memory.beside(result, root.toRealPath().resolve("north/in")),
                        Memory.beside(result, root.toRealPath().resolve("south/in"))))
                .doesNotHaveDuplicates()
                .contains(root.resolve("in.answers.odcs.yaml"));
    }

    @Test
    void strictExitsWithThreeOnlyAfterAFinding() throws IOException {
        put("may.csv", MAY);
        combine(0, "--yes --strict");

        put("may.csv", MAY + TARGET);
        combine(0, "--yes");
        assertThat(combine(3, "--yes --strict")).contains("--strict accepts no");
        assertThat(rows()).hasSize(6);
    }

    @Test
    void aDamagedFileOfAnswersIsNamed() throws IOException {
        put("may.csv", MAY);
        Files.writeString(root.resolve("in.answers.odcs.yaml"), "kind: [");

        assertThat(combine(2, "--yes")).contains("in.answers.odcs.yaml has your earlier answers");
    }
}
