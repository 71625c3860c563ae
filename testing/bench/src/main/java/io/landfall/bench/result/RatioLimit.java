package io.landfall.bench.result;

import java.util.List;
import java.util.Optional;

/**
 * The time that Landfall may take compared with another contestant, at full scale.
 *
 * @param caseName the case
 * @param contestant compared with which
 * @param wall largest ratio of Landfall's wall time to the contestant's
 * @param cpu largest ratio of the CPU times, if there is such a limit
 */
public record RatioLimit(String caseName, String contestant, double wall, Optional<Double> cpu) {
    /** The limits from the drop to the seal, without the settle time. */
    static final List<RatioLimit> FROM_DROP = List.of(
            new RatioLimit("big", "polars", 1, Optional.empty()),
            new RatioLimit("big", "duckdb", 0.5, Optional.empty()),
            new RatioLimit("wide", "polars", 1, Optional.empty()),
            new RatioLimit("wide", "duckdb", 0.5, Optional.empty()),
            new RatioLimit("small", "polars", 0.5, Optional.empty()),
            new RatioLimit("workbook", "calamine", 1, Optional.empty()));

    /** The limits of {@code ./landfall draft}. */
    static final List<RatioLimit> DRAFT = List.of(new RatioLimit("workbook", "calamine", 2, Optional.empty()));

    /** The limits from the landing to the seal. */
    static final List<RatioLimit> FROM_LANDING = List.of(
            new RatioLimit("big", "duckdb", 0.8, Optional.of(0.9)),
            new RatioLimit("big", "plain", 1.8, Optional.empty()),
            new RatioLimit("big", "spark-stages", 1 / 8.0, Optional.empty()),
            new RatioLimit("mid", "duckdb", 0.8, Optional.empty()),
            new RatioLimit("mid", "plain", 1.8, Optional.empty()),
            new RatioLimit("mid", "spark-stages", 1 / 8.0, Optional.empty()),
            new RatioLimit("small", "duckdb", 0.4, Optional.empty()),
            new RatioLimit("small", "plain", 3, Optional.empty()),
            new RatioLimit("small", "spark-stages", 1 / 10.0, Optional.empty()),
            new RatioLimit("wide", "duckdb", 0.8, Optional.empty()),
            new RatioLimit("wide", "plain", 1.8, Optional.empty()),
            new RatioLimit("wide", "spark-stages", 1 / 8.0, Optional.empty()));

    static Optional<RatioLimit> find(List<RatioLimit> limits, String caseName, String contestant) {
        return limits.stream()
                .filter(limit ->
                        limit.caseName().equals(caseName) && limit.contestant().equals(contestant))
                .findFirst();
    }

    /** Whether these ratios meet it. */
    public boolean isMet(double wallRatio, double cpuRatio) {
        return wallRatio <= wall && cpuRatio <= cpu.orElse(Double.POSITIVE_INFINITY);
    }
}
