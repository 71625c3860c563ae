package io.landfall.contract.internal.comparison;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.ContractKey;
import io.landfall.contract.dataset.ContractKeys;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.upgrade.dataset.NewProperties;
import io.landfall.contract.message.Message;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContractKeysTest {
    private static final String SALES = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            schema:
              - name: sales
                properties:
                  - {name: side, logicalType: string}
                  - {name: amount, logicalType: integer}
                  - {name: region, logicalType: string, customProperties: [{property: landfall.fromGroup, value: 1}]}
            customProperties:
              - {property: landfall.reading, value: ask}
            """;

    @Test
    void everyDeclaredKeyIsListedAndHasOneRuleInTheSchema() throws IllegalAccessException {
        List<Object> declared = new ArrayList<>();
        for (Field field : ContractKeys.class.getFields()) {
            if (field.getType() == ContractKey.class) {
                declared.add(field.get(null));
            }
        }

        assertThat(declared).containsExactlyInAnyOrderElementsOf(ContractKeys.ALL);
        List<String> named = ContractKeys.schema().findValuesAsText("const");
        for (ContractKey<?> key : ContractKeys.ALL) {
            assertThat(named).containsOnlyOnce(key.property());
            assertThat(key.schema().path("description").asText())
                    .as(key.property())
                    .isNotEmpty();
        }
    }

    @Test
    void everyEditedKeyHasOneAttributeAndEveryAttributeCanBeRead() {
        List<Object> edited = Stream.of(Attribute.values())
                .<Object>flatMap(attribute -> attribute.key().stream())
                .toList();

        assertThat(edited)
                .containsExactlyInAnyOrderElementsOf(
                        ContractKeys.where(key -> !key.label().equals(Message.NONE)));
        assertThat(new Attributes(SALES.getBytes(UTF_8))
                        .of("region", Attribute.FROM_GROUP)
                        .text())
                .isEqualTo("1");
    }

    @Test
    void aDefaultThatIsWrittenOutAndAReleasedConstructorGiveEqualRules() {
        String written = SALES + """
                  - {property: landfall.oddValues, value: reject}
                  - {property: landfall.ignoredColumns, value: []}
                """;
        ReadingRules built = new ReadingRules(
                read(SALES).reading().mode(),
                List.of(),
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty(),
                Map.of("region", 1),
                Map.of(),
                List.of());

        assertThat(read(written).reading()).isEqualTo(read(SALES).reading()).isEqualTo(built);
    }

    @Test
    void aChangeHasTheEffectThatItsKeyDeclares() {
        DatasetContract old = read(SALES);
        DatasetContract kept = edited(Edit.of("", Attribute.IGNORED_COLUMNS, List.of("Note")));
        DatasetContract held = edited(Edit.of("region", Attribute.FROM_GROUP, 2));
        DatasetContract reprocessed = edited(Edit.of(
                "amount",
                Attribute.SIGN,
                Map.of("column", "side", "negative", List.of("out"), "positive", List.of("in"))));

        assertThat(kept.get(ContractKeys.IGNORED_COLUMNS)).containsExactly("Note");
        assertThat(ClosedRules.differences(old, kept)).isEmpty();
        assertThat(SameEvaluation.of(old, kept)).isTrue();
        assertThat(ClosedRules.differences(old, held)).containsExactly(Message.of("closing.rules.counting"));
        assertThat(SameEvaluation.of(old, held)).isTrue();
        assertThat(ClosedRules.differences(old, reprocessed))
                .containsExactly(Message.of("closing.rules.meaning").with("column", "amount"));
        assertThat(SameEvaluation.of(old, reprocessed)).isFalse();
        assertThat(NewProperties.of(kept)).containsExactly("landfall.fromGroup");
        assertThat(NewProperties.of(reprocessed)).containsExactly("landfall.fromGroup", "landfall.sign");
    }

    private static DatasetContract read(String document) {
        return ContractReader.read("sales" + ContractReader.SUFFIX, document.getBytes(UTF_8));
    }

    private static DatasetContract edited(Edit edit) {
        ContractEditor editor = new ContractEditor(SALES.getBytes(UTF_8));
        Edits.apply(List.of(edit), editor);
        return editor.contract();
    }
}
