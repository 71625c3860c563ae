package io.landfall.job.ledger;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.engine.date.FileDates;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.history.Decide;
import io.landfall.engine.history.ImpossibleStepException;
import io.landfall.engine.history.Rules;
import io.landfall.engine.history.Step;
import io.landfall.engine.history.rows.StoredVersionRows;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What decides about a dataset under one contract. */
record Comparing(Rules rules, StoredVersionRows rows, Decide decide, CheckedForms forms) {
    static Comparing under(DatasetContract contract, Hdfs hdfs, DatasetState state) {
        Rules rules = new Rules(contract);
        StoredVersionRows rows = new StoredVersionRows(hdfs, rules);
        rows.know(state.versions());
        return new Comparing(rules, rows, new Decide(rules, rows), new CheckedForms(hdfs, contract, rows));
    }

    DatasetContract contract() {
        return rules.contract();
    }

    /** For steps that were made from this very state, and are therefore possible. */
    Change change(DatasetState state, Change.Cause cause, List<? extends Step> steps) throws IOException {
        try {
            return decide.change(state, cause, steps);
        } catch (ImpossibleStepException e) {
            throw new IllegalStateException(
                    "a step does not fit the state of " + contract().dataset(), e);
        }
    }

    /** A change that only gives doubts to accepted versions that have none. Of two that conflict, the later one gets it. */
    Change newDoubts(DatasetState state) throws IOException {
        Map<String, Version> calm = new LinkedHashMap<>();
        state.counting().stream()
                .filter(version -> version.decision().doubt().isEmpty())
                .sorted(rules.order().reversed())
                .forEach(version -> calm.put(version.id(), version));
        Change.Cause cause = Committed.cause(Change.Kind.REVIEW, Instant.now());
        Change found = change(
                state,
                cause,
                calm.keySet().stream().map(id -> new Step.Review(id, Map.of())).toList());
        List<Version> doubted = found.versions().stream()
                .filter(version -> calm.containsKey(version.id())
                        && version.decision().doubt().isPresent())
                .toList();
        List<Version> before = doubted.stream()
                .flatMap(version -> state.version(version.id()).stream())
                .toList();
        return new Change(
                found.number(), cause, found.contract(), List.of(), doubted, before, List.of(), List.of(), Effect.NONE);
    }

    Version.Facts facts(LedgerEntry entry) throws IOException {
        Version.Stored stored = Version.Stored.of(entry);
        Optional<Span> span = rows.span(stored);
        return new Version.Facts(
                sender(entry),
                span,
                FileDates.of(contract(), entry, span),
                rows.delivery(stored),
                rows.recorded(stored),
                rows.seconds(stored));
    }

    String sender(LedgerEntry entry) {
        return entry.sender().map(contract().senders()::idOf).orElse("");
    }

    /** Whether versions relate to each other under another contract as they do under this one. */
    boolean isAlike(DatasetContract other) {
        return relevant(contract()).equals(relevant(other));
    }

    private static List<Object> relevant(DatasetContract contract) {
        return List.of(
                contract.columns().stream()
                        .map(column -> List.of(column.name(), column.type(), column.fromName()))
                        .toList(),
                contract.series(),
                new Rules(contract).key(),
                new Rules(contract).is(SeriesRules.Kind.CUMULATIVE),
                contract.arrival().publish().sameKey(),
                contract.arrival().duplicates(),
                contract.fileRules().delivery(),
                DoubtPolicy.of(contract).ofConflict(),
                DoubtPolicy.of(contract).ofResemblance(),
                Recording.since1970(contract),
                TotalRules.of(contract).time(),
                TotalRules.of(contract).zone());
    }

    /** The step that brings a state under this contract. A version whose entry or rows can't be read keeps its facts. */
    Step recompare(Hdfs hdfs, DatasetState state) throws IOException {
        Map<String, Map<String, Version>> byUnit = state.versions().stream()
                .filter(version -> version.status() != Decision.Status.ERASED)
                .collect(Collectors.groupingBy(
                        version -> version.stored().unit(),
                        Collectors.toMap(version -> version.stored().file().key(), Function.identity())));
        Map<String, Version.Facts> changed = new HashMap<>();
        for (Map.Entry<String, Map<String, Version>> unit : byUnit.entrySet()) {
            for (LedgerEntry entry :
                    Entries.unlessDamaged(hdfs, new UnitRef(contract().dataset(), unit.getKey()))) {
                Version version = unit.getValue().get(entry.file().key());
                if (version != null) {
                    Version.Facts facts = factsUnlessLost(entry, version);
                    if (!facts.equals(version.facts())) {
                        changed.put(version.id(), facts);
                    }
                }
            }
        }
        return new Step.Recompare(changed);
    }

    /** A new contract comes before every other change, so it must not wait for the block of a file that is to be withdrawn. */
    private Version.Facts factsUnlessLost(LedgerEntry entry, Version version) throws IOException {
        rows.takeAsLost(version.stored()::equals);
        try {
            Version.Facts facts = facts(entry);
            return rows.isDamaged(version) ? version.facts() : facts;
        } finally {
            rows.takeAsLost(any -> false);
        }
    }
}
