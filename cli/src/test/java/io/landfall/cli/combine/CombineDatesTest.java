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
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files were saved on different days, so each lands alone, before any other counts. */
class CombineDatesTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: fees
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: stall, logicalType: string}
                  - {name: amount, logicalType: integer}
                  - {name: month, logicalType: date}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: {kind: additions, date: title, dateColumn: month}}
            """;

    @TempDir
    private Path root;

    private int files;

    @Test
    void anUndatedFileAndAStaleTitleAreRecommendedTheirMonths() throws IOException {
        write("fees March 2025", "Fees for March 2025");
        write("fees April 2025", "Fees for March 2025");
        write("fees May 2025", "Fees for May 2025");
        write("fees newest", "Fees");

        assertThat(combine().get("questions")).hasSize(2);
        assertThat(Files.readString(root.resolve("all.csv")))
                .contains("fish,10,2025-03-31", "fish,20,2025-04-30", "fish,30,2025-05-31", "fish,40,2025-06-30");
    }

    @Test
    void namesThatAllHaveTheNextMonthRaiseNoQuestion() throws IOException {
        write("sent April 2025", "Fees for March 2025");
        write("sent May 2025", "Fees for April 2025");
        write("sent June 2025", "Fees for May 2025");

        assertThat(combine().get("questions")).isEmpty();
    }

    private void write(String name, String title) throws IOException {
        files++;
        Path file = Files.writeString(
                Files.createDirectories(root.resolve("in")).resolve(name + ".csv"),
                title + "\n\nstall,amount\nfish," + 10 * files + "\nfruit," + 13 * files + "\n");
        Files.setLastModifiedTime(
                file, FileTime.from(Instant.parse("2025-09-01T10:00:00Z").plus(Duration.ofDays(files))));
    }

    private JsonNode combine() throws IOException {
        Files.writeString(root.resolve("fees.odcs.yaml"), CONTRACT);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        PrintStream errors = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
        ToolContext context = new ToolContext(root, root, root, "", printed, errors, Clock.systemUTC(), false);
        CombineCommand command =
                new CombineCommand(context, new Terminal(printed, errors, false, false), InputStream.nullInputStream());

        int exitCode = VerbLine.literal(command)
                .execute("in", "--out", "all.csv", "--contract", "fees.odcs.yaml", "--yes", "--json");

        assertThat(exitCode).as(out.toString(StandardCharsets.UTF_8)).isZero();
        return new ObjectMapper().readTree(out.toByteArray());
    }
}
