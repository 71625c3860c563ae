package io.landfall.job.contracts;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.edit.ContractEditor;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.store.ProposedContract;
import io.landfall.engine.draft.ChosenAnswers;
import io.landfall.engine.draft.ContractDraft;
import io.landfall.engine.draft.Questions;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.engine.trial.LocalFile;
import io.landfall.job.arrival.FileNameCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Drafts contracts from files in the inbox. */
public final class DraftFromInbox {
    private final Path inbox;

    /** Reads files in this inbox. */
    public DraftFromInbox(Path inbox) {
        this.inbox = inbox;
    }

    /**
     * Drafts a contract for the files of a new dataset.
     *
     * @param path of one of them below the inbox
     * @param arrivedAt decides the century of two-digit years
     * @throws IOException if it can't be read, or not as any supported format
     */
    ContractDraft draft(String dataset, String path, Instant arrivedAt, Questions questions) throws IOException {
        return ContractDraft.of(source(path, arrivedAt), dataset, CsvDialect.FIND_CHARSET, questions);
    }

    private List<SourceFile> source(String path, Instant arrivedAt) {
        return List.of(new SourceFile(
                path.substring(path.indexOf('/') + 1),
                new LocalFile(FileNameCodec.path(inbox, path)),
                arrivedAt,
                Map.of(),
                ""));
    }

    /**
     * Drafts a proposed contract once more.
     *
     * @param answers places of the answers to its questions
     * @param names what columns are called instead of what their headers give
     */
    public ProposedContract again(
            ProposedContract before, List<Integer> answers, Map<String, String> names, Instant now) throws IOException {
        ChosenAnswers questions = new ChosenAnswers(answers, names);
        ContractDraft draft = draft(before.dataset(), before.source(), now, questions);
        if (!before.edits().isEmpty()) {
            ContractEditor editor = new ContractEditor(draft.yaml().getBytes(StandardCharsets.UTF_8));
            before.edits().forEach(edits -> Edits.apply(edits, editor));
            draft = ContractDraft.tried(
                    new String(editor.document(), StandardCharsets.UTF_8), source(before.source(), now));
        }
        return draft.proposed(before.source(), questions.asked(), names, before.files())
                .withEdits(before.edits());
    }
}
