package io.landfall.bench.calamine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.contestant.Outcome;
import io.landfall.bench.data.BenchCase;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.Generator;
import io.landfall.bench.result.ParquetDigest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CalamineTest {
    @TempDir
    private Path folder;

    @Test
    void isNotInstalledIfPythonIsMissingOrFails() throws Exception {
        assertThat(Calamine.isInstalled(folder.resolve("python3").toString())).isFalse();
        assertThat(Calamine.isInstalled("false")).isFalse();
        assertThat(Calamine.isInstalled("true")).isTrue();
    }

    @Test
    void rejectsTheRowsThatTheGeneratorMadeBad() throws Exception {
        if (!Calamine.isInstalled()) {
            String reason = "the contestant calamine needs python3 with fastexcel, polars and pyarrow (conda-forge)";
            System.err.println("SKIPPED: " + reason);
            abort(reason);
        }
        CaseData data = new Generator(folder).data(BenchCase.WORKBOOK, 0.01, 1);

        try (Calamine calamine = new Calamine(new ContestantOptions(folder, folder, folder, 2))) {
            Outcome outcome = calamine.run(data, folder);

            assertThat(ParquetDigest.ofRejects(outcome.bad()))
                    .hasSize(8)
                    .isEqualTo(data.contents().rejects());
            assertThat(ParquetDigest.ofRows(outcome.good(), data.contract()).rows())
                    .isEqualTo(data.contents().good());
        }
    }
}
