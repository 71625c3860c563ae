package io.landfall.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.answer.Choices;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.Days;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.internal.total.WaitingPeriod;
import io.landfall.contract.ledger.Ledger;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.reading.Question;
import io.landfall.contract.store.ContractStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init") // each test starts its job
class FormVersionsTest {
    private static final String CONTRACT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: {kind: additions, date: title, dateColumn: period}}
              - {property: landfall.unusual, value: ignore}
              - property: landfall.senders
                value: [{name: North, column: depot, equalTo: North}, {name: South, column: depot, equalTo: South}]
              - {property: landfall.overview, value: {time: period, sums: [fact]}}
              - property: landfall.fixedForm
                value:
                  by: [item, code]
                  lines: ["Costs, 1", "Wages, net, 2", "Fuel, 3", "Trips, 9"]
                  formulas: ["[1] = SUM([2], [3])"]
            schema:
              - name: rows
                properties:
                  - {name: item, logicalType: string}
                  - {name: code, logicalType: string}
                  - {name: fact, logicalType: integer}
                  - {name: depot, logicalType: string, customProperties: [{property: landfall.fromTitle, value: Depot}]}
                  - {name: period, logicalType: date, customProperties: [{property: landfall.fromTitle, value: Period}]}
            """;

    @TempDir
    private Path scratch;

    private CorrectedSales forms;

    @BeforeEach
    void starts() throws IOException {
        forms = new CorrectedSales(scratch, CONTRACT);
    }

    @AfterEach
    void stops() {
        forms.close();
    }

    /** The lines are separated by slashes. */
    private void send(String depot, String month, String lines) throws Exception {
        String text = "Depot: %s\nPeriod: %s 2026\n\nitem;code;fact\n%s\nTrips;9;7\n"
                .formatted(depot, month, lines.replace('/', '\n'));
        forms.send(depot + "-" + month + ".csv", text.getBytes(StandardCharsets.UTF_8));
    }

    private List<LedgerEntry> waiting() throws IOException {
        return new Ledger(forms.store()).waiting("sales");
    }

    private Question question() throws IOException {
        return waiting().get(0).question().orElseThrow();
    }

    private void answer(Question question, String word) throws Exception {
        Question.Choice choice = question.choices().stream()
                .filter(each -> each.value().startsWith(word))
                .findFirst()
                .orElseThrow();
        forms.order("answer", "question", question.id(), "choice", Choices.argument(choice));
    }

    private DatasetContract contract() throws IOException {
        ContractStore store = new ContractStore(forms.store());
        return store.contract("sales", store.inForce("sales").orElseThrow());
    }

    private FixedForm form() throws IOException {
        return TotalRules.of(contract()).form().orElseThrow();
    }

    @Test
    void anAddedLineIsDueFromItsPeriodAndReleasesAllFilesThatHaveItWhileAnEarlierPeriodIsClosed() throws Exception {
        send("North", "March", "Costs;1;130/Wages, net;2;100/Fuel;3;30");
        forms.order("close", "period", "2026-03");
        send("North", "May", "Costs;1;315/Wages, net;2;200/Rent;4;75/Tolls;5;15/Fuel;3;25");
        Question both = question();
        send("South", "May", "Costs;1;1460/Wages, net;2;900/Rent;4;500/Fuel;3;60");
        assertThat(waiting()).hasSize(2);
        assertThat(both.recommended().orElseThrow().label().english()).contains("for all senders", "'Costs, 1'");

        answer(both, "add");

        assertThat(form().lines())
                .containsExactly("Costs, 1", "Wages, net, 2", "Rent, 4", "Tolls, 5", "Fuel, 3", "Trips, 9");
        assertThat(form().formulas()).containsExactly("[1] = SUM([2], [3], [Rent, 4], [Tolls, 5])");
        assertThat(question().text().english())
                .contains("missing are 'Tolls, 5'")
                .doesNotContain("new are");
        answer(question(), "keep");
        send("South", "April", "Costs;1;745/Fuel;3;45/Wages, net;2;700");
        assertThat(waiting()).isEmpty();
        assertThat(forms.history().state().counting())
                .hasSize(4)
                .noneMatch(version -> version.stored().unusual());
    }

    @Test
    void aWaitingFormHasThePeriodOfItsTitleAndOfItsName() throws Exception {
        String lines = "Costs;1;150/Wages, net;2;100/Rent;4;20/Fuel;3;30";
        send("North", "May", lines);
        assertThat(monthsOf(waiting().get(0))).containsExactly(5);
        answer(question(), "refuse");

        String stale =
                "Depot: South\nPeriod: May 2026\n\nitem;code;fact\n%s\nTrips;9;7\n".formatted(lines.replace('/', '\n'));
        forms.send("South June 2026.csv", stale.getBytes(StandardCharsets.UTF_8));
        assertThat(monthsOf(waiting().get(0))).containsExactly(5, 6);
    }

    private static List<Integer> monthsOf(LedgerEntry entry) {
        return IntStream.rangeClosed(1, 12)
                .filter(month -> WaitingPeriod.mayTouch(
                        entry,
                        new Days(
                                LocalDate.of(2026, month, 1),
                                YearMonth.of(2026, month).atEndOfMonth())))
                .boxed()
                .toList();
    }

    @Test
    void aLineOfOneSenderIsDueFromNoOneAndAsksForAnother() throws Exception {
        send("North", "March", "Costs;1;150/Wages, net;2;100/Pupils;;20/Fuel;3;30");
        assertThat(question().recommended().orElseThrow().value()).startsWith("own");

        answer(question(), "own");
        send("North", "April", "Costs;1;245/Wages, net;2;200/Fuel;3;45");
        send("South", "April", "Costs;1;760/Wages, net;2;700/Fuel;3;60");
        assertThat(waiting()).isEmpty();
        send("South", "May", "Costs;1;999/Wages, net;2;910/Pupils;;11/Fuel;3;78");
        answer(question(), "own");

        assertThat(waiting()).isEmpty();
        assertThat(contract()
                        .get(ContractKeys.FORM_VERSIONS)
                        .of("Pupils")
                        .orElseThrow()
                        .senders())
                .containsExactly("North", "South");
        assertThat(form().formulas()).containsExactly("[1] = SUM([2], [3], [Pupils])");
    }

    @Test
    void oneAnswerDropsALineForAllSendersAndItsTotalStaysChecked() throws Exception {
        send("North", "March", "Costs;1;130/Wages, net;2;100/Fuel;3;30");
        forms.order("close", "period", "2026-03");
        send("North", "April", "Costs;1;200/Wages, net;2;200");
        send("South", "April", "Costs;1;700/Wages, net;2;700");
        assertThat(waiting()).hasSize(2);
        assertThat(question().recommended().orElseThrow().value()).isEqualTo("keep");

        answer(question(), "drop");
        send("North", "May", "Costs;1;310/Wages, net;2;310");
        send("South", "May", "Costs;1;990/Wages, net;2;900");

        assertThat(waiting()).isEmpty();
        assertThat(forms.history().state().counting())
                .hasSize(5)
                .filteredOn(version -> version.stored().unusual())
                .map(version -> version.name())
                .containsExactly("South-May.csv");
    }

    @Test
    void aFormInThousandsIsConvertedOrElseInDoubt() throws Exception {
        forms.close();
        forms = new CorrectedSales(
                Files.createDirectory(scratch.resolve("units")),
                CONTRACT.replace(", \"Trips, 9\"", "")
                        .replace("schema:", "  - {property: landfall.titleUnit, value: EUR}\nschema:"));
        String form =
                "Depot: %s\nPeriod: May 2026\nin thousand EUR\n\nitem;code;fact\nCosts;1;%s\nWages, net;2;%s\nFuel;3;%s\n";

        forms.send("North.csv", form.formatted("North", "13.4", "10.3", "3.1").getBytes(StandardCharsets.UTF_8));
        answer(question(), "convert");
        forms.send("South.csv", form.formatted("South", "97", "90", "7").getBytes(StandardCharsets.UTF_8));
        answer(question(), "keep");

        assertThat(forms.values("concat(depot, '|', code, '|', fact) AS id")).contains("North|1|13400", "South|1|97");
        assertThat(forms.history().state().counting())
                .hasSize(2)
                .filteredOn(version -> version.stored().unusual())
                .map(version -> version.name())
                .containsExactly("South.csv");
    }

    @Test
    void renamedAndRenumberedLinesAreStoredUnderTheirOldNames() throws Exception {
        send("North", "March", "Costs;1;150/Pay;2;100/Rent;3;20/Fuel;4;30");
        assertThat(question().recommended().orElseThrow().label().english())
                .contains("'Pay, 2' is a new name of 'Wages, net, 2'", "'Fuel, 4' is a new name of 'Fuel, 3'");

        answer(question(), "rename");

        assertThat(forms.values("concat(item, '|', code, '|', fact) AS id"))
                .contains("Wages, net|2|100", "Rent|3|20", "Fuel|3|30")
                .doesNotContain("Pay");
        assertThat(form().formulas()).containsExactly("[1] = SUM([2], [Fuel, 3], [Rent, 3])");
    }
}
