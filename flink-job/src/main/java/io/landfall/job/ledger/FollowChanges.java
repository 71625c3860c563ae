package io.landfall.job.ledger;

import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Effect;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.RowSet;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.refusal.RefusedException;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.job.landing.Claim;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.landing.generation.ReprocessFile;
import io.landfall.job.landing.generation.Reservations;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.job.ledger.entry.LedgerGaps;
import io.landfall.job.ledger.entry.StateAfter;
import io.landfall.job.ledger.log.Committed;
import io.landfall.job.ledger.log.UnsettledPaths;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the ledger follow the changes of one transaction. An entry without rows is written with its change; a version that needs
 * a sealed entry is processed again. A path is {@linkplain UnsettledPaths marked} until the ledger agrees with the state.
 */
final class FollowChanges {
    private static final Logger LOG = LoggerFactory.getLogger(FollowChanges.class);

    private final Hdfs hdfs;
    private final String dataset;
    private final DatasetWriter writer;
    private final UnsettledPaths unsettled;
    private final Reservations reservations;
    private final Set<String> taken = new TreeSet<>();

    /** The versions whose answered question said why they look unusual. After a crash they are amber instead. */
    private final Set<String> confirmed = new HashSet<>();

    record Plan(Change change, Map<String, List<LedgerEntry>> units) {}

    /** How the ledger entries of a path relate to the state. */
    private enum Agreement {
        SETTLED,
        BEHIND,
        /** An entry is damaged. That must not stop other files, and the path stays marked until the entry is restored. */
        UNKNOWN
    }

    FollowChanges(Hdfs hdfs, String dataset, DatasetWriter writer) {
        this.writer = writer;
        this.hdfs = hdfs;
        this.dataset = dataset;
        this.unsettled = new UnsettledPaths(hdfs, dataset);
        this.reservations = new Reservations(hdfs);
    }

    /** Also takes on the paths that other transactions have left. */
    void takeAll() throws IOException {
        taken.addAll(unsettled.all());
    }

    /** Adds to a change the entries that end other files. */
    Plan plan(DatasetState state, Change change, List<LedgerEntry> own) throws IOException {
        if (change.before().isEmpty()
                && change.rows().isEmpty()
                && change.cause().kind() != Change.Kind.CONTRACT
                && own.stream().allMatch(entry -> entry.file().generation() == 1)) {
            return combine(change, own, List.of(), List.of());
        }
        StateAfter after = new StateAfter(state, change);
        Set<String> paths = concerned(after, change, own);
        paths.addAll(displacedOrRevived(state, after, change));
        return plan(state, change, own, paths);
    }

    /** Whether a displaced version stays in the ledger depends on the contract. */
    private static Set<String> displacedOrRevived(DatasetState state, StateAfter after, Change change) {
        Stream<String> ids = change.rows().stream()
                .map(Change.Rows::version)
                .filter(id -> after.isDisplaced(id) != state.ended(id).equals(RowSet.ALL));
        if (change.cause().kind() == Change.Kind.CONTRACT) {
            ids = Stream.concat(ids, state.versions().stream().map(Version::id).filter(after::isDisplaced));
        }
        return ids.flatMap(id -> after.version(id).stream())
                .filter(version -> version.status() == Decision.Status.ACCEPTED
                        && !version.name().startsWith(FileRef.TOPIC))
                .flatMap(version ->
                        Stream.of(version.path(), version.stored().file().fileId()))
                .collect(Collectors.toSet());
    }

    /** A change with nothing but entries that are still missing. */
    Optional<Plan> rest(DatasetState state) throws IOException {
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        Change empty = new Change(
                state.number() + 1,
                Committed.cause(Change.Kind.REVIEW, Instant.now()),
                state.contract(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                Effect.NONE);
        return Optional.of(plan(state, empty, List.of(), Set.copyOf(taken)))
                .filter(plan -> !plan.units().isEmpty());
    }

    private Set<String> concerned(StateAfter after, Change change, List<LedgerEntry> own) throws IOException {
        Set<String> paths = new TreeSet<>();
        for (Version old : change.before()) {
            Version now = after.version(old.id()).orElseThrow();
            if (change.cause().kind() == Change.Kind.ANSWER
                    && own.isEmpty()
                    && now.decision().doubt().isEmpty()
                    && old.decision()
                            .doubt()
                            .filter(doubt -> doubt.text().code().equals("closing.question.unusual"))
                            .isPresent()) {
                confirmed.add(old.id());
            }
            boolean differs = now.status() != old.status()
                    || !now.stored().equals(old.stored())
                    || !now.path().equals(old.path())
                    || (now.decision().doubt().isEmpty()
                            && old.decision().doubt().isPresent());
            if (differs && now.status() != Decision.Status.EXPIRED) {
                paths.addAll(List.of(now.path(), old.path(), old.stored().file().fileId()));
            }
        }
        if (own.size() == 1 && own.get(0).file().generation() > 1) {
            FileRef file = own.get(0).file();
            paths.add(file.fileId());
            // What this entry supersedes may count under another name.
            Optional<Integer> superseded = own.get(0).supersedes();
            if (superseded.isPresent()) {
                new FileHistory(hdfs)
                        .entry(new FileRef(dataset, file.fileId(), superseded.get(), file.name()))
                        .flatMap(after::storedIn)
                        .ifPresent(version -> paths.add(version.path()));
            }
            for (String path : unsettled.all()) {
                if (path.equals(file.fileId())
                        || Stream.concat(after.at(path).stream(), after.held(path).stream())
                                .flatMap(version -> after.inPlaceOf(version).stream())
                                .anyMatch(next -> next.path().equals(file.fileId()))) {
                    paths.add(path);
                    taken.add(path);
                }
            }
        }
        return paths;
    }

    private LedgerGaps gaps(StateAfter after, List<LedgerEntry> own) throws IOException {
        return new LedgerGaps(hdfs, writer.lastComparing().contract(), after, own);
    }

    private Plan plan(DatasetState state, Change change, List<LedgerEntry> own, Set<String> paths) throws IOException {
        StateAfter after = new StateAfter(state, change);
        LedgerGaps gaps = gaps(after, own);
        List<LedgerEntry> further = new ArrayList<>();
        List<Place> places = new ArrayList<>();
        for (String path : paths) {
            Agreement agreement = agreement(gaps, path);
            if (agreement == Agreement.SETTLED) {
                continue;
            }
            if (taken.add(path) || !change.versions().isEmpty()) {
                unsettled.mark(path, change.number());
            }
            if (agreement == Agreement.UNKNOWN) {
                continue;
            }
            Optional<LedgerEntry> entry = own.stream()
                            .anyMatch(each -> each.file().fileId().equals(path))
                    ? Optional.empty()
                    : next(gaps, path, own)
                            .map(made -> made.time(
                                            LedgerEntry.SEALED, change.cause().at())
                                    .build());
            if (entry.isPresent()) {
                further.add(entry.get());
                after.place(path)
                        .filter(place ->
                                place.file().generation() < entry.get().file().generation())
                        .ifPresent(place -> places.add(new Place(
                                entry.get().file(),
                                entry.get().unit(),
                                place.outcome() == Place.Outcome.WITHDRAWN ? place.outcome() : Place.Outcome.READ,
                                place.version(),
                                place.gone())));
            }
        }
        List<LedgerEntry> following = new ArrayList<>(further);
        following.addAll(change.cause().kind() == Change.Kind.REVIEW ? own : List.of());
        for (LedgerEntry entry : following) {
            for (LedgerEntry failed :
                    hiddenBy(entry, state, after, change).stream().toList()) {
                Place place = after.place(failed.file().fileId()).orElseThrow();
                further.add(failed);
                places.add(new Place(
                        failed.file(), failed.unit(), Place.Outcome.of(failed), place.version(), place.gone()));
            }
        }
        return combine(change, own, further, places);
    }

    /** Failures and questions are found in the newest entry of a path, so one that a follow-up generation would hide is stated again. */
    private Optional<LedgerEntry> hiddenBy(LedgerEntry following, DatasetState state, StateAfter after, Change change)
            throws IOException {
        String path = following.file().fileId();
        Optional<Place> unread = state.place(path)
                .filter(place -> place.outcome().isUnread()
                        && place.file().generation() < following.file().generation());
        Optional<LedgerEntry> failed = unread.isEmpty() || following.failure().isPresent()
                ? Optional.empty()
                : new FileHistory(hdfs)
                        .entry(unread.get().file())
                        .filter(entry -> entry.failure().isPresent());
        if (failed.isEmpty()) {
            return Optional.empty();
        }
        taken.add(path);
        unsettled.mark(path, change.number());
        FileHistory.OfFile known = gaps(after, List.of(following)).generations(path);
        Optional<FileRef> next =
                known.open().isEmpty() ? reservations.reserve(known, Optional.empty()) : reservations.find(known);
        return next.map(file -> Entries.failedAgain(failed.get(), file)
                .time(LedgerEntry.SEALED, change.cause().at())
                .build());
    }

    private Agreement agreement(LedgerGaps gaps, String path) throws IOException {
        try {
            boolean isSettled = gaps.unsealed(path).isEmpty()
                    && gaps.missing(path).isEmpty()
                    && reservations.find(gaps.generations(path)).isEmpty();
            return isSettled ? Agreement.SETTLED : Agreement.BEHIND;
        } catch (UncheckedIOException e) {
            LOG.error("the ledger can't follow the file {} of {} yet: {}", path, dataset, e.getMessage());
            return Agreement.UNKNOWN;
        }
    }

    /** The next entry of a path, if it can be written now. */
    private Optional<LedgerEntry.Builder> next(LedgerGaps gaps, String path, List<LedgerEntry> own) throws IOException {
        FileHistory.OfFile known = gaps.generations(path);
        Optional<Function<FileRef, LedgerEntry.Builder>> missing =
                gaps.unsealed(path).isPresent() || gaps.awaitsSuccessor(path) ? Optional.empty() : gaps.missing(path);
        Optional<FileRef> reserved = reservations.find(known);
        if (reserved.isPresent()) {
            // A writer that lost has left it. Generations have no gaps, so it gets an entry in any case.
            LedgerEntry newest = known.newest().orElseThrow();
            return reserved.map(missing.orElse(file -> Entries.withoutRows(newest, UnitRef.of(file), file)
                    .duplicateOf(newest.file().key())
                    .codedNotes(List.of(Message.of("commit.unchanged")))));
        }
        return missing.isPresent() && known.open().isEmpty()
                ? reservations
                        .reserve(known, own.stream().findFirst().map(LedgerEntry::unit))
                        .map(missing.get())
                : Optional.empty();
    }

    /** An entry that replaces others includes their ends, so that one write shows both to a reader of the ledger. */
    private static Plan combine(Change change, List<LedgerEntry> own, List<LedgerEntry> further, List<Place> closed) {
        Map<FileRef, List<LedgerEntry>> replaced = further.stream()
                .filter(entry -> entry.replacedBy().isPresent())
                .collect(Collectors.groupingBy(
                        entry -> entry.replacedBy().orElseThrow().file()));
        Map<String, List<LedgerEntry>> units = new LinkedHashMap<>();
        if (!own.isEmpty()) {
            Effect effect = own.size() == 1 ? change.effect() : Effect.NONE;
            units.put(
                    own.get(0).unit(),
                    own.stream()
                            .map(entry -> replacing(entry, replaced.getOrDefault(entry.file(), List.of()), effect))
                            .toList());
        }
        further.forEach(entry -> units.put(entry.unit(), List.of(entry)));
        Map<String, Place> places = new LinkedHashMap<>();
        Stream.concat(change.places().stream(), closed.stream())
                .forEach(place -> places.put(place.file().fileId(), place));
        return new Plan(
                new Change(
                        change.number(),
                        change.cause(),
                        change.contract(),
                        List.copyOf(units.keySet()),
                        change.versions(),
                        change.before(),
                        change.rows(),
                        List.copyOf(places.values()),
                        change.effect(),
                        change.closing()),
                units);
    }

    private static LedgerEntry replacing(LedgerEntry entry, List<LedgerEntry> ended, Effect effect) {
        if (ended.isEmpty()) {
            return entry;
        }
        List<Message> notes = new ArrayList<>();
        ended.forEach(old ->
                notes.add(Message.of("replace.replaces").with("file", old.file().name())));
        if (!effect.equals(Effect.NONE)) {
            notes.add(Message.of("replace.effect").with("effect", effect.inWords()));
        }
        notes.addAll(entry.codedNotes());
        return Entries.sealed(entry).replaces(ended).codedNotes(notes).build();
    }

    /** Claims a generation for each version that needs a sealed entry, and removes the marks of paths that need nothing. */
    List<Claim> claims(DatasetState state) throws IOException {
        if (taken.isEmpty()) {
            return List.of();
        }
        LedgerGaps gaps = gaps(new StateAfter(state, Committed.NOTHING.change()), List.of());
        List<Claim> claims = new ArrayList<>();
        Set<String> settled = new HashSet<>();
        for (String path : taken) {
            Agreement agreement = agreement(gaps, path);
            if (agreement == Agreement.SETTLED) {
                settled.add(path);
            }
            if (agreement != Agreement.BEHIND) {
                continue;
            }
            Optional<Version> version = gaps.unsealed(path);
            Optional<Place> place = state.place(path);
            try {
                if (version.isPresent() && place.isPresent()) {
                    claims.add(new ReprocessFile(hdfs)
                            .claimVersion(
                                    version.get(),
                                    Reprocessing.FOLLOWS + place.get().file().key() + " "
                                            + version.get().stored().file().key(),
                                    entry -> confirmed.contains(version.get().id())
                                            ? ReprocessFile.Terms.confirming(entry)
                                            : ReprocessFile.Terms.of(entry, entry.corrections())));
                }
            } catch (RefusedException e) {
                LOG.info(
                        "the ledger follows the file {} of {} after its next generation: {}",
                        path,
                        dataset,
                        e.getMessage());
            }
        }
        unsettled.unmark(settled, state.number());
        return Collections.unmodifiableList(claims);
    }
}
