package io.landfall.bench;

import io.landfall.bench.contestant.ContestantKind;
import io.landfall.bench.data.BenchCase;
import io.landfall.bench.result.RatioLimit;
import io.landfall.deployer.terminal.Refusal;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of a benchmark.
 *
 * @param cases what is measured
 * @param contestants programs to compare
 * @param runs number of runs after the warm-up run; with 0, the data are only generated
 * @param scale size of the data; 1 is what the cases are named after
 * @param seed of the data
 * @param json where every run is written
 * @param write whether the page in docs is written
 * @param flame whether a further run of each is profiled
 * @param sql what goes over the rows beside the contract
 * @param judged whether a case has only the contestants of its limits
 * @param withSettling whether Landfall first gets other files that settle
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
        Optional<Path> sql,
        boolean judged,
        boolean withSettling) {

    private static final Set<ContestantKind> SQL = Set.of(ContestantKind.DUCKDB, ContestantKind.LANDFALL);

    public BenchOptions {
        cases = List.copyOf(cases);
        contestants = List.copyOf(contestants);
        if (runs < 0 || runs > 100) {
            throw Refusal.wrongInput("--runs " + runs + ": must be 0 to 100");
        }
        if (sql.isPresent() && !SQL.containsAll(contestants)) {
            throw Refusal.wrongInput(
                    "--sql: only duckdb and landfall carry out SQL; add --contestants duckdb,landfall");
        }
        for (BenchCase benchCase : cases) {
            requireReader(benchCase, contestants);
        }
        if (cases.contains(BenchCase.WORKBOOK) && scale > 2) {
            throw Refusal.wrongInput(
                    "--scale " + scale + ": must be at most 2 for workbook; a sheet holds about a million rows");
        }
        if (!(scale >= 0.0001 && scale <= 100)) {
            throw Refusal.wrongInput("--scale " + scale + ": must be 0.0001 to 100");
        }
    }

    /** The chosen contestants that can read a case. */
    List<ContestantKind> contestantsOf(BenchCase benchCase) {
        return contestants.stream()
                .filter(kind -> kind.reads(benchCase) && (!judged || RatioLimit.needs(benchCase.word(), kind.word())))
                .toList();
    }

    private static void requireReader(BenchCase benchCase, List<ContestantKind> chosen) {
        if (chosen.stream().anyMatch(kind -> kind.reads(benchCase))) {
            return;
        }
        String readers = Stream.of(ContestantKind.values())
                .filter(kind -> kind.reads(benchCase))
                .map(ContestantKind::word)
                .collect(Collectors.joining(" or "));
        throw Refusal.wrongInput("--case %s: no chosen contestant reads it; add %s to --contestants"
                .formatted(benchCase.word(), readers));
    }
}
