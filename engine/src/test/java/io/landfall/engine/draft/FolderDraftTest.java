package io.landfall.engine.draft;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.dataset.Column;
import io.landfall.engine.layout.Reading;
import io.landfall.engine.trial.ContractTrial.SourceFile;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FolderDraftTest {
    private static SourceFile file(String name, String text) {
        return Reading.file(name, Reading.utf8(text));
    }

    private static FolderDraft draft(SourceFile... files) throws IOException {
        return FolderDraft.of("Продажи", List.of(files), new ChosenAnswers(List.of(), Map.of()));
    }

    @Test
    void hasTheColumnsOfAllFilesAndListsThoseThatAreNoTables() throws IOException {
        FolderDraft folder = draft(
                file("a.csv", "Day,Shop,Amount,Bags\n2025-07-14,Mill,5,1\n"),
                file("b.csv", ""),
                file("c.csv", "Day,Shop,Amount,Boxes\n2025-08-14,Mill,6,2\n"));

        assertThat(folder.proposals()).hasSize(1);
        assertThat(folder.proposals().get(0).draft().contract().columns())
                .extracting(Column::source)
                .containsExactly("Day", "Shop", "Amount", "Bags", "Boxes");
        assertThat(folder.unfit()).extracting(FolderDraft.Unfit::name).containsExactly("b.csv");
    }
}
