package io.landfall.job.landing.claim;

import io.landfall.contract.dataset.ArrivalRules;
import io.landfall.contract.dataset.InvalidContractException;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.message.Message;
import io.landfall.contract.store.ContractStore;
import io.landfall.contract.text.NameSpellings;
import io.landfall.history.decision.ImpossibleStepException;
import io.landfall.history.decision.Step;
import io.landfall.job.arrival.ArrivalNotice.FolderListed;
import io.landfall.job.arrival.ArrivalNotice.SettledFile;
import io.landfall.job.arrival.folder.AbsentFiles;
import io.landfall.job.config.JobContracts;
import io.landfall.job.landing.Claims;
import io.landfall.job.landing.LostFile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Commits;
import io.landfall.job.ledger.log.Committed;
import io.landfall.rows.hdfs.Hdfs;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks the files that have left a dataset's folder, and those that are back, in one change. It compares the history with the folder
 * as it is now, so it also finds what left while the job was down. Safe for several threads.
 */
final class FolderPresence {
    private static final Logger LOG = LoggerFactory.getLogger(FolderPresence.class);

    private final Commits commits;
    private final ContractStore contracts;
    private final JobContracts inForce;
    private final FileHistory history;
    private final AbsentFiles absent;
    private final Clock clock;
    private final Map<String, Folder> folders = new ConcurrentHashMap<>();

    /** Locked while it is compared, so that later arrivals wait for the marks. */
    private static final class Folder {
        private final Map<String, Boolean> clearsByContract = new HashMap<>();
        private @Nullable Set<String> goneNames;
    }

    private record Known(Place place, Optional<Version> version) {}

    FolderPresence(Hdfs hdfs, AbsentFiles absent, Clock clock) {
        this.commits = Commits.of(hdfs);
        this.contracts = new ContractStore(hdfs);
        this.inForce = new JobContracts(() -> hdfs);
        this.history = new FileHistory(hdfs);
        this.absent = absent;
        this.clock = clock;
    }

    /** Compares a whole folder, unless Landfall takes the files out of it. */
    List<Claims> compare(FolderListed notice) throws IOException {
        Folder folder = folder(notice.dataset());
        synchronized (folder) {
            try {
                return clears(notice.dataset(), notice.contract())
                        ? List.of()
                        : mark(notice.dataset(), place -> true, notice.hasSentinel());
            } catch (FileNotFoundException | UncheckedIOException e) {
                return damaged(notice.dataset(), e);
            }
        }
    }

    /** Takes the marks from files that are back: with their old size and time they get no new generation. */
    List<Claims> beforeClaim(String dataset, List<SettledFile> files) throws IOException {
        if (files.isEmpty()) {
            return List.of();
        }
        Folder folder = folder(dataset);
        synchronized (folder) {
            try {
                Set<String> gone =
                        folder.goneNames != null ? folder.goneNames : commits.read(dataset, FolderPresence::goneNames);
                folder.goneNames = gone;
                return files.stream().anyMatch(file -> gone.contains(NameSpellings.composed(file.name())))
                        ? mark(dataset, Place::gone, false)
                        : List.of();
            } catch (FileNotFoundException | UncheckedIOException e) {
                return damaged(dataset, e);
            }
        }
    }

    /** Damage to one dataset must not stop the job; its files fail with the reason when they are sealed. */
    private static List<Claims> damaged(String dataset, Exception e) throws IOException {
        LOG.error(
                "the folder of {} can't be compared with its history: {}",
                dataset,
                LostFile.failure("arrival", e).message());
        return List.of();
    }

    private List<Claims> mark(String dataset, Predicate<Place> wanted, boolean needsSentinel) throws IOException {
        List<Place> known = commits.read(
                dataset,
                state -> state.places().stream()
                        .filter(place -> !place.file().wasCollected() && place.outcome() != Place.Outcome.CORRECTION)
                        .filter(wanted)
                        .toList());
        Optional<Set<String>> missing = absent.among(
                inForce.folderOf(dataset),
                known.stream().map(FolderPresence::name).toList(),
                needsSentinel);
        if (missing.isEmpty()) {
            return List.of();
        }
        List<Place> differing = known.stream()
                .filter(place -> missing.get().contains(name(place)) != place.gone())
                .sorted(Comparator.comparing(Place::gone)) // a file that moves back has left its other name
                .toList();
        List<Step> steps = new ArrayList<>();
        for (Known file : commits.read(dataset, state -> withVersions(state, differing))) {
            if (file.place().gone() || !wasCleared(file)) {
                steps.add(new Step.Presence(
                        file.place().file().fileId(), !file.place().gone()));
            }
        }
        folder(dataset).goneNames = null;
        return steps.isEmpty() ? List.of() : List.of(commit(dataset, steps));
    }

    private static List<Known> withVersions(DatasetState state, List<Place> places) {
        return places.stream()
                .map(place -> new Known(place, state.version(place.version())))
                .toList();
    }

    private Claims commit(String dataset, List<Step> steps) throws IOException {
        try {
            Committed done = commits.commit(
                    dataset, new Change.Cause(Change.Kind.FOLDER, "", clock.instant(), "", Message.NONE, 0), steps);
            return done.passOn();
        } catch (ImpossibleStepException e) {
            throw new IllegalStateException("a file can always leave or return", e);
        }
    }

    /** Whether Landfall removed it under an earlier contract. */
    private boolean wasCleared(Known file) throws IOException {
        FileRef newest = file.place().file();
        Optional<Version> readOnce =
                file.version().filter(version -> version.id().equals(newest.key()));
        if (readOnce.isPresent()) {
            return clears(newest.dataset(), readOnce.get().stored().contract());
        }
        // Commands make generations under other contracts, with the time of arrival of an earlier one.
        Optional<LedgerEntry> arrived = history.of(newest.dataset(), newest.fileId()).closed().stream()
                .filter(entry -> entry.status() != LedgerEntry.Status.FAILED)
                .reduce((one, next) -> arrival(next).isAfter(arrival(one)) ? next : one);
        return arrived.isPresent() && clears(newest.dataset(), arrived.get().contractSha256());
    }

    private static Instant arrival(LedgerEntry entry) {
        return entry.timings().getOrDefault(LedgerEntry.ARRIVED, Instant.EPOCH);
    }

    private boolean clears(String dataset, String contract) throws IOException {
        Map<String, Boolean> known = folder(dataset).clearsByContract;
        Boolean clears = known.get(contract);
        if (clears == null) {
            try {
                clears = contract.isEmpty()
                        || contracts.contract(dataset, contract).arrival().after() != ArrivalRules.After.KEEP;
            } catch (FileNotFoundException | InvalidContractException e) {
                clears = true; // it is unknown who removed the file, so it gets no mark
            }
            known.put(contract, clears);
        }
        return clears;
    }

    private Folder folder(String dataset) {
        return folders.computeIfAbsent(dataset, any -> new Folder());
    }

    private static Set<String> goneNames(DatasetState state) {
        return state.places().stream()
                .filter(Place::gone)
                .map(FolderPresence::name)
                .collect(Collectors.toSet());
    }

    private static String name(Place place) {
        return NameSpellings.composed(place.file().name());
    }
}
