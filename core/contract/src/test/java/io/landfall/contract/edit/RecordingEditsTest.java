package io.landfall.contract.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.dataset.DatasetContract;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The edits {@code recording} and {@code channels}. */
class RecordingEditsTest {
    private byte[] document = """
            apiVersion: v3.1.0
            kind: DataContract
            id: rig
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: day, logicalType: date}
                  - {name: clock, logicalType: time}
                  - {name: ticks, logicalType: integer}
                  - {name: force, logicalType: number}
                  - {name: remark, logicalType: string}
            """.getBytes(StandardCharsets.UTF_8);

    private DatasetContract set(String column, Attribute attribute, Object value) {
        ContractEditor editor = new ContractEditor(document);
        Edits.apply(List.of(Edit.of(column, attribute, value)), editor);
        document = editor.document();
        return editor.contract();
    }

    @Test
    void aMendedColumnStaysOneColumnInTheDatabase() {
        for (Object spikes : List.of(Map.of("jump", 5), "")) {
            assertThat(set("ticks", Attribute.SPIKES, spikes)
                            .arrival()
                            .publish()
                            .widen())
                    .isTrue();
        }
    }

    @Test
    void eachKindOfTimeReadsBackAndLeavesNoColumnBehind() {
        for (Map<String, String> time : List.of(
                Map.of("time", "clock", "date", "day"),
                Map.of("rate", "100"),
                Map.of("time", "ticks", "unit", "ms since 1970"),
                Map.of("rate", "0.5"))) {
            set("", Attribute.RECORDING, time);
            assertThat(new Attributes(document).of(Attribute.RECORDING))
                    .isEqualTo(Edit.of("", Attribute.RECORDING, time));
        }
        DatasetContract table = set("", Attribute.RECORDING, "");

        assertThat(table.report().orElseThrow().form()).isEqualTo("table-totals");
        assertThat(table.columns()).hasSize(5);
    }

    @Test
    void aDroppedChannelLeavesTheReportButTheTimeMustStay() {
        set("", Attribute.RECORDING, Map.of("time", "clock"));
        set("", Attribute.CHANNELS, List.of("force", "ticks"));

        assertThat(set("ticks", Attribute.HEADER, "").report().orElseThrow().options())
                .containsEntry("plots", "force");
        assertThatThrownBy(() -> set("clock", Attribute.HEADER, "")).hasMessageContaining("The time of a recording");
        assertThatThrownBy(() -> set("", Attribute.CHANNELS, "remark")).hasMessageContaining("has no numbers");
    }

    @Test
    void refusesWhatIsNoTime() {
        assertThatThrownBy(() -> set("", Attribute.RECORDING, Map.of("time", "remark")))
                .hasMessageContaining("'remark'");
        assertThatThrownBy(() -> set("", Attribute.RECORDING, Map.of("time", "ticks")))
                .hasMessageContaining("unit");
        assertThatThrownBy(() -> set("", Attribute.RECORDING, Map.of("rate", "0")))
                .hasMessageContaining("is no rate");
        assertThatThrownBy(() -> set("", Attribute.CHANNELS, "force")).hasMessageContaining("Only a recording");
    }
}
