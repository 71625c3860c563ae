package io.landfall.reading.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FormFormula;
import io.landfall.contract.internal.total.FormFormulas;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FormSectionChecksTest {
    private static final DatasetContract CONTRACT =
            ContractReader.read("staff.odcs.yaml", """
            apiVersion: v3.1.0
            kind: DataContract
            id: staff
            version: 1.0.0
            status: active
            customProperties:
              - {property: landfall.overview, value: {time: day, sums: [staff, pay, people, hours, value], last: [so_far]}}
              - property: landfall.fixedForm
                value:
                  by: [item]
                  lines: [All, Office, Works, Start, Hired, End, Hourly pay]
                  formulas:
                    - "[All] = [Office] + [Works]"
                    - "[End] = [Start] + [Hired]"
                    - "[mean] = [pay] / [staff]"
                    - "[All; staff] = [End; people]"
                    - "[Hourly pay; value] = [All; pay] / [Works; hours]"
                    - "[so_far] = YTD([pay])"
              - property: landfall.formSections
                value:
                  - {name: Pay, headers: {item: Item, staff: Staff, pay: Pay, mean: Mean, so_far: So far}, lines: [All, Office, Works]}
                  - {name: Moves, headers: {item: Item, people: People}, lines: [Start, Hired, End]}
                  - {name: Time, headers: {item: Item, hours: Hours}, lines: [All, Works]}
                  - {name: Other, headers: {item: Item, value: Value}, lines: [Hourly pay]}
            schema:
              - name: rows
                properties:
                  - {name: item, logicalType: string}
                  - {name: day, logicalType: date}
                  - {name: staff, logicalType: integer}
                  - {name: pay, logicalType: integer}
                  - {name: mean, logicalType: number}
                  - {name: so_far, logicalType: integer}
                  - {name: people, logicalType: integer}
                  - {name: hours, logicalType: integer}
                  - {name: value, logicalType: number}
            """.getBytes(StandardCharsets.UTF_8));
    private static final FormFormulas FORMULAS = FormFormulas.of(CONTRACT);

    /** The hours of all are not those of the works alone. */
    private static final String RIGHT = """
            All: staff=50 pay=9000 mean=180 so_far=9000
            Office: staff=10 pay=3000 mean=300 so_far=3000
            Works: staff=40 pay=6000 mean=150 so_far=6000
            Start: people=30
            Hired: people=20
            End: people=50
            All: hours=2500
            Works: hours=2000
            Hourly pay: value=4.5
            """;

    private static final String WITH_TRAINEES = RIGHT.replace(
                    "All: staff=50 pay=9000 mean=180 so_far=9000", "All: staff=60 pay=9600 mean=160 so_far=9600")
            .replace("Start: people=30", "Trainees: staff=10 pay=600 mean=60 so_far=600\nStart: people=40")
            .replace("End: people=50", "End: people=60")
            .replace("4.5", "4.8");

    private static FormCells form(int month, String text, int rejected) {
        Map<String, FormCells.Line> lines = new HashMap<>();
        List<String> rows = text.lines().toList();
        for (int at = 0; at < rows.size(); at++) {
            String[] parts = rows.get(at).split(": ", -1);
            Map<String, BigDecimal> figures = new HashMap<>();
            for (String cell : parts[1].split(" ", -1)) {
                figures.put(cell.split("=", -1)[0], new BigDecimal(cell.split("=", -1)[1]));
            }
            lines.merge(parts[0], new FormCells.Line(at + 1L, figures), FormCells.Line::and);
        }
        return new FormCells(Optional.of(YearMonth.of(2026, month)), lines, rejected);
    }

    /** The checks of the last form. */
    private static String checked(FormCells... forms) {
        List<FormCells> earlier = new ArrayList<>(List.of(forms));
        FormCells own = earlier.remove(earlier.size() - 1);
        return new FormChecks(FORMULAS, List.of(), CONTRACT)
                .of(List.of(own), earlier).stream()
                        .map(check -> (check.state() + " " + check.detail().english()).strip())
                        .collect(Collectors.joining(" | "));
    }

    private static String checked(String text) {
        return checked(form(1, text, 0));
    }

    /** A form that was written in thousands with one decimal. */
    private static FormCells inThousands(int month, String text) {
        BigDecimal factor = BigDecimal.valueOf(1000);
        FormCells plain = form(month, text, 0);
        return new FormCells(plain.month(), plain.lines(), 0, Map.of("pay", factor, "so_far", factor));
    }

    @Test
    void aConvertedFigureMayBeOffByHalfOfTheLastDigitThatItsSenderWrote() {
        FormCells january = form(1, "Office: pay=10449 so_far=10449", 0);
        // The true figures are 20,349 and 30,798.
        String february = "Office: pay=20300 so_far=30800";
        FormCells march = form(3, "Office: pay=5001 so_far=35799", 0);

        assertThat(checked(january, inThousands(2, february))).endsWith("| HOLDS");
        assertThat(checked(inThousands(2, february), march)).endsWith("| HOLDS");
        assertThat(checked(january, form(2, february, 0))).contains("has 30,800, but the periods");
        assertThat(checked(january, inThousands(2, february.replace("30800", "30900"))))
                .contains("has 30,900, but the periods");
    }

    @Test
    void aConvertedTotalMayDifferByTheRoundingOfItsParts() {
        String text = "All: pay=30800\nOffice: pay=10400\nWorks: pay=20300";

        assertThat(checked(inThousands(1, text))).startsWith("HOLDS");
        assertThat(checked(inThousands(1, text.replace("30800", "30900")))).contains("but its parts give 30,700");
    }

    @Test
    void aFormulaAppliesOnlyWhereASectionHasAllItsCells() {
        assertThat(checked(RIGHT)).isEqualTo("HOLDS | HOLDS");
        assertThat(FORMULAS.at("All", "pay")).hasSize(1);
        assertThat(FORMULAS.at("All", "hours")).isEmpty();
        assertThat(FORMULAS.at("All", "people")).isEmpty();
        assertThat(FORMULAS.at("End", "mean")).isEmpty();
        assertThat(FORMULAS.adds("End", "pay")).isFalse();
        assertThat(FORMULAS.total("End", "mean", (line, column) -> Optional.of(BigDecimal.ONE)))
                .isEmpty();
    }

    @Test
    void aFormulaOfCellsIsCheckedAndGivesTheTotalOfARatio() {
        assertThat(checked(RIGHT.replace("people=30", "people=37").replace("people=50", "people=57")))
                .startsWith("FAILS line \"All\" in column \"staff\" has 50, but")
                .contains("57");
        assertThat(checked(RIGHT.replace("4.5", "5.5"))).contains("has 5.5, but its formula gives 4.5");

        Map<String, Integer> totals = Map.of("All pay", 21_000, "Works hours", 3_000, "Hourly pay value", 14);
        assertThat(FORMULAS.total(
                        "Hourly pay",
                        "value",
                        (line, column) -> Optional.ofNullable(totals.get(line + " " + column))
                                .map(BigDecimal::valueOf)))
                .hasValueSatisfying(total -> assertThat(total).isEqualByComparingTo("7"));
        assertThat(FORMULAS.inputs("value")).containsExactlyInAnyOrder("pay", "hours", "value");
    }

    @Test
    void aFormulaOfCellsFollowsTheNamesOfItsColumns() {
        assertThat(FormFormula.renamed("[a; b; Staff; all] = [16;People]", Map.of("Staff; all", "x", "People", "y")))
                .isEqualTo("[a; b; x] = [16; y]");
    }

    @Test
    void aTotalMayIncludeANewLineOrLeaveItOut() {
        assertThat(checked(WITH_TRAINEES)).isEqualTo("HOLDS | HOLDS");
        assertThat(checked(RIGHT + "of which women: staff=20 pay=4000 so_far=4000"))
                .isEqualTo("HOLDS | HOLDS");
        assertThat(checked(WITH_TRAINEES + "of which women: staff=20 pay=4000 so_far=4000"))
                .isEqualTo("HOLDS | HOLDS");
    }

    @Test
    void theStoredNumbersOfColumnsAreNoLine() {
        assertThat(checked(RIGHT + "A: staff=1 pay=2 mean=3 so_far=4")).isEqualTo("HOLDS | HOLDS");
    }

    @Test
    void aWrongTotalFailsBesideANewLine() {
        assertThat(checked(WITH_TRAINEES.replace("pay=9600", "pay=19600")))
                .startsWith("FAILS line \"All\" in column \"pay\" has 19,600, but its parts give 9600");
        assertThat(checked(WITH_TRAINEES
                        .replace("pay=9600 mean=160", "pay=9000 mean=150")
                        .replace("4.8", "4.5")))
                .as("one column omits the line that the others include")
                .startsWith("FAILS line \"All\" in column \"pay\" has 9000, but its parts give 9600");
        assertThat(checked(WITH_TRAINEES.replace("mean=60", "mean=90")))
                .startsWith("FAILS line \"Trainees\" in column \"mean\"");
    }

    @Test
    void theYearToDateIsCheckedBesideANewLine() {
        String february = WITH_TRAINEES
                .replace("so_far=9600", "so_far=18600")
                .replace("so_far=3000", "so_far=6000")
                .replace("so_far=6000\nTr", "so_far=12000\nTr");

        assertThat(checked(form(1, RIGHT, 0), form(2, february, 0))).isEqualTo("HOLDS | HOLDS");
        assertThat(checked(form(1, WITH_TRAINEES, 0), form(2, february, 0)))
                .startsWith("HOLDS | FAILS line \"All\" in column \"so_far\" has 18,600")
                .contains("19,200", "1 more");
    }

    @Test
    void anAbsentLineIsZeroUnlessItMayBeRejected() {
        String withoutHired = RIGHT.replace("Hired: people=20\n", "");

        assertThat(checked(withoutHired))
                .startsWith("FAILS line \"End\" in column \"people\" has 50, but its parts give 30");
        assertThat(checked(form(1, withoutHired, 1))).isEqualTo("NOT_CHECKED lines are rejected or repeated | HOLDS");
        assertThat(checked(form(1, withoutHired.replace("mean=300", "mean=700"), 1)))
                .startsWith("FAILS line \"Office\" in column \"mean\"");
    }

    @Test
    void aTotalIsNotCheckedIfAPartIsRepeatedOrANewLineIsRejected() {
        assertThat(checked(RIGHT.replace("Hired: people=20", "Hired: people=5\nHired: people=15")))
                .startsWith("NOT_CHECKED lines are rejected or repeated");
        assertThat(checked(form(1, WITH_TRAINEES.replaceFirst("Trainees.*\n", ""), 1)))
                .startsWith("NOT_CHECKED lines are rejected or repeated");
    }
}
