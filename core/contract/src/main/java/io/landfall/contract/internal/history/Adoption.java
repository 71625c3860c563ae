package io.landfall.contract.internal.history;

import io.landfall.contract.internal.history.Decision.Status;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.Successor;
import io.landfall.contract.message.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Takes ledger entries that have no change, as releases up to 1.1 write them, with the meaning that they had there. */
public final class Adoption {
    private Adoption() {}

    /**
     * Folds entries into a state, which keeps its number. Each file's entries must be all that the state lacks of it.
     *
     * @param kept entries that were sealed before this time have expired
     * @return a change for each entry
     */
    public static List<Change> fold(
            DatasetState state,
            Collection<LedgerEntry> entries,
            Instant kept,
            Function<LedgerEntry, Version.Facts> facts) {
        List<LedgerEntry> ordered = entries.stream()
                .flatMap(entry -> Stream.concat(Stream.of(entry), entry.replaces().stream()))
                .sorted(Comparator.comparingInt(
                                (LedgerEntry entry) -> entry.file().generation())
                        .thenComparing(LedgerEntry::sealedAt))
                .toList();
        List<Change> changes = new ArrayList<>();
        for (LedgerEntry entry : ordered) {
            changes.add(apply(state, entry, versions(state, entry, kept, facts)));
        }
        // An entry names its successor by a generation, which may have read an earlier version again.
        for (LedgerEntry entry : ordered) {
            entry.replacedBy().ifPresent(next -> changes.add(apply(state, entry, succeededBy(state, entry, next))));
        }
        // What a duplicate repeats may have a higher generation than the duplicate.
        ordered.stream()
                .filter(entry -> entry.status() == LedgerEntry.Status.DUPLICATE)
                .forEach(entry -> changes.add(apply(state, entry, List.of())));
        return changes;
    }

    private static List<Version> succeededBy(DatasetState state, LedgerEntry entry, Successor next) {
        String id = state.version(next.file().key())
                .or(() -> state.versionsAt(next.file().fileId()).stream()
                        .filter(version -> version.stored().sha256().equals(next.sha256()))
                        .findFirst())
                .map(Version::id)
                .orElse(next.file().key());
        return state.versionsAt(entry.file().fileId()).stream()
                .filter(old -> old.decision().successor().equals(next.file().key()))
                .map(old -> old.with(old.decision().to(old.status(), id)))
                .toList();
    }

    private static Change apply(DatasetState state, LedgerEntry entry, List<Version> versions) {
        Optional<Place> known = state.place(entry.file().fileId());
        String held = known.map(Place::version).orElse("");
        if (entry.status() == LedgerEntry.Status.SEALED && !versions.isEmpty()) {
            held = versions.get(versions.size() - 1).id();
        } else if (entry.status() == LedgerEntry.Status.DUPLICATE) {
            held = state.versionsWith(entry.sha256()).stream()
                    .max(Comparator.comparing(state::counts))
                    .map(Version::id)
                    .orElse(held);
        }
        boolean isOutdated = known.filter(
                        place -> place.file().generation() > entry.file().generation())
                .isPresent();
        Change change = new Change(
                state.number(),
                new Change.Cause(Change.Kind.ADOPTION, entry.unit(), entry.sealedAt(), "", Message.NONE, 0),
                state.contract(),
                List.of(entry.unit()),
                versions,
                List.of(),
                List.of(),
                isOutdated
                        ? List.of()
                        : List.of(new Place(entry.file(), entry.unit(), Place.Outcome.of(entry), held, false)),
                Effect.NONE);
        state.apply(change);
        return change;
    }

    /** Those that an entry ends, and then the one that it brings. */
    private static List<Version> versions(
            DatasetState state, LedgerEntry entry, Instant kept, Function<LedgerEntry, Version.Facts> facts) {
        if (!entry.status().decides()) {
            return List.of();
        }
        List<Version> older = state.versionsAt(entry.file().fileId());
        if (entry.status() == LedgerEntry.Status.WITHDRAWN) {
            String successor =
                    entry.replacedBy().map(other -> other.file().key()).orElse("");
            return older.stream()
                    .filter(old ->
                            successor.isEmpty() ? old.status() != Status.ERASED : old.status() == Status.ACCEPTED)
                    .map(old -> old.with(
                            old.decision().to(successor.isEmpty() ? Status.WITHDRAWN : Status.REPLACED, successor)))
                    .toList();
        }
        Version fresh = Version.of(entry, facts.apply(entry));
        Version same = older.stream()
                .filter(old -> old.stored().sha256().equals(entry.sha256()))
                .findFirst()
                .orElse(fresh);
        boolean isErased = entry.rows().stored() > 0
                && entry.raw().isEmpty()
                && entry.parts(Part.Kind.CURATED).isEmpty();
        Status status = isErased ? Status.ERASED : Status.ACCEPTED;
        Version sealed = new Version(
                same.id(),
                fresh.path(),
                fresh.name(),
                fresh.modified(),
                fresh.stored(),
                fresh.facts(),
                same.decision().to(entry.sealedAt().isBefore(kept) ? Status.EXPIRED : status, ""));
        return Stream.concat(
                        older.stream()
                                .filter(old -> old.status() == Status.ACCEPTED
                                        && !old.id().equals(sealed.id()))
                                .map(old -> old.with(old.decision().to(Status.EDITED, sealed.id()))),
                        Stream.of(sealed.after(older)))
                .toList();
    }
}
