package io.landfall.drafting.draft;

import io.landfall.contract.dataset.CsvDialect;
import io.landfall.contract.edit.Attribute;
import io.landfall.contract.edit.Edit;
import io.landfall.contract.internal.mark.Mark;
import io.landfall.contract.store.ProposedContract;
import io.landfall.drafting.sample.ChosenAnswers;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.SampleSize;
import io.landfall.drafting.trial.ContractTrial.SourceFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Drafts a contract for the view of a sheet. */
public final class ViewedDraft {
    private ViewedDraft() {}

    /** The draft of one file with marks, without trials. It has the answers, names and edits of the file's proposal. */
    public static ContractDraft of(SourceFile file, List<Mark> marks, Optional<ProposedContract> proposal)
            throws IOException {
        List<List<Edit>> steps =
                new ArrayList<>(proposal.map(ProposedContract::edits).orElse(List.of()));
        steps.add(List.of(Edit.of("", Attribute.MARKS, marks)));
        ChosenAnswers answers = new ChosenAnswers(
                List.of(),
                proposal.map(ProposedContract::names).orElse(Map.of()),
                Map.of(),
                proposal.map(given -> given.questions().subList(0, given.answered()))
                        .orElse(List.of()));
        return TableDraft.of(
                        List.of(FileSample.read(file, CsvDialect.FIND_CHARSET, SampleSize.ALL, marks)),
                        "draft",
                        "",
                        answers)
                .edited(editor -> MarkedDraft.apply(steps, editor));
    }
}
