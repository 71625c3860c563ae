package io.landfall.bot.page.formula;

import io.landfall.contract.edit.Attributes;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.json.Json;
import java.util.List;

/**
 * A contract with the changes that an open page has not saved yet. The page holds these changes, so the bot keeps no state.
 */
final class UnsavedContract {
    private final Attributes saved;
    private Attributes now;
    private byte[] document;

    /** Starts with the document in force, or the proposed one. */
    UnsavedContract(byte[] document) {
        this.document = document;
        this.saved = new Attributes(document);
        this.now = saved;
    }

    Attributes now() {
        return now;
    }

    void apply(List<Edit> edits) {
        if (!edits.isEmpty()) {
            ContractEditor editor = new ContractEditor(document);
            Edits.apply(edits, editor);
            document = editor.document();
            now = new Attributes(document);
        }
    }

    /** The argument {@code changes} that saves it. What was added and removed again is not in it. */
    String changes() {
        return Json.text(now.since(saved));
    }
}
