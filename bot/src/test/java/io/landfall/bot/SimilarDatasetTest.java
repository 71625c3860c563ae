package io.landfall.bot;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.contract.layout.Layout;
import io.landfall.contract.store.ProposedContract;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SimilarDatasetTest {
    @Test
    void aProposalOffersADatasetOnlyIfMostColumnsAreAlike(@TempDir Path folder) throws Exception {
        try (Offices offices = new Offices(folder, Offices.CONTRACT)) {
            offices.store("north.csv", "North", "2026-01-10", 3, 40);
            offices.look();
            assertThat(proposal(offices, "west", "Sold Amount"))
                    .contains("/datasets/west/match?into=" + Offices.DATASET);
            assertThat(proposal(offices, "lakes", "Depth")).contains("Depth").doesNotContain("match?into=");
        }
    }

    /** The page of a proposal that has another header for the dataset's second column. */
    private static String proposal(Offices offices, String name, String header) throws Exception {
        String yaml = Offices.CONTRACT.replace(Offices.DATASET, name).replace("Amount", header);
        offices.hdfs.write(
                Layout.draft(name),
                new ProposedContract(
                        name,
                        yaml,
                        name + ".csv",
                        1,
                        1,
                        EditorInTheBrowserTest.sample(yaml, "2026-01-10", "4"),
                        List.of(),
                        List.of(),
                        Map.of(),
                        List.of()));
        return offices.ask("GET", "/datasets/" + name, "").body();
    }
}
