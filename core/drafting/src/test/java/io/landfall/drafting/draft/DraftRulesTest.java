package io.landfall.drafting.draft;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.rows.validation.RuleScreen;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The rules that a draft finds in rows. */
class DraftRulesTest {
    private static final String SALES = DraftRecordingTest.table(
            "Item,Quantity,Price,Amount",
            row -> "Nail," + (2 + row % 7) + "," + BigDecimal.valueOf(105 + 37 * row, 2) + ","
                    + BigDecimal.valueOf((2L + row % 7) * (105 + 37 * row), 2));

    private static ContractDraft draft(String text) throws IOException {
        return ContractDraft.of(
                List.of(DraftRecordingTest.file("sales.csv", text.getBytes(StandardCharsets.UTF_8))),
                "",
                CsvDialect.FIND_CHARSET,
                Question::recommended);
    }

    @Test
    void findsWhatHoldsInAllRows() throws IOException {
        assertThat(draft(SALES).rules())
                .containsExactly(
                        "NOT(ISBLANK([Quantity]))",
                        "[Quantity] >= 0",
                        "NOT(ISBLANK([Amount]))",
                        "[Amount] >= 0",
                        "[Amount] = [Quantity] * [Price]");
    }

    @Test
    void proposesOnlyRulesThatNeedNoSql() throws IOException {
        DatasetContract proposed = draft(SALES).withRules().contract();

        assertThat(proposed.evaluation().rules()).hasSize(5);
        assertThat(RuleScreen.needsSql(proposed)).isFalse();
    }

    @Test
    void oneRowRefutesARuleAndFewRowsShowNone() throws IOException {
        assertThat(draft(SALES.replace("Amount\n", "Amount\nBolt,-1,2.00,2.00\nNut,1,2.00,\n"))
                        .rules())
                .containsExactly("NOT(ISBLANK([Quantity]))", "[Amount] >= 0");
        assertThat(draft(SALES.lines().limit(20).collect(Collectors.joining("\n")))
                        .rules())
                .isEmpty();
    }

    @Test
    void aRowFarBehindTheSampleRefutesARule() throws IOException {
        String rows = SALES.substring(SALES.indexOf('\n') + 1).replace("Nail", "Nail".repeat(30));
        String large = SALES + rows.repeat((3 << 20) / rows.length());

        assertThat(draft(large + "Nut,1,2.00,\n" + rows).rules())
                .contains("[Amount] = [Quantity] * [Price]")
                .doesNotContain("NOT(ISBLANK([Amount]))");
        assertThat(draft(large + "Bolt,-1,2.00,2.00\n" + rows).rules())
                .containsExactly("NOT(ISBLANK([Quantity]))", "NOT(ISBLANK([Amount]))", "[Amount] >= 0");
    }

    @Test
    void rulesAreProvenUnderTheLayoutOfTheTrial() throws IOException {
        ContractDraft draft = draft(SALES);
        var tried = draft.inspections().entrySet().iterator().next();

        assertThat(draft.landed(tried.getKey()).layout())
                .containsSame(tried.getValue().layout().orElseThrow());
        assertThat(draft.withRules().inspections()).isEmpty();
    }

    @Test
    void findsSumsButNoneOfZeros() throws IOException {
        assertThat(draft(DraftRecordingTest.table(
                                "Class,Boys,Girls,Pupils,Absent,Seats [a]",
                                row -> "A," + row + "," + (3 + row % 5) + "," + (row + 3 + row % 5) + ",0,"
                                        + (row + 3 + row % 5)))
                        .rules())
                .containsExactly("[Pupils] = [Boys] + [Girls]", "[Seats [a]]] = [Boys] + [Girls]");
    }

    @Test
    void theCommentsDeclareWhatAProposalDeclares() throws IOException {
        ContractDraft draft = draft(SALES);
        String declared = draft.yamlWithRemarks().replaceAll("(?m)^  # (?=[- ])", "  ");

        assertThat(DraftYaml.read(draft.yamlWithRemarks()).sql()).isEmpty();
        assertThat(DraftYaml.read(declared).sql().orElseThrow().evaluation())
                .isEqualTo(draft.withRules().contract().sql().orElseThrow().evaluation());
    }

    @Test
    void leavesOutTheRulesOfADroppedColumn() throws IOException {
        ContractDraft draft =
                draft(SALES).edited(editor -> Edits.apply(List.of(Edit.of("quantity", Attribute.HEADER, "")), editor));

        assertThat(draft.rules()).containsExactly("NOT(ISBLANK([Amount]))", "[Amount] >= 0");
    }
}
