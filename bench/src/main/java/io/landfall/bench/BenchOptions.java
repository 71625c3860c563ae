package io.landfall.bench;

import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.data.BenchCase;
import io.landfall.deployer.terminal.Refusal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The options of a benchmark.
 *
 * @param cases what is measured
 * @param contestants programs to compare
 * @param runs number of runs after the warm-up run
 * @param scale size of the data; 1 is what the cases are named after
 * @param seed of the data
 * @param json where every run is written
 * @param write whether the page in docs is written
 * @param flame whether a further run of each is profiled
 * @param sql what goes over the rows beside the contract
 */
public record BenchOptions(
        List<BenchCase> cases,
        List<ContestantKind> contestants,
        int runs,
        double scale,
        long seed,
        Optional<Path> json,
        boolean write,
        boolean flame,
        Optional<Path> sql) {

    private static final Set<ContestantKind> SQL = Set.of(ContestantKind.DUCKDB, ContestantKind.LANDFALL);

    /** Validates the options. */
    public BenchOptions {
        cases = List.copyOf(cases);
        contestants = List.copyOf(contestants);
        if (runs < 1 || runs > 100) {
            throw Refusal.wrongInput("--runs " + runs + ": must be 1 to 100");
        }
        if (sql.isPresent() && !SQL.containsAll(contestants)) {
            throw Refusal.wrongInput(
                    "--sql: only duckdb and landfall carry out SQL; add --contestants duckdb,landfall");
        }
        if (cases.contains(BenchCase.MESSY) && !contestants.contains(ContestantKind.LANDFALL)) {
            throw Refusal.wrongInput("--case messy: only landfall reads it; add it to --contestants");
        }
        if (!(scale >= 0.0001 && scale <= 100)) {
            throw Refusal.wrongInput("--scale " + scale + ": must be 0.0001 to 100");
        }
    }
}
