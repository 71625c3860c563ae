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
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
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
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context =
                new ToolContext(root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), true);
        ByteArrayInputStream keyboard = new ByteArrayInputStream(typed.getBytes(StandardCharsets.UTF_8));
        int code = VerbLine.literal(new CombineCommand(context, terminal, keyboard))
                .execute(("in --out all.csv --contract crates.odcs.yaml " + options).split(" ", -1));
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
}
