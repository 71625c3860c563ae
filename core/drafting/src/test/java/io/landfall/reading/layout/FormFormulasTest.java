package io.landfall.reading.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.summary.FixedForm;
import io.landfall.contract.internal.total.FormFormulas;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import io.landfall.drafting.draft.ContractDraft;
import io.landfall.reading.check.FormCells;
import io.landfall.reading.check.FormChecks;
import io.landfall.reading.form.CellFormulas;
import io.landfall.reading.layout.WrittenBook.Formula;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FormFormulasTest {
    private static final String TYPED = """
            Depot: East
            Period: May 2025

            Indicator;Line code;Plan;Fact;Deviation;% of plan
            Sales;10;52310;50877;-1433;97.3
            Wages;20;18450;19021;571;103.1
            of which overtime;21;1200;1733;533;144.4
            of which bonuses;22;2500;2104;-396;84.2
            Fuel;30;9170;8806;-364;96.0
            Total costs;40;27620;27828;208;100.8
            Profit;50;24690;23049;-1641;93.4
            Margin, %;60;47.199;45.303;-1.9;96.0
            """;

    private static ContractDraft draft(String text) throws IOException {
        return Reading.draft(Reading.file("costs.csv", Reading.utf8(text)));
    }

    private static FixedForm form(DatasetContract contract) {
        return contract.overview().summaries().form().orElseThrow();
    }

    @Test
    void figuresProveRoundedSumsAndRatiosButNoSumOfLinesThatAreOnlyAPart() throws IOException {
        assertThat(form(draft(TYPED).contract()).formulas())
                .containsExactly(
                        "[40] = SUM([20], [30])",
                        "[50] = [10] - [40]",
                        "[60] = [50] / [10] * 100",
                        "[deviation] = [fact] - [plan]",
                        "[of_plan] = [fact] / [plan] * 100");
    }

    @Test
    void smallFiguresThatHappenToAddUpProveNothing() throws IOException {
        assertThat(form(draft("Indicator;Line code;Count\nAccidents;1;3\nof which at night;2;1\nof which on ice;3;2\n")
                                .contract())
                        .formulas())
                .isEmpty();
    }

    @Test
    void figuresThatRiseEvenlyProveNothing() throws IOException {
        assertThat(form(draft("""
                                Depot: East
                                Period: May 2025

                                Indicator;Line code;Received;Used
                                Petrol;1010;5300;2810
                                Diesel;1020;10400;4220
                                Coal;1030;15500;5630
                                Oil;1040;20600;7040
                                Wood;1050;25700;8450
                                """).contract()).formulas()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Oil, false", "Total fuel, true"})
    void aTypedLineAmongCellFormulasIsASumOnlyIfItIsCalledOne(String label, boolean isSum) throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("1")
                .row("Depot: East")
                .row("Period: April 2025")
                .row()
                .row("Fuel", "Line code", "Received", "Used", "Left")
                .row("Petrol", 1010, 5317, 2811, new Formula("C5-D5", 2506))
                .row("Diesel", 1020, 31_402, 9227, new Formula("C6-D6", 22_175))
                .row(label, 1030, 36_719, 12_038, new Formula("C7-D7", 24_681));

        List<String> formulas = form(Reading.draft(Reading.file("a.xlsx", book.xlsx()))
                        .contract())
                .formulas();

        assertThat(formulas).endsWith("[left] = [received] - [used]").hasSize(isSum ? 2 : 1);
        assertThat(formulas.contains("[1030] = SUM([1010], [1020])")).isEqualTo(isSum);
    }

    @Test
    void takesTheFormulasOfCellsAndDoesNotAddWhatTheyDivide() throws IOException {
        WrittenBook book = new WrittenBook()
                .sheet("1")
                .row("", "Depot: East")
                .row("", "Period: April 2025")
                .row()
                .row("", "Indicator", "Line code", "This month", "Year to date")
                .row("", "Trips", 10, new Formula("SUM(D6:D8)", 20), new Formula("D5", 20))
                .row("", "of which:")
                .row("", "late", 11, 5, new Formula("D7", 5))
                .row("", "on time", 12, new Formula("7+8", 15), new Formula("D8", 15))
                .row("", "Punctuality", 20, new Formula("IF(D5=0,0,D8/D$5)", 0.75), 0.75)
                .row("", "Fines", 30, new Formula("FACT(D7)+D8", 135), 135);

        FixedForm form = form(Reading.draft(Reading.file("a.xlsx", book.xlsx())).contract());

        assertThat(form.formulas())
                .containsExactly(
                        "[10] = SUM([11], [12])",
                        "[20] = IF([10]=0, 0, [12] / [10])",
                        "[year_to_date] = YTD([this_month], 4)");
        assertThat(form.unsummed()).containsExactly("Punctuality, 20");
    }

    @Test
    void rewritesOnlyFormulasThatStayInTheirLineOrColumn() {
        CellFormulas sheet = new CellFormulas(Map.of(7, "a", 8, "b$]", 9, "c"), Map.of(3, "x", 4, "y", 5, "z"));

        assertThat(sheet.of("of:=SUBTOTAL(9;[.C8:.C9])", 7, 3)).contains("[a] = SUM([b$]]], [c])");
        assertThat(sheet.of("+D8-$C8", 8, 5)).contains("[z] = [y] - [x]");
        assertThat(sheet.of("D8/D$7", 8, 5)).isEmpty();
    }

    @Test
    void roundingFailsNoFormAndASlipOfOneUnitFailsEach() throws IOException {
        DatasetContract contract = draft(TYPED).contract();
        FormChecks checks = new FormChecks(FormFormulas.of(contract), List.of(), contract);
        Random random = new Random(7);
        for (int round = 0; round < 300; round++) {
            double wages = random.nextDouble(10, 900);
            double fuel = random.nextDouble(10, 900);
            double sales = random.nextDouble(10, 3000);
            double profit = sales - wages - fuel;
            for (int slip : List.of(0, 1)) {
                Map<String, FormCells.Line> lines = new HashMap<>();
                Map.of(
                                "10",
                                sales,
                                "20",
                                wages + slip,
                                "30",
                                fuel,
                                "40",
                                wages + fuel,
                                "50",
                                profit,
                                "60",
                                100 * profit / sales)
                        .forEach((code, figure) -> {
                            BigDecimal rounded = BigDecimal.valueOf(Math.round(100 * figure), 2);
                            lines.put(
                                    form(contract).line(code).orElseThrow(),
                                    new FormCells.Line(1, Map.of("plan", rounded, "fact", rounded)));
                        });

                assertThat(checks.of(List.of(new FormCells(Optional.empty(), lines, 0)), List.of()))
                        .as("%s", lines)
                        .extracting(Check::state)
                        .containsExactly(slip == 0 ? State.HOLDS : State.FAILS);
            }
        }
    }

    private static ContractEditor editedTo(String... formulas) throws IOException {
        ContractEditor editor = new ContractEditor(Reading.utf8(draft(TYPED).yaml()));
        ObjectNode form = (ObjectNode)
                new Attributes(editor.document()).of(Attribute.FIXED_FORM).to();
        Stream.of(formulas).forEach(form.putArray("formulas")::add);
        Edits.apply(List.of(Edit.of("", Attribute.FIXED_FORM, form)), editor);
        return editor;
    }

    @Test
    void aFormulaTakesTitlesAndEndsWithItsColumn() throws IOException {
        ContractEditor editor =
                editedTo("[% of plan] = [Fact] / [Plan]", "[10; Plan] = [50; Fact]", "[Profit] = [Sales] - [40]");
        assertThat(form(editor.contract()).formulas())
                .startsWith("[of_plan] = [fact] / [plan]", "[10; plan] = [50; fact]");

        Edits.apply(List.of(Edit.of("plan", Attribute.HEADER, "")), editor);

        assertThat(form(editor.contract()).formulas()).containsExactly("[Profit] = [Sales] - [40]");
    }

    @Test
    void aCircleAndADivisionByZeroGiveNoTotal() throws IOException {
        FormFormulas formulas = FormFormulas.of(editedTo("[60] = [Margin] + [10]", "[of_plan] = [fact] / [plan]")
                .contract());

        assertThat(formulas.total("Margin, %, 60", "fact", (line, column) -> Optional.of(BigDecimal.ONE)))
                .isEmpty();
        assertThat(formulas.total("Sales, 10", "of_plan", (line, column) -> Optional.of(BigDecimal.ZERO)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "[40] = [20] + [35] | [35] is neither a column",
                "[40] = [20] + [fact] | write one line as a formula of other lines",
                "[40; fact] = [20] | one cell as a formula of other cells",
                "[40; fact] = [35; plan] | [35; plan] is neither a column",
                "[20] + [30] | write one line as a formula of other lines",
                "[plan] = YTD([fact], 13) | from 1 to 12"
            })
    void refusesAFormulaWithAMistake(String formula, String words) {
        assertThatThrownBy(() -> editedTo(formula)).hasMessageContainingAll("formulas[0]", words);
    }
}
