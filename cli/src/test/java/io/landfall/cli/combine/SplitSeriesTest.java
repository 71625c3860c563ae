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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    @Test
    void aFileThatWasSortedWithItsHeaderStaysInItsTable() throws IOException {
        file("march.csv", MARCH);
        file("paid later.csv", APRIL);
        file("download.csv", "6,2026-05-01,f,1.10\n7,2026-05-02,g,2.20\n8,2026-05-03,h,3.35\n" + HEADER);

        JsonNode result = combine(0);

        assertThat(result.get("furtherTables")).isEmpty();
        assertThat(result.get("questions")).isEmpty();
        assertThat(result.get("warnings")).isEmpty();
        assertThat(result.get("rejected").asInt()).isZero();
        assertThat(result.get("columns").findValuesAsText("total")).contains("156.65");
    }

    @Test
    void aFileWithoutAHeaderAndWithAnotherNameStaysAnotherTableAndLeavesTheResultIncomplete() throws IOException {
        file("march.csv", MARCH);
        file("paid later.csv", APRIL);
        file("refunds.csv", "6,2026-05-01,f,1.10\n7,2026-05-02,g,2.20\n8,2026-05-03,h,3.35\n");

        JsonNode result = combine(3);

        assertThat(result.get("columns").findValuesAsText("total")).contains("150.00");
        assertThat(errors.toString(StandardCharsets.UTF_8)).contains("The result lacks 1 file.", "without a header");
        assertThat(texts(result.get("warnings")))
                .singleElement()
                .asString()
                .startsWith("refunds.csv: no header, but the same kinds of values as march.csv")
                .contains("3 rows", "6.65");
    }

    @Test
    void aSeasonInEachYearIsNoGapBetweenTheFiles() throws IOException {
        for (int year = 2018; year < 2025; year++) {
            file(year + ".csv", "Day,Payee,Amount\n%1$d-05-15,Ada,%1$d.50\n%1$d-07-01,Bo,%1$d.25\n".formatted(year));
        }

        JsonNode result = combine(0);

        assertThat(result.get("questions")).isEmpty();
        assertThat(result.get("warnings")).isEmpty();
    }

    private static String payments(String header, String month, String shop, String before) {
        return IntStream.rangeClosed(1, 9)
                .mapToObj(row -> "2026-" + month + "-1" + row + "," + shop + " " + row + before + ",1" + row + "0."
                        + month + "\n")
                .collect(Collectors.joining("", header + "\n", ""));
    }

    @Test
    void aMonthWithOtherHeadersWhoseValuesContinueStaysInItsTable() throws IOException {
        file("cards 2026-03.csv", payments("Day,Payee,Amount", "03", "SHOP", ""));
        file("cards 2026-04.csv", payments("Posted,Payee name,Note,Value", "04", "Shop", ",ink"));
        file("cards 2026-05.csv", payments("Day,Payee,Amount", "05", "SHOP", ""));

        JsonNode result = combine(0);

        assertThat(result.get("furtherTables")).isEmpty();
        assertThat(result.get("questions")).hasSize(1);
        assertThat(result.get("warnings")).isEmpty();
        // Each month has 110 + 120 + … + 190, and nine times its number in cents.
        assertThat(result.get("columns").findValuesAsText("total")).contains("4051.08");
    }

    @Test
    void aPersonDecidesAboutAMonthInWhichOnlyTheAmountHasAnotherWord() throws IOException {
        file("export 2026-03.csv", payments("Day,Customer,Sales", "03", "Shop", ""));
        file("export 2026-04.csv", payments("Day,Customer,Refund amount", "04", "Shop", ""));
        file("export 2026-05.csv", payments("Day,Customer,Sales", "05", "Shop", ""));

        // March and May: twice 110 + 120 + … + 190, and nine times 3 and 5 cents.
        assertThat(combine(3).get("columns").findValues("total"))
                .extracting(JsonNode::asDouble)
                .contains(2700.72);
    }

    @Test
    void aTaxInSomeNumberedFilesIsNoNewNameOfTheSales() throws IOException {
        for (int store = 1; store <= 4; store++) {
            String header = "Day,Customer," + (store < 3 ? "Sales amount" : "Sales tax amount");
            file("store_" + store + ".csv", payments(header, "0" + store, "Shop", ""));
        }

        assertThat(combine(3).get("columns").findValuesAsText("total")).contains("2700.27");
    }

    @Test
    void warnsOnceOfAmountsThatAreJoinedWithoutProof() throws IOException {
        file("cards 2026-03.csv", payments("Day,Payee,Amount", "03", "Shop", ""));
        for (String month : List.of("04", "05")) {
            file(
                    "cards 2026-" + month + ".csv",
                    payments("Day,Payee,Limit,Amount paid", month, "Shop", ",150")
                            .replace("Shop", "Stall " + month));
        }

        assertThat(texts(combine(0).get("warnings")))
                .singleElement()
                .asString()
                .startsWith("cards 2026-04.csv: the values do not show")
                .contains("'Amount' and 'Amount paid'");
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
