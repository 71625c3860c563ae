package io.landfall.drafting.draft;

import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.edit.Edits;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.message.Message;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import io.landfall.drafting.value.CleanNames;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The contracts that are proposed for the files of a folder, one for each kind of table. {@link FolderTables} says how much is read.
 *
 * @param proposals the one with the most files first
 * @param unfit the files that fit none; descriptions, companions and hidden files are not among them
 */
public record FolderDraft(List<Proposal> proposals, List<Unfit> unfit) {
    /**
     * A contract and the files that it is for, the oldest first.
     *
     * @param lookalike if these have no header, a file of another proposal whose table they may continue
     */
    public record Proposal(ContractDraft draft, List<SourceFile> files, Optional<String> lookalike) {}

    /** A file that fits no proposal, by its path below the folder. */
    public record Unfit(String name, Message reason) {}

    /** Drafts from files whose names are their paths below the folder. A file that can't be read stops nothing. */
    public static FolderDraft of(String folderName, List<SourceFile> files, Questions questions) throws IOException {
        FolderTables tables = FolderTables.read(files, questions.marks());
        List<Proposal> proposals = new ArrayList<>();
        List<Unfit> unfit = new ArrayList<>(tables.unfit());
        Set<String> taken = new HashSet<>();
        for (FolderTables.Kind kind : tables.kinds()) {
            String title = tables.title(folderName, kind);
            String dataset = CleanNames.freeDataset(title, taken::contains);
            taken.add(dataset);
            try {
                proposals.add(new Proposal(
                        marked(kind.draft(dataset, title, questions), questions.marks()),
                        kind.files(),
                        tables.lookalike(kind)));
            } catch (UnreadableFileException e) {
                kind.files().forEach(file -> unfit.add(new Unfit(file.name(), e.coded())));
            }
        }
        return new FolderDraft(proposals, unfit);
    }

    private static ContractDraft marked(ContractDraft draft, List<Mark> marks) {
        return marks.isEmpty()
                ? draft
                : draft.edited(editor -> Edits.apply(List.of(Edit.of("", Attribute.MARKS, marks)), editor));
    }
}
