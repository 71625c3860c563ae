package io.landfall.history.check;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Decide;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.history.decision.VersionRows;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What would count if some versions arrived in an empty dataset, and each doubt got its likeliest answer. Nothing is committed.
 *
 * @param doubts those that were answered, at most one for each version
 */
public record SeriesTrial(DatasetState state, List<Doubt> doubts) {
    private static final Change.Cause CAUSE =
            new Change.Cause(Change.Kind.ARRIVAL, "", Instant.EPOCH, "", Message.NONE, 0);

    /** Tries versions whose facts are those under the rules. What was decided about them before is ignored. */
    public static SeriesTrial of(RelationRules rules, VersionRows rows, List<Version> versions) throws IOException {
        Decide decide = new Decide(rules, rows);
        DatasetState state = new DatasetState();
        List<Doubt> doubts = new ArrayList<>();
        for (Version version : versions.stream().sorted(rules.order()).toList()) {
            take(decide, state, new Step.Arrive(version.with(Decision.first(version.id())), Map.of()));
            Optional<Doubt> doubt = state.version(version.id())
                    .flatMap(arrived -> arrived.decision().doubt());
            if (doubt.isPresent()) {
                doubts.add(doubt.get());
                take(decide, state, new Step.Reply(version.id(), "", doubt.get().recommended()));
            }
        }
        return new SeriesTrial(state, List.copyOf(doubts));
    }

    private static void take(Decide decide, DatasetState state, Step step) throws IOException {
        try {
            state.apply(decide.change(state, CAUSE, List.of(step)));
        } catch (ImpossibleStepException e) {
            throw new IllegalStateException("a trial takes only arrivals and offered answers", e);
        }
    }
}
