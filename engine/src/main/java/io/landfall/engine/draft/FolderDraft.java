package io.landfall.engine.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.message.Message;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import io.landfall.format.source.UnreadableFileException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The contracts that are proposed for the files of a folder.
 *
 * @param proposals the one with the most files first
 * @param unfit the files that fit none
 */
public record FolderDraft(List<Proposal> proposals, List<Unfit> unfit) {
    /** A contract and the files that it is for. */
    public record Proposal(ContractDraft draft, List<SourceFile> files) {}

    /** A file that fits no proposal, by its path below the folder. */
    public record Unfit(String name, Message reason) {}

    /**
     * Drafts from files whose names are their paths below the folder. A file that can't be read stops nothing.
     *
     * @throws IOException if the file system fails
     */
    public static FolderDraft of(String folderName, List<SourceFile> files, Questions questions) throws IOException {
        String dataset = CleanNames.dataset(folderName);
        List<SourceFile> tables = new ArrayList<>();
        List<Unfit> unfit = new ArrayList<>();
        for (SourceFile file : files) {
            try {
                ContractDraft.of(
                        List.of(file), dataset, CsvDialect.FIND_CHARSET, new ChosenAnswers(List.of(), Map.of()));
                tables.add(file);
            } catch (UnreadableFileException e) {
                unfit.add(new Unfit(file.name(), e.coded()));
            }
        }
        return new FolderDraft(
                tables.isEmpty()
                        ? List.of()
                        : List.of(new Proposal(
                                ContractDraft.of(tables, dataset, CsvDialect.FIND_CHARSET, questions), tables)),
                unfit);
    }
}
