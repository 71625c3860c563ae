package io.landfall.cli.combine;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.landfall.cli.context.ToolContext;
import io.landfall.cli.context.VerbLine;
import io.landfall.deployer.terminal.Terminal;
import io.landfall.servers.OfficeSchemas;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CombineZonesTest {
    @TempDir
    private Path root;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Sold           | +05:30 | +05:30 | UTC+05:30     | Sold (UTC+05:30)",
                "Sold           | +01:00 | +02:00 | Europe/Berlin | Sold (Europe/Berlin)",
                "Sold           | Z      | Z      | UTC           | Sold",
                "Sold GMT-04:00 | ''     | ''     | UTC-04:00     | Sold GMT-04:00",
                "Sold (MSK)     | ''     | ''     | Europe/Moscow | Sold (MSK)"
            })
    void aDraftKeepsRowsInTheirWrittenMonthsAndNamesTheZone(
            String header, String winter, String summer, String zone, String shown) throws IOException {
        file(
                "tills.csv",
                header + ",Amount\n2026-02-28T23:40:00" + winter + ",1.50\n2026-04-01T00:10:00" + summer + ",20.25\n");

        JsonNode result = combine("--out", "all.xlsx");
        assertThat(result.at("/columns/1/months")).hasToString("{\"2026-02\":\"1.50\",\"2026-04\":\"20.25\"}");
        assertThat(result.path("zone").asText()).isEqualTo(zone);
        assertThat(result.path("warnings")).isEmpty();
        try (FileSystem workbook = OfficeSchemas.validParts(root.resolve("all.xlsx"))) {
            assertThat(Files.readString(workbook.getPath("xl/sharedStrings.xml")))
                    .contains(">" + shown + "<");
            assertThat(Files.readString(workbook.getPath("xl/worksheets/sheet1.xml")))
                    .as("ten minutes after the start of 1 April")
                    .contains("<v>46113.00694");
            assertThat(Files.readString(workbook.getPath("xl/styles.xml")).contains("\\U\\T\\C"))
                    .as("the format of the cells, whose letters are escaped")
                    .isEqualTo(zone.equals("UTC"));
        }
    }

    @Test
    void officesInSeveralZonesGetTheOffsetThatKeepsTheirMonthsAndANote() throws IOException {
        file("tills.csv", """
                Sold,Amount
                2026-03-10T12:00:00+03:00,1.00
                2026-03-11T12:00:00+03:00,2.00
                2026-04-01T05:00:00+10:00,40.00
                """);

        JsonNode result = combine("--out", "all.csv");

        assertThat(result.at("/columns/1/months")).hasToString("{\"2026-03\":\"3.00\",\"2026-04\":\"40.00\"}");
        assertThat(result.path("notes").toString()).contains("in UTC+03:00, UTC+10:00, but months are in UTC+10:00");
    }

    @Test
    void aContractWithoutAZoneKeepsItsMonthsAndGetsOneWarning() throws IOException {
        file("april.csv", "sold,amount\n2026-04-01T01:00+03:00,10.00\n2026-04-02T12:00+03:00,200.00\n");
        file("may.csv", "sold,amount\n2026-05-01T02:00+03:00,3000.00\n");
        Files.writeString(root.resolve("sales.odcs.yaml"), """
                apiVersion: v3.1.0
                kind: DataContract
                id: sales
                version: 1.0.0
                status: active
                schema:
                  - name: rows
                    properties:
                      - {name: sold, logicalType: timestamp, logicalTypeOptions: {format: "yyyy-MM-dd'T'HH:mmXXX"}}
                      - {name: amount, logicalType: number, physicalType: "decimal(18,2)"}
                """);

        JsonNode result = combine("--out", "all.csv", "--contract", "sales.odcs.yaml");

        assertThat(result.at("/columns/1/months")).hasToString("{\"2026-03\":\"10.00\",\"2026-04\":\"3200.00\"}");
        assertThat(result.path("warnings")).hasSize(1);
        assertThat(result.at("/warnings/0").asText()).contains("3,200.00 → 210.00", "defaultTimezone: \"+03:00\"");
    }

    private void file(String name, String content) throws IOException {
        Files.writeString(Files.createDirectories(root.resolve("in")).resolve(name), content);
    }

    private JsonNode combine(String... options) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(new PrintStream(out, true, StandardCharsets.UTF_8), System.err, false, false);
        ToolContext context =
                new ToolContext(root, root, root, "", terminal.out(), terminal.err(), Clock.systemUTC(), false);
        int code = VerbLine.literal(new CombineCommand(context, terminal, InputStream.nullInputStream()))
                .execute(Stream.concat(Stream.of("in", "--yes", "--json"), Stream.of(options))
                        .toArray(String[]::new));
        assertThat(code).isZero();
        return new ObjectMapper().readTree(out.toString(StandardCharsets.UTF_8));
    }
}
