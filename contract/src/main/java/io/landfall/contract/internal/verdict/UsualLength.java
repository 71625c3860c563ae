package io.landfall.contract.internal.verdict;

import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import java.util.List;
import java.util.Optional;

/**
 * The median length of the runs of a dataset. It is counted in rows, which the history has of every run. It changes with later runs, so it
 * is no part of a verdict.
 */
public record UsualLength(long rows) {
    /** No run is short beside it. */
    public static final UsualLength UNKNOWN = new UsualLength(0);

    /** Of two runs, either may be the unusual one. */
    private static final int MIN_RUNS = 3;

    /** Of the runs that count. */
    public static UsualLength of(List<Version> runs) {
        long[] rows =
                runs.stream().mapToLong(run -> run.stored().rows()).sorted().toArray();
        return rows.length < MIN_RUNS ? UNKNOWN : new UsualLength(rows[rows.length / 2]);
    }

    /** What is said of a run that is less than half as long. */
    public Optional<Message> remarkOn(Version run) {
        return 2 * run.stored().rows() < rows
                ? Optional.of(Message.of("verdict.short")
                        .with("rows", run.stored().rows())
                        .with("usual", rows))
                : Optional.empty();
    }
}
