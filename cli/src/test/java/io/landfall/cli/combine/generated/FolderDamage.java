package io.landfall.cli.combine.generated;

import io.landfall.audit.folder.FolderFinding;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The ways in which a test spoils what counts in a folder, and the finding that must name each. */
enum FolderDamage {
    END_A_ROW(FolderFinding.Kind.LOST),
    LOSE_A_FILE(FolderFinding.Kind.LOST),
    COUNT_A_FILE_TWICE(FolderFinding.Kind.TWICE),
    /** Rows that a later export repeats count again. */
    REVIVE_ROWS(FolderFinding.Kind.TWICE);

    final FolderFinding.Kind finding;

    FolderDamage(FolderFinding.Kind finding) {
        this.finding = finding;
    }

    /** Equal readings of two runs, and revised rows, are no finding. */
    boolean fits(FolderPlan plan) {
        return switch (this) {
            case END_A_ROW, LOSE_A_FILE -> true;
            case COUNT_A_FILE_TWICE -> plan.story != Story.RIGS;
            case REVIVE_ROWS -> plan.story.repeatsRows() && !plan.has(FolderHabit.STRONG_REVISIONS);
        };
    }

    /** A damaged copy of a state; empty if no version can have this damage. */
    Optional<DatasetState> of(DatasetState right, Random random) {
        List<Version> possible = right.versions().stream()
                .filter(version ->
                        this == REVIVE_ROWS ? !right.ended(version.id()).isEmpty() : right.counts(version))
                .sorted((one, other) -> one.name().compareTo(other.name()))
                .toList();
        if (possible.isEmpty()) {
            return Optional.empty();
        }
        Version version = possible.get(random.nextInt(possible.size()));
        DatasetState state = new DatasetState();
        apply(
                state,
                List.copyOf(right.versions()),
                right.versions().stream()
                        .filter(each -> this != REVIVE_ROWS || !each.equals(version))
                        .map(each -> ending(each, right.ended(each.id()))));
        switch (this) {
            case END_A_ROW -> {
                long[] counting = LongStream.rangeClosed(1, version.stored().rows())
                        .filter(row -> !right.ended(version.id()).contains(row))
                        .toArray();
                apply(
                        state,
                        List.of(),
                        Stream.of(ending(version, RowSet.of(counting[random.nextInt(counting.length)]))));
            }
            case LOSE_A_FILE ->
                apply(
                        state,
                        List.of(version.with(version.decision().to(Decision.Status.REPLACED, ""))),
                        Stream.empty());
            case COUNT_A_FILE_TWICE -> apply(state, List.of(twin(version)), Stream.empty());
            default -> {}
        }
        return Optional.of(state);
    }

    private static Version twin(Version version) {
        return new Version(
                "twin",
                "twin",
                "twin",
                version.modified(),
                version.stored(),
                version.facts(),
                Decision.first("twin").to(Decision.Status.ACCEPTED, ""));
    }

    private static Change.Rows ending(Version version, RowSet rows) {
        return new Change.Rows(version.id(), rows, RowSet.NONE, RowSet.NONE);
    }

    private static void apply(DatasetState state, List<Version> versions, Stream<Change.Rows> rows) {
        Change.Cause cause = new Change.Cause(Change.Kind.ARRIVAL, "", Instant.EPOCH, "", Message.NONE, 0);
        state.apply(new Change(
                state.number() + 1, cause, "", List.of(), versions, List.of(), rows.toList(), List.of(), Effect.NONE));
    }
}
