package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.deployer.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CombineChecksTest {
    private static final String HEADER = "day,amount\n";

    @TempDir
    private Path root;

    @Test
    void aFailedCheckIsAWarningThatLeavesTheExitCode() throws IOException {
        Files.writeString(root.resolve("sales.odcs.yaml"), """
                apiVersion: v3.1.0
                kind: DataContract
                id: sales
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: day, logicalType: date}
                      - {name: amount, logicalType: number, physicalType: "decimal(18,2)"}
                customProperties:
                  - {property: landfall.reading, value: ask}
                  - {property: landfall.unusual, value: ignore}
                """);
        Path in = Files.createDirectory(root.resolve("in"));
        Files.writeString(
                in.resolve("march.csv"),
                HEADER + "2026-03-01,11.50\n2026-03-32,20.25\n2026-03-03,47.00\nTotal,78.75\n");
        Files.writeString(in.resolve("april.csv"), HEADER + "2026-04-01,40.00\n2026-04-02,50.00\n");

        JsonNode result = new ObjectMapper()
                .readTree(combine("in", "--out", "all.csv", "--contract", "sales.odcs.yaml", "--json"));

        assertThat(result.get("checks"))
                .extracting(file ->
                        file.get("file").asText() + " " + file.get("state").asText())
                .containsExactly("april.csv holds", "march.csv fails");
        assertThat(result.get("warnings")).singleElement().asString().contains("march.csv", "20.25 of 'amount'");
        assertThat(combine("in", "--out", "all.csv", "--contract", "sales.odcs.yaml"))
                .contains(
                        "  1 row: march.csv, line 3: 'day': '2026-03-32' is not a date",
                        "file's total: failed for march.csv\n")
                .containsPattern(
                        "In the files +247.50 +6 lines\n +sums, proven +-78.75 +1 line\n +rejected +-20.25 +1 line\n")
                .doesNotContain("passed for")
                .containsOnlyOnce("20.25 of 'amount'");
    }

    @Test
    void aQuestionOfTheDraftAndOfItsFileIsPutOnce() throws IOException {
        Files.writeString(
                Files.createDirectory(root.resolve("in")).resolve("march.csv"),
                "day,item,amount\n2026-03-01,tea,11.50\n,fig,20.25\n2026-03-02,rye,47.00\n,oat,3.10\n2026-03-04,tea,8.90\n");

        assertThat(combine("in", "--out", "all.csv", "--yes"))
                .containsOnlyOnce("→ yes, give each row the value above it");
    }

    @Test
    void aTotalThatDisagreesIsAWarningAfterTheRecommendedAnswer() throws IOException {
        Files.writeString(
                Files.createDirectory(root.resolve("in")).resolve("march.csv"),
                HEADER + "2026-03-01,11.50\n2026-03-02,20.25\n2026-03-03,47.00\nTotal,99.00\n");

        JsonNode result = new ObjectMapper().readTree(combine("in", "--out", "all.csv", "--yes", "--json"));

        assertThat(result.get("warnings"))
                .satisfiesExactly(
                        lines -> assertThat(lines.asText()).contains("--yes left out 1 line with 99.00"),
                        total -> assertThat(total.asText()).contains("do not add up"));
    }

    @Test
    void warnsOfASecondHeaderThatHasTheAmountsInAnotherColumn() throws IOException {
        String first = IntStream.range(0, 300)
                .mapToObj(row -> "%d.03.2026;чай;%d;%d,25\n".formatted(13 + row % 15, 1 + row % 7, 3 + row * 37 % 500))
                .collect(Collectors.joining("", "Дата;Товар;Штук;Сумма\n", ""));
        String second = "Дата;Описание;Сумма;Остаток\n28.03.2026;рожь;310;4\n28.03.2026;овёс;125;6\n";
        Files.writeString(
                Files.createDirectory(root.resolve("in")).resolve("march.csv"),
                first + second,
                Charset.forName("windows-1251"));

        JsonNode result =
                new ObjectMapper().readTree(combine("in", "--out", "all.csv", "--sum", "Сумма", "--yes", "--json"));

        assertThat(result.get("warnings"))
                .anySatisfy(warning -> assertThat(warning.asText())
                        .contains("from line 302 on, the figures of 'Сумма' seem to be in another column"));
    }

    @Test
    void warnsOfRowsAboveTheHeaderOfTwoColumnsButNotOfATitle() throws IOException {
        Path in = Files.createDirectory(root.resolve("in"));
        String table = "Item,Amount\noat,41.00\nrye,7.10\ntea,8.30\n";
        Files.writeString(in.resolve("2026-01.csv"), "Item,Amount\ntea,11.50\nrye,20.25\noat,47.00\n");
        Files.writeString(in.resolve("2026-02.csv"), "ale,14.50\nham,99.25\n" + table);
        Files.writeString(in.resolve("2026-03.csv"), "Account:,4711\n" + table.replace("41", "52"));

        JsonNode result = new ObjectMapper().readTree(combine("in", "--out", "all.csv", "--yes", "--json"));

        assertThat(result.get("warnings").toString())
                .contains("2026-02.csv", "14.50", "99.25")
                .doesNotContain("4,711");
    }

    private void writeTargets() throws IOException {
        Path in = Files.createDirectory(root.resolve("in"));
        for (String month : List.of("2026-03", "2026-04")) {
            Files.writeString(in.resolve(month + ".csv"), """
                    day,item,amount
                    @-01,tea,11.50
                    @-02,fig,20.25
                    @-03,rye,47.00
                    @-04,oat,3.10
                    Total,,81.85
                    Target,,600.00
                    """.replace("@", month));
        }
    }

    @Test
    void linesThatRecommendationsLeaveOutGetOneWarningForAllFiles() throws IOException {
        writeTargets();

        JsonNode result = new ObjectMapper().readTree(combine("in", "--out", "all.csv", "--yes", "--json"));

        assertThat(result.get("warnings"))
                .singleElement()
                .asString()
                .contains("2026-03.csv, 2026-04.csv: ", "2 lines with 1,200.00", "line 7 (Target | 600.00)");
        assertThat(combine("in", "--out", "all.csv", "--yes"))
                .containsOnlyOnce("2 lines with 1,200.00")
                .containsPattern("left out, not proven +-1,200.00 +2 lines")
                .contains("no figures are left out: failed for 2 files");
    }

    @Test
    void listsTheChecksOfTheDatasetWithThoseOfEachFile() throws IOException {
        Path in = Files.createDirectory(root.resolve("in"));
        Files.writeString(in.resolve("2026-03.csv"), HEADER + "2026-03-01,11.50\n2026-03-02,20.25\n");
        Files.writeString(in.resolve("2026-04.csv"), HEADER + "2026-04-01,14.00\n2026-04-02,19.75\n");

        JsonNode result = new ObjectMapper().readTree(combine("in", "--out", "all.csv", "--yes", "--json"));

        assertThat(result.at("/checks/1/checks"))
                .extracting(check ->
                        check.get("kind").asText() + " " + check.get("state").asText())
                .contains("nothing-twice holds", "folder-agrees holds");
    }

    @Test
    void takesAnAnswerThatCannotHoldForLaterFiles() throws IOException {
        Path offices = Path.of("../samples/offices").toAbsolutePath();

        // The corrected copy is outside the folder of its sender.
        combine(offices.toString(), "--out", "all.csv", "--yes");

        assertThat(Files.readString(root.resolve("all.csv")))
                .contains("South 2026-03 corrected.csv")
                .doesNotContain("South 2026-03.csv");
    }

    private void writeExport(String name, int firstDay, int lastDay, String goods) throws IOException {
        Files.createDirectories(root.resolve("in"));
        Files.writeString(
                root.resolve("in").resolve(name),
                IntStream.rangeClosed(firstDay, lastDay)
                        .mapToObj(day -> "2026-03-" + day + "," + goods + " " + day + "," + (goods.length() * 100 + day)
                                + ".50\n")
                        .collect(Collectors.joining("", "Day,Goods,Amount\n", "")));
    }

    @Test
    void namesRowsThatEndWithoutASuccessor() throws IOException {
        writeExport("a.csv", 10, 19, "Wool");
        writeExport("b.csv", 10, 21, "Linen");

        String out = combine("in", "--out", "all.csv", "--series", "cumulative", "--sum", "Amount", "--yes");

        // 410.50 to 419.50
        assertThat(out)
                .contains("a.csv: 10 of its rows (Amount 4150) do not count, and no row of another file takes their")
                .doesNotContain("count in its place");
    }

    @Test
    void saysThatRowsCountInOtherFilesIfTheyDo() throws IOException {
        writeExport("a.csv", 10, 19, "Wool");
        writeExport("b.csv", 15, 24, "Wool");

        assertThat(combine("in", "--out", "all.csv", "--yes"))
                .contains("a.csv: some of its rows count in other files")
                .doesNotContain("no row of another file");
    }

    private String combine(String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context =
                new ToolContext(root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), false);
        assertThat(VerbLine.literal(new CombineCommand(context, terminal, InputStream.nullInputStream()))
                        .execute(arguments))
                .isZero();
        return out.toString(StandardCharsets.UTF_8);
    }
}
