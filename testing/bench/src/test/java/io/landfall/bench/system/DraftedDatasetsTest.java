package io.landfall.bench.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bench.data.BenchCase;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DraftedDatasetsTest {
    @Test
    void everyCaseKeepsItsColumnsAndIsReadAndComparedAsUnderADraft() {
        for (BenchCase benchCase : BenchCase.values()) {
            DatasetContract copy = read(DraftedDatasets.drafted(benchCase.contract(), "copy-1"));

            assertThat(copy.dataset()).isEqualTo("copy-1");
            assertThat(copy.reading().mode()).isEqualTo(ReadingRules.Mode.ASK);
            assertThat(copy.series()).isPresent();
            assertThat(copy.columns()).hasSameSizeAs(read(benchCase.contract()).columns());
        }
    }

    private static DatasetContract read(String text) {
        return ContractReader.read("test", text.getBytes(StandardCharsets.UTF_8));
    }
}
