package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.internal.history.Version;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.reading.check.FormChecks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // each test starts its job
class FormChecksTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            customProperties:
              - {property: landfall.reading, value: %s}
              - {property: landfall.series, value: additions}
              - {property: landfall.unusual, value: ignore}
              - {property: landfall.senders, value: [{name: North}, {name: South}]}
              - {property: landfall.overview, value: {time: day, sums: [fact], last: [so_far]}}
              - property: landfall.fixedForm
                value:
                  by: [item]
                  lines: [Wages, Fuel, Costs]
                  formulas: ["[Costs] = [Wages] + [Fuel]", "[so_far] = YTD([fact])"]
            schema:
              - name: rows
                properties:
                  - {name: item, logicalType: string}
                  - {name: day, logicalType: date}
                  - {name: fact, logicalType: integer, logicalTypeOptions: {minimum: 0}}
                  - {name: so_far, logicalType: integer}
            """;

    @TempDir
    private Path scratch;

    private CorrectedSales forms;

    private void start(String reading) throws IOException {
        forms = new CorrectedSales(scratch, CONTRACT.formatted(reading));
    }

    @AfterEach
    void stops() {
        forms.close();
    }

    /** Fuel costs 10 each month. */
    private String put(String sender, int month, int wages, int costs, int wagesSoFar) throws IOException {
        String name = sender + "/" + "abcd".charAt(month - 1) + ".csv";
        String text = "item,day,fact,so_far\nWages,DAY,%d,%d\nFuel,DAY,10,%d\n\nCosts,DAY,%d,%d\n"
                .formatted(wages, wagesSoFar, 10 * month, costs, wagesSoFar + 10 * month)
                .replace("DAY", YearMonth.of(2026, month).atEndOfMonth().toString());
        forms.put(name, text.getBytes(StandardCharsets.UTF_8));
        return name;
    }

    private Version version(String name) throws IOException {
        return forms.history().state().counting().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The colour, the check of the totals, and that of the year to date. */
    private String checked(String name) throws IOException {
        Version.Stored stored = version(name).stored();
        return (stored.unusual() ? "amber" : "green")
                + new FileHistory(forms.store())
                        .entry(stored.file()).orElseThrow().checks().stream()
                                .filter(check -> FormChecks.KINDS.contains(check.kind()))
                                .map(check -> (" " + check.state() + " "
                                                + check.detail().english())
                                        .stripTrailing())
                                .collect(Collectors.joining());
    }

    @Test
    void formsThatArriveTogetherAreComparedWithinTheirSenderAndOneSlipFailsOneForm() throws Exception {
        start("ask");
        forms.process(
                put("North", 3, 300, 310, 600),
                put("North", 2, 200, 210, 350),
                put("North", 1, 100, 110, 100),
                put("South", 2, 70, 80, 900));

        assertThat(checked("North/a.csv")).isEqualTo("green HOLDS HOLDS");
        assertThat(checked("North/b.csv"))
                .startsWith("amber HOLDS FAILS cell D2")
                .contains("has 350", "give 300");
        assertThat(checked("North/c.csv")).isEqualTo("green HOLDS HOLDS");
        assertThat(checked("South/b.csv")).startsWith("amber HOLDS NOT_CHECKED it needs the form for");
    }

    @Test
    void theYearToDateFollowsAnEarlierFormThatIsLateCorrectedAndWithdrawn() throws Exception {
        start("ask");
        forms.process(put("North", 2, 200, 210, 300));
        assertThat(checked("North/b.csv")).startsWith("amber HOLDS NOT_CHECKED");

        forms.process(put("North", 1, 150, 160, 150));
        assertThat(checked("North/b.csv")).startsWith("amber HOLDS FAILS").contains("has 300", "give 350");

        forms.process(put("North", 1, 100, 110, 100));
        assertThat(checked("North/b.csv")).isEqualTo("green HOLDS HOLDS");

        forms.order("withdraw", "fileId", "North/a.csv", "reason", "a test");
        assertThat(checked("North/b.csv")).startsWith("amber HOLDS NOT_CHECKED");
        assertThat(version("North/b.csv").stored().file().generation()).isEqualTo(4);
    }

    @Test
    void aTableThatLacksAnItemOfItsYearToDateIsAmberUntilAnotherFileOfItsTimeHasIt() throws Exception {
        forms = new CorrectedSales(
                scratch, CONTRACT.formatted("ask").replaceFirst("(?s)last: .*YTD.*?\n", "yearToDate: [so_far]}}\n"));
        forms.process(list("North/c.csv", "Adams,2026-03-31,100,300\nDavis,2026-03-31,40,40"));
        assertThat(checked("North/c.csv")).isEqualTo("green");

        forms.process(list("North/a.csv", "Adams,2026-01-31,100,100\nBaker,2026-01-31,75,75"));
        assertThat(checked("North/c.csv")).startsWith("amber FAILS").contains("75 too low", "Baker");

        forms.process(list("North/leavers.csv", "Baker,2026-03-31,0,75"));
        assertThat(checked("North/c.csv")).isEqualTo("green HOLDS");
    }

    private String list(String name, String rows) throws IOException {
        forms.put(name, ("item,day,fact,so_far\n" + rows + "\n").getBytes(StandardCharsets.UTF_8));
        return name;
    }

    @Test
    void aWrongTotalIsAmberUntilItIsCorrectedOrConfirmed() throws Exception {
        start("ask");
        forms.process(put("North", 1, 100, 110, 100), put("North", 2, 200, 2100, 300), put("South", 1, 70, 88, 70));
        assertThat(checked("North/b.csv"))
                .startsWith("amber FAILS cell C5 (\"Costs\", \"fact\") has 2100, but its parts give 210");

        forms.correct("North/b.csv", 5, "fact", "210");
        forms.order("confirm", "fileId", "South/a.csv");

        assertThat(checked("North/b.csv")).startsWith("green HOLDS");
        assertThat(checked("South/a.csv"))
                .startsWith("green FAILS")
                .endsWith("NOT_CHECKED a figure of the period itself is wrong");
    }

    @Test
    void aTotalWithARejectedPartIsNotChecked() throws Exception {
        start("ask");
        forms.process(put("North", 1, -5, 5, -5));

        assertThat(checked("North/a.csv"))
                .contains("NOT_CHECKED lines are rejected")
                .doesNotContain("FAILS");
    }

    @Test
    void aStrictContractHasNoChecks() throws Exception {
        start("strict");
        forms.process(put("North", 1, 100, 999, 100));

        assertThat(checked("North/a.csv")).isEqualTo("green");
    }
}
