package io.landfall.bench.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bench.data.BenchCase;
import io.landfall.contract.dataset.ContractReader;
import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReadingRules;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DraftedDatasetsTest {
    private static final String DRAFT = """
            apiVersion: v3.1.0
            kind: DataContract
            id: sample
            version: 1.0.0
            status: active
            schema:
              - name: rows
                properties:
                  - {name: id, logicalType: string}
                  - {name: taken_at, logicalType: timestamp}
                  - {name: sensor, logicalType: string}
                  - {name: site, logicalType: string, required: true}
                  - {name: warmth, physicalName: temperature, logicalType: number}
                  - {name: humidity, logicalType: number}
                  - {name: status, logicalType: string}
                  - {name: calibrated, logicalType: string}
            customProperties:
              - {property: landfall.reading, value: ask}
              - {property: landfall.series, value: additions}
              - {property: landfall.overview, value: {sums: [warmth]}}
            """;

    @Test
    void takesTheColumnsFromTheCaseAndAllElseFromTheDraft() {
        String checks = BenchCase.BIG.contract();
        DatasetContract merged = ContractReader.read("merged", DraftedDatasets.withChecks(DRAFT, checks, "copy-1"));

        assertThat(merged.dataset()).isEqualTo("copy-1");
        assertThat(merged.columns())
                .isEqualTo(ContractReader.read("case", checks.getBytes(StandardCharsets.UTF_8))
                        .columns());
        assertThat(merged.reading().nullWordsOf(merged.columns().get(4))).containsExactly("n/a");
        assertThat(merged.reading().mode()).isEqualTo(ReadingRules.Mode.ASK);
        assertThat(merged.series()).isPresent();
        assertThat(merged.overview().sums()).containsExactly("temperature");
    }
}
