package io.landfall.drafting.trial;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.columns.CodeQuestion;
import io.landfall.contract.internal.columns.Growth;
import io.landfall.contract.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Widens the types of a contract in memory, so that a trial rejects no row that the job would store. */
public final class WiderContract {
    private WiderContract() {}

    /** The changes that make text of the columns which the answers allow to have words. */
    public static List<Growth> asText(DatasetContract contract, Map<String, String> answers) {
        List<Growth> needs = new ArrayList<>();
        for (Column column : contract.columns()) {
            String question = CodeQuestion.aboutWord(column, "").id();
            if (CodeQuestion.TEXT.equals(answers.get(question))) {
                Message note = Message.of("try.as-text").with("column", column.title());
                needs.add(new Growth(Growth.Kind.TYPE, column.name(), "string", note));
            }
        }
        return needs;
    }

    /** The contract of a document with the types that a file needs; empty if it needs none. */
    public static Optional<DatasetContract> of(byte[] document, List<Growth> needs) {
        if (needs.stream().noneMatch(need -> need.kind() == Growth.Kind.TYPE)) {
            return Optional.empty();
        }
        ContractEditor editor = new ContractEditor(document);
        try {
            Edits.apply(
                    needs.stream()
                            .filter(need -> need.kind() == Growth.Kind.TYPE || need.kind() == Growth.Kind.FORMAT)
                            .map(need -> Edit.of(
                                    need.subject(),
                                    need.kind() == Growth.Kind.TYPE ? Attribute.TYPE : Attribute.FORMAT,
                                    need.value()))
                            .toList(),
                    editor);
            return Optional.of(editor.contract());
        } catch (InvalidEditException | InvalidContractException e) {
            return Optional.empty(); // the job keeps such a contract too, and the rejected rows say what it lacks
        }
    }
}
