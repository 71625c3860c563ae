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
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary folders lose and double no row in silence, and get no false warning. */
class OfficeFoldersTest {
    private static final LocalDate FIRST = LocalDate.of(2026, 3, 1);
    private static final List<String> GOODS = List.of("rope", "tar", "oars", "nets", "sails", "hooks");

    @TempDir
    private Path root;

    @Test
    void aWindowOfDaysWhoseCountsAreRevisedHasNoWarning() throws IOException {
        writeWindows("Guests");

        JsonNode json = combine("--series", "overlapping");

        assertThat(json.get("rows").asInt()).isEqualTo(22);
        assertThat(json.get("warnings")).isEmpty();
    }

    @Test
    void rowsWithOtherCodesAreLostAndAllFilesShareOneWarning() throws IOException {
        writeWindows("Order no");

        assertThat(texts(combine("--series", "overlapping", "--key", "none"), "warnings"))
                .singleElement()
                .asString()
                .contains("in 2 files, 38 rows");
    }

    /** Three exports of twenty days, each a day later than the one before, and with other figures in all rows. */
    private void writeWindows(String second) throws IOException {
        for (int start = 0; start < 3; start++) {
            int export = start;
            write(
                    "stays " + FIRST.plusDays(start),
                    "Day," + second + ",Amount",
                    20,
                    row -> FIRST.plusDays(export + row) + "," + (300 + (export + row) * 37 % 101 + export) + ","
                            + (4000 + (export + row) * 571 % 997 + export) + ".50");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Alder", "Willow"})
    void aListOfOneRowCountsBesideLongListsThatHaveThatRowToo(String small) throws IOException {
        write("names " + small, "Name,Count", 1, row -> "Ada,1");
        for (String office : List.of("Birch", "Maple")) {
            write(
                    "names " + office,
                    "Name,Count",
                    30,
                    row -> row == 7 ? "Ada,1" : office + (char) ('a' + row % 26) + (char) ('a' + row / 26) + ",2");
        }

        assertThat(combine().get("rows").asInt()).isEqualTo(61);
    }

    @Test
    void aFileThatAddsUpTheBranchesIsNamed() throws IOException {
        IntFunction<Integer> leeds = row -> 100 + row * 53 % 71;
        IntFunction<Integer> york = row -> 500 + row * 331 % 400;
        write("sales Leeds", "Goods,Amount", 6, row -> GOODS.get(row) + "," + leeds.apply(row));
        write("sales York", "Goods,Amount", 6, row -> GOODS.get(row) + "," + york.apply(row));
        assertThat(combine().get("warnings")).isEmpty();

        write("sales England", "Goods,Amount", 6, row -> GOODS.get(row) + "," + (leeds.apply(row) + york.apply(row)));

        assertThat(texts(combine(), "warnings"))
                .singleElement()
                .asString()
                .startsWith("sales England.csv: its total")
                .contains("sales Leeds.csv", "sales York.csv");
    }

    @Test
    void theMonthlyFilesThatAddUpTheBranchesShareOneWarning() throws IOException {
        for (int month : List.of(1, 2, 3)) {
            IntFunction<Integer> leeds = row -> 100 + (row + 7 * month) * 53 % 71;
            IntFunction<Integer> york = row -> 500 + (row + 11 * month) * 331 % 397;
            write("Leeds 2026-0" + month, "Goods,Amount", 6, row -> GOODS.get(row) + "," + leeds.apply(row));
            write("York 2026-0" + month, "Goods,Amount", 6, row -> GOODS.get(row) + "," + york.apply(row));
            write(
                    "England 2026-0" + month,
                    "Goods,Amount",
                    6,
                    row -> GOODS.get(row) + "," + (leeds.apply(row) + york.apply(row)));
        }

        assertThat(texts(combine(), "warnings")).singleElement().asString().contains("3 files seem to add up others");
    }

    @Test
    void theSameRentsInEachMonthAreNoCopy() throws IOException {
        for (String month : List.of("January", "February", "March")) {
            write(
                    "rents " + month,
                    "Tenant,Description,Amount",
                    10,
                    row -> "Tenant " + (char) ('A' + row) + ",Rent for " + month + "," + (700 + 35 * row) + ".50");
        }

        JsonNode json = combine();

        assertThat(json.get("rows").asInt()).isEqualTo(30);
        assertThat(json.get("warnings")).isEmpty();
    }

    @Test
    void theRunningNumbersOfAHeaderAndATotalAreNoFigures() throws IOException {
        List<String> lines = List.of(
                "1,,pcs,EUR",
                "2,rope,14,70.50",
                "3,tar,3,21.00",
                "4,oars,9,310.25",
                "5,nets,41,99.00",
                "6,Total,67,500.75");
        write("sales", ",Goods,Quantity,Amount", lines.size(), lines::get);

        JsonNode json = combine();

        assertThat(json.get("rows").asInt()).isEqualTo(4);
        assertThat(json.get("questions")).isEmpty();
        assertThat(json.get("warnings")).isEmpty();
    }

    private static List<String> texts(JsonNode json, String field) {
        return json.get(field).valueStream().map(JsonNode::asText).toList();
    }

    private void write(String name, String header, int rows, IntFunction<String> row) throws IOException {
        Files.writeString(
                Files.createDirectories(root.resolve("in")).resolve(name + ".csv"),
                IntStream.range(0, rows).mapToObj(row).collect(Collectors.joining("\n", header + "\n", "\n")));
    }

    private JsonNode combine(String... options) throws IOException {
        Files.deleteIfExists(root.resolve("all.csv"));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        PrintStream errors = new PrintStream(err, true, StandardCharsets.UTF_8);
        ToolContext context = new ToolContext(root, root, root, "", printed, errors, Clock.systemUTC(), false);
        CombineCommand command =
                new CombineCommand(context, new Terminal(printed, errors, false, false), InputStream.nullInputStream());

        int exitCode = VerbLine.literal(command)
                .execute(Stream.concat(Stream.of("in", "--out", "all.csv", "--yes", "--json"), Stream.of(options))
                        .toArray(String[]::new));

        assertThat(exitCode)
                .as(out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8))
                .isZero();
        return new ObjectMapper().readTree(out.toByteArray());
    }
}
