package io.landfall.job.ledger;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.decision.Step;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.job.ledger.log.Amendment;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Takes units whose rows are lost out of a state. Their files fail, with a size and time that no file has, so that they are taken from
 * the inbox again. Until then, what they had replaced counts.
 */
final class LostUnits {
    private final Hdfs hdfs;
    private final FileHistory history;
    private final String dataset;
    private final DatasetState state;
    private final Set<String> units;

    /** Those that fall back to the rows of an earlier generation, and those that have none, by their ids. */
    private final Map<String, Version> earlier = new LinkedHashMap<>();

    private final Map<String, Version> gone = new LinkedHashMap<>();

    LostUnits(Hdfs hdfs, String dataset, DatasetState state, Set<String> units) throws IOException {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.dataset = dataset;
        this.state = state;
        this.units = units;
        for (Version version : state.versions()) {
            if (units.contains(version.stored().unit()) && version.status() != Status.ERASED) {
                earlierRows(version)
                        .ifPresentOrElse(old -> earlier.put(old.id(), old), () -> gone.put(version.id(), version));
            }
        }
    }

    private Optional<Version> earlierRows(Version version) throws IOException {
        Instant kept = hdfs.ledger().keptSince(dataset);
        FileRef last = version.stored().file();
        List<FileRef> generations = new ArrayList<>();
        for (int generation = last.generation() - 1; generation >= 1; generation--) {
            generations.add(new FileRef(dataset, last.fileId(), generation, last.name()));
        }
        generations.add(new UnitRef(dataset, version.id()).file());
        for (FileRef file : generations) {
            Optional<LedgerEntry> entry = history.entry(file)
                    .filter(old -> old.sha256().equals(version.stored().sha256())
                            && Entries.hasRows(old)
                            && !old.sealedAt().isBefore(kept));
            if (entry.isPresent()) {
                return Optional.of(version.with(Version.Stored.of(entry.get()), version.facts()));
            }
        }
        return Optional.empty();
    }

    /** The entries that take the place of the lost ones, by their units. A unit that is on its way again writes its own. */
    Map<String, List<LedgerEntry>> entries() throws IOException {
        Map<String, LedgerEntry> byKey = new LinkedHashMap<>();
        for (String id : units) {
            if (!UnitRef.isOfMany(id)) {
                FileRef file = new UnitRef(dataset, id).file();
                state.place(file.fileId())
                        .filter(any -> state.hasSeen(file))
                        .ifPresent(place -> byKey.put(id, entry(id, place, file.generation())));
            }
        }
        Optional<String> many = units.stream().filter(UnitRef::isOfMany).findFirst();
        for (Place place : state.places()) {
            FileRef file = place.file();
            FileRef first = new FileRef(dataset, file.fileId(), 1, file.name());
            if (units.contains(place.unit())) {
                byKey.put(file.key(), entry(place.unit(), place, file.generation()));
            } else if (place.outcome() == Place.Outcome.READ && isForgotten(place.version())) {
                FileRef next = new FileRef(dataset, file.fileId(), file.generation() + 1, file.name());
                if (history.entry(next).isEmpty()) {
                    byKey.put(next.key(), entry(next.key(), place, next.generation()));
                }
            }
            // Generations have no gaps, and the state does not know which unit had the first.
            if (many.isPresent()
                    && file.generation() > 1
                    && !byKey.containsKey(first.key())
                    && history.entry(first).isEmpty()) {
                byKey.put(
                        first.key(),
                        entry(
                                state.version(first.key())
                                        .map(version -> version.stored().unit())
                                        .filter(units::contains)
                                        .orElse(many.get()),
                                place,
                                1));
            }
        }
        Map<String, List<LedgerEntry>> byUnit = new LinkedHashMap<>();
        byKey.values()
                .forEach(entry -> byUnit.computeIfAbsent(entry.unit(), any -> new ArrayList<>())
                        .add(entry));
        for (String id : List.copyOf(byUnit.keySet())) {
            if (history.isOpen(new UnitRef(dataset, id))) {
                byUnit.remove(id);
            }
        }
        return byUnit;
    }

    private LedgerEntry entry(String unit, Place place, int generation) {
        Instant now = Instant.now();
        LedgerEntry.Builder entry = LedgerEntry.of(
                        new UnitRef(dataset, unit),
                        new FileRef(
                                dataset,
                                place.file().fileId(),
                                generation,
                                place.file().name()))
                .contract("", state.contract())
                .time(LedgerEntry.ARRIVED, Instant.EPOCH)
                .time(LedgerEntry.SEALED, now);
        return place.outcome() == Place.Outcome.WITHDRAWN
                        && generation == place.file().generation()
                ? entry.withdrawn()
                        .codedNotes(List.of(Message.of("commit.withdrawn")))
                        .build()
                : entry.failed(new LedgerEntry.Failure("sealing", "missing-on-hdfs", Message.of("commit.lost")))
                        .build();
    }

    /** What a person has taken out stays out when its bytes come again. */
    private boolean isForgotten(String id) {
        Version version = gone.get(id);
        return version != null && version.status() != Status.WITHDRAWN && version.status() != Status.LEFT_OUT;
    }

    /** Alters the state; see {@link Amendment}. */
    Change change(Comparing under, Change.Cause cause, Map<String, List<LedgerEntry>> entries) throws IOException {
        Map<String, Version> versions = new LinkedHashMap<>(earlier);
        List<Effect.Slice> slices = new ArrayList<>();
        for (Version version : gone.values()) {
            versions.put(
                    version.id(),
                    version.with(
                            version.decision().to(isForgotten(version.id()) ? Status.EXPIRED : Status.ERASED, "")));
            if (state.counts(version)) {
                slices.add(slice(version, 0, state.rows(version)));
            }
        }
        Set<String> lines = new HashSet<>();
        for (Version ended : state.versions().stream()
                .filter(version -> gone.containsKey(version.decision().successor()) && !gone.containsKey(version.id()))
                .sorted(Version.BY_TURN.reversed())
                .toList()) {
            Version freed = freed(versions.getOrDefault(ended.id(), ended), lines);
            versions.put(freed.id(), freed);
            if (freed.status() == Status.ACCEPTED) {
                slices.add(slice(freed, freed.stored().rows(), 0));
            }
        }
        Amendment amendment = new Amendment(state);
        amendment.put(versions.values(), places(entries, versions));
        return amendment.change(under, cause, List.of(new Step.Recompare(Map.of())), slices);
    }

    /** A version whose successor is lost counts again, or has the next one that is left. Of several edits of a line, only the first counts. */
    private Version freed(Version version, Set<String> lines) {
        Version last = version;
        Set<String> seen = new HashSet<>();
        while (gone.containsKey(last.decision().successor())
                && seen.add(last.decision().successor())) {
            last = gone.getOrDefault(last.decision().successor(), last);
        }
        return last.status() == Status.ACCEPTED && lines.add(version.decision().line())
                ? version.with(version.decision().to(Status.ACCEPTED, ""))
                : version.with(version.decision()
                        .to(
                                version.status(),
                                gone.containsKey(last.decision().successor())
                                        ? ""
                                        : last.decision().successor()));
    }

    /** No place may name a forgotten version, or the state would know its bytes as expired. */
    private Collection<Place> places(Map<String, List<LedgerEntry>> entries, Map<String, Version> versions) {
        Map<String, Place> places = new LinkedHashMap<>();
        for (Place old : state.places()) {
            if (isForgotten(old.version()) && !old.file().wasCollected()) {
                places.put(
                        old.file().fileId(),
                        new Place(old.file(), old.unit(), old.outcome(), held(old, versions), old.gone()));
            }
        }
        for (LedgerEntry entry : entries.values().stream().flatMap(List::stream).toList()) {
            Place old = state.place(entry.file().fileId()).orElseThrow();
            if (entry.file().generation() >= old.file().generation()) {
                places.put(
                        old.file().fileId(),
                        new Place(
                                entry.file(), entry.unit(), Place.Outcome.of(entry), held(old, versions), old.gone()));
            }
        }
        return places.values();
    }

    private String held(Place place, Map<String, Version> versions) {
        return !isForgotten(place.version())
                ? place.version()
                : state.versionsAt(place.file().fileId()).stream()
                        .map(version -> versions.getOrDefault(version.id(), version))
                        .filter(version -> version.status() == Status.ACCEPTED)
                        .max(Comparator.comparing(Version::modified))
                        .map(Version::id)
                        .orElse("");
    }

    static Effect.Slice slice(Version version, long added, long removed) {
        return new Effect.Slice(version.sender(), "", version.facts().span(), added, 0, removed, List.of());
    }
}
