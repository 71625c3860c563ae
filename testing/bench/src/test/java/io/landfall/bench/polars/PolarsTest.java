package io.landfall.bench.polars;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.contestant.ContestantOptions;
import io.landfall.bench.contestant.Outcome;
import io.landfall.bench.data.BenchCase;
import io.landfall.bench.data.CaseData;
import io.landfall.bench.data.Generator;
import io.landfall.bench.result.Agreement;
import io.landfall.bench.result.ParquetDigest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PolarsTest {
    @TempDir
    private Path folder;

    @Test
    void isNotInstalledIfPythonIsMissingOrFails() throws Exception {
        assertThat(Polars.isInstalled(folder.resolve("python3").toString(), List.of("polars")))
                .isFalse();
        assertThat(Polars.isInstalled("false", List.of("polars"))).isFalse();
        assertThat(Polars.isInstalled("true", List.of("polars"))).isTrue();
    }

    @Tag("long")
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"MESSY", "MERGE"})
    void storesTheRowsThatTheGeneratorMadeGood(BenchCase benchCase) throws Exception {
        if (Polars.missing(ContestantKind.CALAMINE).isPresent()) {
            String reason =
                    "the contestants polars and calamine need python3 with fastexcel, polars and pyarrow (conda-forge)";
            System.err.println("SKIPPED: " + reason);
            abort(reason);
        }
        CaseData data = new Generator(folder).data(benchCase, 0.01, 1);

        try (Polars polars = new Polars(new ContestantOptions(folder, folder, folder, 2))) {
            Outcome outcome = polars.run(data, folder);

            if (!benchCase.isDrafted()) {
                assertThat(ParquetDigest.ofRejects(outcome.bad()))
                        .hasSizeGreaterThanOrEqualTo(benchCase == BenchCase.WORKBOOK ? 8 : 1)
                        .isEqualTo(data.contents().rejects());
            }
            Agreement.checkSums("polars", data, outcome.good());
            assertThat(ParquetDigest.ofRows(outcome.good(), data).rows()).isEqualTo(data.countingRows());
        }
    }
}
