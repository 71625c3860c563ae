package io.landfall.drafting.column;

import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads and edits the document of a draft, which each step passes to the next as text. */
public final class DraftYaml {
    private DraftYaml() {}

    public static DatasetContract read(String yaml) {
        return ContractReader.read("the draft", yaml.getBytes(StandardCharsets.UTF_8));
    }

    public static String edited(String yaml, List<Edit> edits) {
        if (edits.isEmpty()) {
            return yaml;
        }
        ContractEditor editor = new ContractEditor(yaml.getBytes(StandardCharsets.UTF_8));
        Edits.apply(edits, editor);
        return new String(editor.document(), StandardCharsets.UTF_8);
    }
}
