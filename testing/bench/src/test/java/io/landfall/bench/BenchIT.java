package io.landfall.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.data.BenchCase;
import io.landfall.bench.result.RunResult;
import io.landfall.deployer.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("heavy")
class BenchIT {
    private static final Path HOME = Path.of("../..");

    @TempDir
    private Path folder;

    @Test
    void plainJavaAndDuckDbStoreTheSameRowsInEveryCase() throws Exception {
        List<BenchCase> cases = Stream.of(BenchCase.values())
                .filter(ContestantKind.PLAIN::reads)
                .toList();
        BenchOptions order = new BenchOptions(
                cases,
                List.of(ContestantKind.PLAIN, ContestantKind.DUCKDB),
                1,
                0.001,
                20260301,
                Optional.empty(),
                false,
                false,
                Optional.empty(),
                false,
                true);
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        List<RunResult> results;
        try (Bench bench = new Bench(order, HOME, folder, new Terminal(out, out, false, false))) {
            results = bench.run();
        }

        assertThat(results).hasSize(cases.size() * 4);
        assertThat(results).allSatisfy(run -> assertThat(run.good()).isPositive());
        for (BenchCase benchCase : cases) {
            assertThat(results)
                    .filteredOn(run -> run.caseName().equals(benchCase.word()))
                    .extracting(RunResult::digest)
                    .containsOnly(results.stream()
                            .filter(run -> run.caseName().equals(benchCase.word()))
                            .findFirst()
                            .orElseThrow()
                            .digest());
        }
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("DuckDB, 2 threads", "plain Java, the limit");
    }
}
