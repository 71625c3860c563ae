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
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SplitSeriesTest {
    private static final String HEADER = "Id,Day,Note,Amount\n";
    private static final String MARCH = HEADER + "1,2026-03-01,a,10.00\n2,2026-03-02,b,20.00\n3,2026-03-03,c,30.00\n";
    private static final String APRIL = HEADER + "4,2026-04-01,d,40.00\n5,2026-04-02,e,50.00\n";

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @TempDir
    private Path root;

    @Test
    void aMonthThatGoesIntoAnotherTableLeavesTheResultIncomplete() throws IOException {
        file("sales 2026-03.csv", MARCH);
        file("sales 2026-04.csv", APRIL);
        file("sales 2026-05.csv", "Nr,Tag,Notiz,Betrag\n7,2026-05-01,g,70.00\n");

        JsonNode result = combine(3);

        assertThat(result.at("/missing/filesInOtherTables").asInt()).isOne();
        assertThat(errors.toString(StandardCharsets.UTF_8)).contains("The result lacks 1 file.", "the same headers");
        assertThat(texts(result.get("warnings")))
                .singleElement()
                .asString()
                .startsWith("sales 2026-05.csv: named like sales 2026-03.csv");
    }

    @Test
    void tablesWithLikeNamesAreCompleteInOtherFoldersOrForTheSameMonths() throws IOException {
        file("export 2026-03-30.csv", MARCH);
        file("export 2026-04-29.csv", APRIL);
        file("export 2026-04-30.csv", "Paid,Clerk,Cost\n2026-04-01,Ada,70.00\n");
        file("fuel/export 2026-05-30.csv", "Filled,Pump,Supplier,Grade,Total\n2026-05-01,East,Kelp,b,17.25\n");

        JsonNode result = combine(0);

        assertThat(result.get("furtherTables")).hasSize(2);
        assertThat(texts(result.get("warnings")))
                .singleElement()
                .asString()
                .contains("export 2026-04-30.csv, fuel/export 2026-05-30.csv: named like");
    }

    private void file(String name, String text) throws IOException {
        Path file = root.resolve("in").resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(each -> texts.add(each.asText()));
        return texts;
    }

    private JsonNode combine(int exitCode) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(errors, true, StandardCharsets.UTF_8),
                false,
                false);
        ToolContext context =
                new ToolContext(root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), false);
        assertThat(VerbLine.literal(new CombineCommand(context, terminal, InputStream.nullInputStream()))
                        .execute("in", "--out", "all.csv", "--json", "--yes"))
                .isEqualTo(exitCode);
        return new ObjectMapper().readTree(out.toByteArray());
    }
}
