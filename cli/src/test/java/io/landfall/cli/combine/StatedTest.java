package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.cli.contracts.DraftCommand;
import io.landfall.deployer.terminal.Terminal;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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
    void refusesAnUnknownSeriesAndStatementsBesideAContract() {
        combine(2, "--out all.parquet --series monthly");
        assertThat(errors()).contains("--series monthly: must be additions,");
        combine(2, "--out all.parquet --series snapshots --contract catch.odcs.yaml");
        assertThat(errors()).contains("can't be used with --contract");
    }
}
