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
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void theLaterPartsOfAnExportTakeTheHeaderOfTheFirstAfterOneQuestion() throws IOException {
        write("tolls", "Day,Gate,Amount\n2026-02-01,east,1.50\n2026-02-02,west,2.25\n2026-02-03,east,7.10\n");
        write("tolls_2", "2026-02-04,west,4.00\n2026-02-05,east,9.75\n2026-02-06,west,1.10\n");
        write("tolls_3", "2026-02-07,east,3.30\n2026-02-08,west,8.20\n2026-02-09,east,2.40\n");

        JsonNode json = combine();

        assertThat(json.get("questions")).hasSize(1);
        assertThat(total(json, "Amount")).isEqualByComparingTo("39.60");
    }

    @Test
    void rowsWithARemarkBehindTheLastColumnCountAfterOneQuestion() throws IOException {
        write("tolls", tolls(day -> day % 25 == 0 ? "10.00,checked,," : "10.00"));

        JsonNode json = combine();

        assertThat(json.get("questions")).hasSize(1);
        assertThat(total(json, "Amount")).isEqualByComparingTo("1000");
    }

    @Test
    void rowsWhoseAmountACommaHasSplitStayRejected() throws IOException {
        write("tolls", tolls(day -> day % 25 == 0 ? "1,200.00" : "10.00"));

        JsonNode json = combine();

        assertThat(json.get("questions")).isEmpty();
        assertThat(total(json, "Amount")).isEqualByComparingTo("960");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.00,Clark, John,Leeds", "10.00,Clark,Leeds,CR"})
    void rowsWhoseExtraValueIsAShiftedTextOrASignStayRejected(String longer) throws IOException {
        write(
                "tolls",
                tolls(day -> day % 25 == 0 ? longer : "10.00,Adams,Leeds").replaceFirst("\n", ",Driver,Town\n"));

        assertThat(combine().get("rejected").asInt()).isEqualTo(4);
    }

    @Test
    void aNameWithDotsKeepsTheDayFirstBesideAmericanNames() throws IOException {
        for (String name : List.of("ny 03-15-2026", "ny 03-22-2026", "ny 03-29-2026", "berlin 03.04.2026")) {
            writeFees(name);
        }

        combine();

        assertThat(result()).contains("fish,40.00,2026-04-03");
    }

    @Test
    void aYearToDateHasNoTotalIfItsLastFileLacksThoseWhoLeft() throws IOException {
        write("pay 2026-01", "Employee,Gross YTD\nAdams,1634.75\nBaker,1000.30\nClark,1200.15\n");
        write("pay 2026-02", "Employee,Gross YTD\nAdams,3300.63\nBaker,2100.80\nClark,2450.05\n");
        write("pay 2026-03", "Employee,Gross YTD\nAdams,4950.10\nClark,3700.95\n");

        assertThat(combine("--series", "additions").get("columns").findValues("total"))
                .allMatch(JsonNode::isNull);
    }

    @Test
    void aLaterFileOfAYearToDateThatLacksAnItemGetsAWarning() throws IOException {
        write("pay 2026-01", "Employee,Gross YTD\nAdams,1634.75\nBaker,1000.30\nClark,1200.15\n");
        write("pay 2026-02", "Employee,Gross YTD\nAdams,3300.63\nBaker,2100.80\nClark,2450.05\n");
        assertThat(combine("--series", "additions", "--save-contract", "pay.odcs.yaml")
                        .get("warnings"))
                .isEmpty();

        write("pay 2026-03", "Employee,Gross YTD\nAdams,4950.10\nClark,3700.95\nDavis,980.40\n");

        assertThat(combine("--contract", "pay.odcs.yaml").get("warnings").toString())
                .contains("pay 2026-03.csv", "2,100.80 too low", "Baker");
    }

    @Test
    void aFiscalYearIsNotAddedUpByCalendarYears() throws IOException {
        List<String> months = List.of("2025-11", "2025-12", "2026-01", "2026-02");
        for (int at = 0; at < months.size(); at++) {
            int count = 8 + at;
            write(
                    "payrun " + (101 + at),
                    "Day,Employee,Gross YTD\n%1$s-28,Adams,%2$d.25\n%1$s-28,Baker,%3$d.50\n"
                            .formatted(months.get(at), 1630 * count, 1010 * count));
        }

        assertThat(total(combine("--series", "additions"), "Gross YTD")).isEqualByComparingTo("29040.75");
    }

    @Test
    void monthlyPaymentsWithAFewCarriedOverAreNoSnapshots() throws IOException {
        Random random = new Random(7);
        String[] rows = new String[30];
        for (int month = 1; month <= 4; month++) {
            for (int customer = 0; customer < rows.length; customer++) {
                if (month == 1 || customer % 10 != month) {
                    rows[customer] = "C%d,2026-0%d-%d,%d.15\n"
                            .formatted(100 + customer, month, 10 + random.nextInt(17), 50 + random.nextInt(800));
                }
            }
            write("payments 2026-0" + month + "-28", "Customer,Payment date,Amount\n" + String.join("", rows));
        }

        assertThat(combine().get("rows").asInt()).isEqualTo(30 + 3 * 27);
    }

    private static String tolls(IntFunction<String> end) {
        return IntStream.rangeClosed(1, 100)
                .mapToObj(day -> LocalDate.ofYearDay(2026, day) + ",gate " + day % 3 + "," + end.apply(day) + "\n")
                .collect(Collectors.joining("", "Day,Gate,Amount\n", ""));
    }

    @Test
    void wattHoursAreConvertedToTheUnitOfTheNewestFile() throws IOException {
        write("meter 2026-01", "Day,Energy (Wh)\n2026-01-05,12500\n2026-01-06,-9999\n2026-01-07,30001\n");
        write("meter 2026-02", "Day,Energy (kWh)\n2026-02-05,14\n2026-02-06,11\n2026-02-07,19\n");

        assertThat(combine().get("questions")).hasSize(1);
        assertThat(result()).contains("Energy (kWh)", "-01-05,12.5,", "-01-06,-9.999,", "-01-07,30.001,", "-02-05,14");
    }

    @Test
    void thousandsOfRoublesAreConvertedExactly() throws IOException {
        write("касса 2026-01", "Дата;Сумма, руб.\n05.01.2026;1200,10\n06.01.2026;900,25\n07.01.2026;4100,00\n");
        write("касса 2026-02", "Дата;Сумма, тыс. руб.\n05.02.2026;1,1\n06.02.2026;2,35\n07.02.2026;0,7\n");

        JsonNode json = combine();

        assertThat(json.get("questions")).hasSize(1);
        assertThat(total(json, "Сумма, руб.")).isEqualByComparingTo("10350.35");
    }

    @Test
    void aFileWithAllAmountsInThousandsJoinsTheOthersAfterOneQuestion() throws IOException {
        String header = "Дата;Выручка, #;Возвраты, #;Скидки, #\n";
        write("север", header.replace("#", "руб.") + "05.01.2026;1200,10;40,50;7,25\n06.01.2026;900,25;11,75;3,50\n");
        write("юг", header.replace("#", "тыс. руб.") + "05.01.2026;1,1;0,2;0,01\n06.01.2026;2,35;0,1;0,04\n");

        JsonNode json = combine();

        assertThat(json.get("questions")).hasSize(1);
        assertThat(total(json, "Выручка, руб.")).isEqualByComparingTo("5550.35");
    }

    @Test
    void aRatePerThousandIsNotJoinedWithAPercentage() throws IOException {
        write("visits 2026-01", "Day,Town,Visits,Share per 1000\n2026-01-05,Ayr,70,4.5\n2026-01-06,Ely,90,6.1\n");
        write("visits 2026-02", "Day,Town,Visits,Share %\n2026-02-05,Ayr,75,4.7\n2026-02-06,Ely,95,5.2\n");

        assertThat(combine().get("questions")).isEmpty();
        assertThat(result()).startsWith("Day,Town,Visits,Share per 1000,Share %");
    }

    @Test
    void aRateThatEndsIsNotGuessedToBeANewAmount() throws IOException {
        write("visits 2026-01", "Day,Town,Visits,Share per 1000\n2026-01-05,Ayr,70,4.5\n2026-01-06,Ely,90,6.1\n");
        write("visits 2026-02", "Day,Town,Visits,Amount\n2026-02-05,Ayr,75,47000.10\n2026-02-06,Ely,95,52000.20\n");

        assertThat(combine().get("questions")).isEmpty();
        assertThat(result()).startsWith("Day,Town,Visits,Share per 1000,Amount");
    }

    @Test
    void aStraySpaceInASortedListMakesNoPart() throws IOException {
        write(
                "towns",
                IntStream.range(0, 60)
                        .mapToObj(i -> (i == 20 || i == 45 ? " " : "") + "Town " + i + "," + (900 - 7 * i) + ","
                                + (500 - 3 * i) + "," + (200 - i) + "\n")
                        .collect(Collectors.joining("", "Town,Adults,Children,Dogs\n", "")));

        assertThat(combine().get("questions")).isEmpty();
        assertThat(result().lines()).hasSize(61);
    }

    @Test
    void secondDownloadsOfSeveralDaysAreLeftOutAfterOneQuestion() throws IOException {
        for (int day = 1; day <= 9; day++) {
            int first = 10 * day;
            List<String> rows = IntStream.range(first, first + 8)
                    .mapToObj(row -> "Stall " + row + "," + row + ".25\n")
                    .toList();
            write("fees 2026-03-0" + day + "-09-00-00", "Stall,Amount\n" + String.join("", rows));
            if (day % 4 == 0) {
                write("fees 2026-03-0" + day + "-15-00-00", "Stall,Amount\n" + String.join("", rows) + "\n");
            }
        }

        assertThat(combine().get("questions")).hasSize(1);
        assertThat(result().lines()).hasSize(1 + 9 * 8);
    }

    @Test
    void theSenderOfANameIsTheLastColumn() throws IOException {
        for (String shop : List.of("harbour", "station")) {
            for (int month = 1; month <= 3; month++) {
                files++;
                write(
                        shop + "_2026-0" + month,
                        "Day,Amount\n2026-0" + month + "-05," + files + ".50\n2026-0" + month + "-06," + files
                                + "7.25\n");
            }
        }

        combine();

        assertThat(result().lines())
                .contains("Day,Amount,_file,_line,_sender", "2026-01-05,4.50,station_2026-01.csv,2,station");
    }

    private static BigDecimal total(JsonNode json, String header) {
        return json.get("columns")
                .valueStream()
                .filter(column -> column.get("header").asText().equals(header))
                .map(column -> new BigDecimal(column.get("total").asText()))
                .findFirst()
                .orElseThrow();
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
