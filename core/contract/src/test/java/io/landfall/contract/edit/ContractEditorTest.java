package io.landfall.contract.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.landfall.contract.answer.LastingAnswers.Alias;
import io.landfall.contract.dataset.ContractReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ContractEditorTest {
    private static final String HEAD = """
            # 📦 Продажи
            apiVersion: v3.1.0
            kind: DataContract
            id: sales
            version: 1.0.0
            status: active
            schema:
            - name: rows
              properties:
            """;
    private static final String BLOCK = "- logicalType: number\n  name: total # why\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "- {name: total, logicalType: number} # why",
                "- {name: total, logicalType: number, customProperties: []} # why",
                BLOCK,
                BLOCK + "  customProperties:\n  - {property: landfall.unit, value: kg}",
                BLOCK + "  customProperties:\n    - {property: landfall.aliases, value: [old]}",
                BLOCK + "  customProperties:\n    - property: landfall.aliases\n      value:\n      - old"
            })
    void changesOnlyTheAliasesHoweverAColumnIsWritten(String column) {
        Alias alias = new Alias("total", "Сумма: \"net\" - #1, [€] \\");
        for (String yaml :
                List.of(HEAD + column.indent(2), "\uFEFF" + (HEAD + column.indent(2)).replace("\n", "\r\n"))) {
            String sql = "\n--- # sql\nCREATE VIEW valid AS SELECT * FROM rows; -- a: b: {\n";
            byte[] before = (yaml + sql).getBytes(StandardCharsets.UTF_8);
            byte[] added = edited(before, editor -> editor.addAlias(alias.column(), alias.header()));
            byte[] removed = edited(added, editor -> editor.removeAlias(alias.column(), alias.header()));

            assertThat(aliases(added)).contains(alias.header()).containsAll(aliases(before));
            assertThat(new String(added, StandardCharsets.UTF_8))
                    .contains("# 📦 Продажи", "# why")
                    .endsWith(sql);
            assertThat(edited(added, editor -> editor.addAlias(alias.column(), alias.header())))
                    .isEqualTo(added);
            assertThat(aliases(removed)).isEqualTo(aliases(before));
            assertThat(aliases(edited(removed, editor -> editor.removeAlias("total", "old"))))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "customProperties:\n- {property: landfall.format, value: xlsx}",
                "customProperties: [{property: landfall.filePattern, value: '*.csv'}]",
                "customProperties:\n  - property: landfall.filePattern\n    value:\n    - a*.csv # old\n    - b*.csv"
            })
    void addsAFilePatternToTheDeclaredOrDefaultOnes(String properties) {
        byte[] before = (HEAD + BLOCK.indent(2) + properties).getBytes(StandardCharsets.UTF_8);
        byte[] added = edited(before, editor -> editor.addPattern("**.ods"));

        assertThat(patterns(added)).contains("**.ods").containsAll(patterns(before));
        assertThat(edited(added, editor -> editor.addPattern("**.ods"))).isEqualTo(added);
        assertThat(patterns(edited(added, editor -> editor.removePattern("**.ods"))))
                .isEqualTo(patterns(before));
    }

    private static List<String> patterns(byte[] document) {
        return ContractReader.read("sales.odcs.yaml", document).arrival().include();
    }

    private static List<String> aliases(byte[] document) {
        return ContractReader.read("sales.odcs.yaml", document)
                .reading()
                .aliases()
                .getOrDefault("total", List.of());
    }

    private static byte[] edited(byte[] document, Consumer<ContractEditor> edit) {
        ContractEditor editor = new ContractEditor(document);
        edit.accept(editor);
        return editor.document();
    }

    @Test
    void editsAKeyWithCapitalsThatIsRequiredOnlyAsAKey() {
        byte[] before = (HEAD + "  - {name: OrderID, logicalType: integer, primaryKey: true}\n")
                .getBytes(StandardCharsets.UTF_8);

        byte[] after =
                edited(before, editor -> Edits.apply(List.of(Edit.of("orderid", Attribute.MINIMUM, "1")), editor));

        assertThat(new String(after, StandardCharsets.UTF_8)).contains("name: OrderID", "minimum: 1");
        assertThat(new Attributes(after).of(Attribute.KEY).texts()).containsExactly("orderid");
        assertThatThrownBy(() -> edited(
                        before, editor -> Edits.apply(List.of(Edit.of("orderid", Attribute.REQUIRED, false)), editor)))
                .isInstanceOf(InvalidEditException.class);
    }
}
