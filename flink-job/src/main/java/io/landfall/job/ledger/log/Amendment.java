package io.landfall.job.ledger.log;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.decision.Step;
import java.io.IOException;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A change for what has happened outside of the history. The facts go into the state first, since no step can make them, and are compared
 * there. The state must be read anew if the change is not committed.
 */
public final class Amendment {
    private final DatasetState state;
    private final Map<String, Version> before = new LinkedHashMap<>();
    private final Map<String, Version> versions = new LinkedHashMap<>();
    private final Map<String, Place> places = new LinkedHashMap<>();

    public Amendment(DatasetState state) {
        this.state = state;
    }

    /** Notes a version as it is before the state changes. */
    void was(Version version) {
        if (!versions.containsKey(version.id())) {
            before.put(version.id(), version);
        }
    }

    /** Takes a step that is in the state already. */
    void took(Change step) {
        step.versions().forEach(version -> versions.put(version.id(), version));
        step.places().forEach(place -> places.put(place.file().fileId(), place));
    }

    /** Puts versions and places into the state. */
    public void put(Collection<Version> changed, Collection<Place> moved) {
        changed.forEach(version -> state.version(version.id()).ifPresent(this::was));
        Change step = new Change(
                state.number(),
                Committed.cause(Change.Kind.ADOPTION, Instant.EPOCH),
                state.contract(),
                List.of(),
                List.copyOf(changed),
                List.of(),
                List.of(),
                List.copyOf(moved),
                Effect.NONE);
        state.apply(step);
        took(step);
    }

    List<Version> accepted() {
        return versions.values().stream()
                .filter(version -> version.status() == Decision.Status.ACCEPTED)
                .toList();
    }

    /**
     * The change that has all this, and what some steps make of it.
     *
     * @param slices the effect of the facts themselves
     */
    public Change change(Comparing under, Change.Cause cause, List<? extends Step> steps, List<Effect.Slice> slices)
            throws IOException {
        under.rows().know(versions.values());
        Change compared = under.change(state, cause, steps);
        compared.before().forEach(this::was);
        took(compared);
        before.keySet().retainAll(versions.keySet());
        return new Change(
                compared.number(),
                cause,
                // The earlier versions still have the facts of the state's contract.
                state.contract().isEmpty() ? compared.contract() : state.contract(),
                List.of(),
                List.copyOf(versions.values()),
                List.copyOf(before.values()),
                compared.rows(),
                List.copyOf(places.values()),
                new Effect(Stream.concat(slices.stream(), compared.effect().slices().stream())
                        .toList()),
                compared.closing());
    }
}
