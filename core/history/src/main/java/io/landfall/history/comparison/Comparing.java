package io.landfall.history.comparison;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Span;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.policy.DoubtPolicy;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.decision.Decide;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.reading.date.FileDates;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.series.RelationRules;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What decides about a dataset under one contract. */
public record Comparing(RelationRules rules, StoredVersionRows rows, Decide decide) {
    private static final Logger LOG = LoggerFactory.getLogger(Comparing.class);

    public static Comparing under(DatasetContract contract, Hdfs hdfs, DatasetState state) {
        RelationRules rules = new RelationRules(contract);
        StoredVersionRows rows = new StoredVersionRows(hdfs, rules);
        rows.know(state.versions());
        return new Comparing(rules, rows, new Decide(rules, rows));
    }

    public DatasetContract contract() {
        return rules.contract();
    }

    /** For steps that were made from this very state, and are therefore possible. */
    public Change change(DatasetState state, Change.Cause cause, List<? extends Step> steps) throws IOException {
        try {
            return decide.change(state, cause, steps);
        } catch (ImpossibleStepException e) {
            throw new IllegalStateException(
                    "a step does not fit the state of " + contract().dataset(), e);
        }
    }

    /** A change that only gives doubts to accepted versions that have none. Of two that conflict, the later one gets it. */
    public Change newDoubts(DatasetState state) throws IOException {
        Map<String, Version> calm = new LinkedHashMap<>();
        state.counting().stream()
                .filter(version -> version.decision().doubt().isEmpty())
                .sorted(rules.order().reversed())
                .forEach(version -> calm.put(version.id(), version));
        Change.Cause cause = review();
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

    public Version.Facts facts(LedgerEntry entry) throws IOException {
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

    public String sender(LedgerEntry entry) {
        return entry.sender().map(contract().senders()::idOf).orElse("");
    }

    /** The steps that bring a state under this contract; none if its versions relate to each other in the same way under its own. */
    public List<Step> stepsFrom(Optional<DatasetContract> own, Hdfs hdfs, DatasetState state) throws IOException {
        boolean isAlike =
                own.isPresent() && relevant(contract()).equals(relevant(own.get())) && !mergesSenders(own.get());
        return isAlike ? List.of() : List.of(recompare(hdfs, state));
    }

    /** Whether a name means another sender than in an earlier contract. */
    private boolean mergesSenders(DatasetContract own) {
        return own.senders().all().stream()
                .anyMatch(sender -> sender.allNames().stream()
                        .flatMap(name -> contract().senders().named(name).stream())
                        .anyMatch(now -> !now.id().equals(sender.id())));
    }

    /** The cause of a change that no one has asked for. */
    public static Change.Cause review() {
        return new Change.Cause(Change.Kind.REVIEW, "", Instant.now(), "", Message.NONE, 0);
    }

    private static List<Object> relevant(DatasetContract contract) {
        return List.of(
                contract.columns().stream()
                        .map(column -> List.of(column.name(), column.type(), column.fromName()))
                        .toList(),
                contract.series(),
                new RelationRules(contract).key(),
                new RelationRules(contract).is(SeriesRules.Kind.CUMULATIVE),
                contract.arrival().publish().sameKey(),
                contract.arrival().duplicates(),
                contract.fileRules().delivery(),
                DoubtPolicy.effect(contract, DoubtKind.CONFLICT),
                DoubtPolicy.effect(contract, DoubtKind.RESEMBLANCE),
                Recording.since1970(contract),
                TotalRules.of(contract).time(),
                TotalRules.of(contract).zone());
    }

    /** The step that brings a state under this contract. A version whose entry or rows can't be read keeps its facts. */
    public Step recompare(Hdfs hdfs, DatasetState state) throws IOException {
        Map<String, Map<String, Version>> byUnit = state.versions().stream()
                .filter(version -> version.status() != Decision.Status.ERASED)
                .collect(Collectors.groupingBy(
                        version -> version.stored().unit(),
                        Collectors.toMap(version -> version.stored().file().key(), Function.identity())));
        Map<String, Version.Facts> changed = new HashMap<>();
        for (Map.Entry<String, Map<String, Version>> unit : byUnit.entrySet()) {
            for (LedgerEntry entry :
                    readableEntries(hdfs, new UnitRef(contract().dataset(), unit.getKey()))) {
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

    /** The entries of a unit; none if its ledger file is missing or damaged, which must not stop other files. */
    public static List<LedgerEntry> readableEntries(Hdfs hdfs, UnitRef unit) throws IOException {
        try {
            return hdfs.ledger().entries(unit).orElse(List.of());
        } catch (UncheckedIOException e) {
            LOG.error("{}", e.getMessage());
            return List.of();
        }
    }
}
