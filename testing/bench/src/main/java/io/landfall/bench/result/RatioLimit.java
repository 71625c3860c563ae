package io.landfall.bench.result;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time that Landfall may take compared with another contestant, at full scale.
 *
 * @param contestant compared with which
 * @param wall largest ratio of Landfall's wall time to the contestant's
 */
public record RatioLimit(String caseName, String contestant, double wall) {
    /** The limits from the rename of complete files into the inbox to their seal. */
    static final List<RatioLimit> FROM_DROP = List.of(
            new RatioLimit("plain", "polars", 2.2),
            new RatioLimit("people", "polars", 1.2),
            new RatioLimit("big", "polars", 0.8),
            new RatioLimit("wide", "polars", 0.8),
            new RatioLimit("mid", "polars", 0.8),
            new RatioLimit("mid", "spark-stages", 0.15),
            new RatioLimit("small", "polars", 0.8),
            new RatioLimit("keyed", "polars", 1),
            new RatioLimit("merge", "duckdb", 1),
            new RatioLimit("workbook", "calamine", 0.8));

    /** The limits beside Landfall's own time in the case {@code plain}. */
    static final List<RatioLimit> BESIDE_PLAIN = Stream.of("export", "shops", "overlap")
            .map(name -> new RatioLimit(name, ContestantSummary.OURS, 1.5))
            .toList();

    /** By case, the largest share of Landfall's CPU time that may be serial, in percent. */
    static final Map<String, Integer> SERIAL_PERCENT = Map.of("small", 25);

    /** The limits of {@code ./landfall draft}. */
    static final List<RatioLimit> DRAFT = List.of(new RatioLimit("workbook", "calamine", 2));

    public static List<String> cases() {
        return Stream.concat(FROM_DROP.stream(), BESIDE_PLAIN.stream())
                .map(RatioLimit::caseName)
                .distinct()
                .toList();
    }

    /** Whether a limit of a case needs the time of a contestant. */
    public static boolean needs(String caseName, String contestant) {
        return contestant.equals(ContestantSummary.OURS)
                || find(FROM_DROP, caseName, contestant).isPresent();
    }

    static Optional<RatioLimit> find(List<RatioLimit> limits, String caseName, String contestant) {
        return limits.stream()
                .filter(limit ->
                        limit.caseName().equals(caseName) && limit.contestant().equals(contestant))
                .findFirst();
    }

    public boolean isMet(double wallRatio) {
        return wallRatio <= wall;
    }
}
