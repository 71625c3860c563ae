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
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What most files of a folder show holds for the others. */
class FolderEvidenceTest {
    @TempDir
    private Path root;

    private int files;

    @Test
    void namesThatCanOnlyHaveTheMonthFirstDecideForTheOthersAndForLaterFiles() throws IOException {
        for (String day : List.of("04-27-2026", "04-29-2026", "05-01-2026", "05-03-2026")) {
            writeFees("fees " + day);
        }

        assertThat(combine("--save-contract", "fees.odcs.yaml").get("questions"))
                .isEmpty();
        writeFees("fees 05-06-2026");

        assertThat(combine("--contract", "fees.odcs.yaml").get("questions")).isEmpty();
        assertThat(result()).contains("fish,30.00,2026-05-01", "fish,40.00,2026-05-03", "fish,50.00,2026-05-06");
    }

    @Test
    void theYearOfANameIsAColumnAlsoBesideThePageNumber() throws IOException {
        for (String name : List.of("2021", "2022", "2023 - 0001", "2023 - 0002", "2023 - 0003", "2024 part 1")) {
            writeFees(name);
        }

        assertThat(combine().get("questions")).isEmpty();
        assertThat(result()).contains("fish,10.00,2021-12-31", "fish,40.00,2023-12-31", "fish,60.00,2024-12-31");
    }

    private void writeFees(String name) throws IOException {
        files++;
        write(
                name,
                "Stall,Amount\nfish," + 10 * files + "\nfruit " + "abcdefgh".charAt(files) + "," + 13 * files + "\n");
    }

    private void write(String name, String content) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("in")).resolve(name + ".csv"), content);
    }

    private String result() throws IOException {
        return Files.readString(root.resolve("all.csv"));
    }

    private JsonNode combine(String... options) throws IOException {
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
