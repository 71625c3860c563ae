package io.landfall.bot.page.formula;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bot.text.Texts;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.formula.NamedFigure;
import io.landfall.contract.internal.formula.Spikes;
import io.landfall.contract.internal.recording.Recording;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TakenSettingsTest {
    private static final String HEAD = """
            apiVersion: v3.1.0
            kind: DataContract
            version: 1.0.0
            status: active
            id: %s
            schema:
              - name: rows
                properties:
                  - {name: t, physicalName: Clock, logicalType: number, customProperties: [{property: landfall.unit, value: s}]}
            """;
    private static final String REPORT = """
            customProperties:
              - {property: landfall.report, value: {form: recording-summary, columns: {time: t}, options: {plots: "%s"}}}
            """;
    private static final String OLD_RIG = HEAD.formatted("old") + """
                  - {name: net, physicalName: Net, logicalType: number, customProperties: [{property: landfall.formula, value: '[Power] - AVERAGE([Power]; "idle")'}]}
                  - name: a
                    physicalName: Flow
                    logicalType: number
                    logicalTypeOptions: {minimum: 0}
                    customProperties: [{property: landfall.spikes, value: {jump: 5, rows: 7}}]
                  - {name: b, physicalName: Head, logicalType: number, customProperties: [{property: landfall.unit, value: m}]}
                  - {name: power, physicalName: Power, logicalType: number, customProperties: [{property: landfall.formula, value: '[a] * [Head] * [density]'}]}
                  - {name: mode, physicalName: Mode, logicalType: string, customProperties: [{property: landfall.phases, value: {list: [{name: idle, when: '[a] < 1'}, {name: busy}]}}]}
                  - {name: cost, physicalName: Cost, logicalType: number, customProperties: [{property: landfall.formula, value: 'LOOKUP([Flow]; [tariffs]![Flow]; [tariffs]![Price])'}]}
            """ + REPORT.formatted("a,power") + """
              - {property: landfall.parameters, value: [{name: density, need: required}]}
              - {property: landfall.rules, value: [{formula: '[a] < 90'}]}
              - {property: landfall.limits, value: [{column: a, atMost: 9, phase: busy}, {column: net, atMost: 70}]}
              - {property: landfall.figures, value: [{name: Reserve, formula: '80 - [Peak]'}, {name: Peak, formula: 'MAX([Power])'}]}
            """;
    private static final String UNSEEN = "Not taken, because it reads a dataset that you can’t use here: Cost";

    private List<String> notes = List.of();

    @Test
    void matchesColumnsByHeadersAndTakesItemsInAnyOrder() {
        DatasetContract contract = take(newRig("Flow", "m")).now().contract();

        assertThat(notes).containsExactly("Settings taken from “old”: 11.", UNSEEN);
        assertThat(contract.get(ContractKeys.PARAMETERS)).extracting("name").containsExactly("density");
        assertThat(contract.evaluation().formulaOf("power")).contains("[Flow] * [Head] * [density]");
        assertThat(contract.evaluation().textsOf("mode")).containsExactly("[Flow] < 1");
        assertThat(contract.evaluation().spikes()).extracting(Spikes::column).containsExactly("b");
        assertThat(contract.columns().get(2).minimum().orElseThrow()).isZero();
        assertThat(contract.evaluation().rules().get(0).formula()).isEqualTo("[Flow] < 90");
        assertThat(contract.evaluation().limits()).extracting("column").containsExactly("b", "net");
        assertThat(contract.overview().summaries().figures())
                .extracting(NamedFigure::name)
                .containsExactly("Peak", "Reserve");
        assertThat(Recording.of(contract).orElseThrow().plots()).containsExactly("a", "b", "power");
    }

    @Test
    void leavesOutWhatNeedsAnotherUnitAndAllThatDependsOnIt() {
        DatasetContract contract = take(newRig("Flow", "ft")).now().contract();

        assertThat(contract.evaluation().computed()).containsExactly("mode");
        assertThat(contract.evaluation().limits()).extracting("column").containsExactly("b");
        assertThat(notes)
                .contains(
                        "Not taken, because “Head” is in ft here, not in m: Power",
                        "Not taken, because “Power” is missing here: Net · Peak",
                        "Not taken, because “Peak” is missing here: Reserve");
    }

    @Test
    void aMissingColumnDoesNotBecomeAParameter() {
        DatasetContract contract = take(newRig("Rate", "m")).now().contract();

        assertThat(contract.evaluation().isEmpty()).isTrue();
        assertThat(notes).anyMatch(note -> note.startsWith("Not taken, because “Flow” is missing here: Power · Mode"));
    }

    @Test
    void takingThemAgainChangesNothing() {
        UnsavedContract contract = take(newRig("Flow", "m"));
        String once = contract.changes();

        assertThat(take(contract).changes()).isEqualTo(once);
        assertThat(notes.get(0)).endsWith(": 0.");
        UnsavedContract saved = newRig("Flow", "m");
        saved.apply(Edit.parse(once));
        assertThat(saved.now().contract().evaluation())
                .isEqualTo(contract.now().contract().evaluation());
    }

    /** Its names in SQL are those of the old rig, exchanged. */
    private static UnsavedContract newRig(String flow, String unit) {
        String columns = """
                      - {name: a, physicalName: Head, logicalType: number, customProperties: [{property: landfall.unit, value: %s}]}
                      - {name: b, physicalName: %s, logicalType: number}
                """.formatted(unit, flow);
        return new UnsavedContract(
                (HEAD.formatted("new") + columns + REPORT.formatted("a")).getBytes(StandardCharsets.UTF_8));
    }

    private UnsavedContract take(UnsavedContract target) {
        Attributes source = new Attributes(OLD_RIG.getBytes(StandardCharsets.UTF_8));
        TakenSettings taken = new TakenSettings(source, target.now(), List.of(source.contract()), Texts.in("en"));
        target.apply(taken.edits());
        notes = taken.notes();
        return target;
    }
}
