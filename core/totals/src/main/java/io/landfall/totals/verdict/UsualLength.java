package io.landfall.totals.verdict;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** The median duration of the runs of a dataset. It changes with later runs, so it is no part of a verdict. */
public record UsualLength(double seconds) {
    /** No run is short beside it. */
    public static final UsualLength UNKNOWN = new UsualLength(0);

    /** Of two runs, either may be the unusual one. */
    public static final int MIN_RUNS = 3;

    /** Of the runs that count. */
    public static UsualLength of(List<Version> runs) {
        List<Double> known = runs.stream()
                .flatMap(run -> run.facts().seconds().stream())
                .sorted()
                .toList();
        return known.size() < MIN_RUNS ? UNKNOWN : new UsualLength(known.get(known.size() / 2));
    }

    /** What is said of a run that is less than half as long. */
    public Optional<Message> remarkOn(Version run) {
        return run.facts()
                .seconds()
                .filter(own -> 2 * own < seconds)
                .map(own -> Message.of("verdict.short")
                        .with("seconds", BigDecimal.valueOf(own).stripTrailingZeros())
                        .with("usual", BigDecimal.valueOf(seconds).stripTrailingZeros()));
    }
}
