package io.landfall.job.unusual;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.history.unusual.Baseline;
import io.landfall.history.unusual.Comparison;
import io.landfall.history.unusual.Comparison.Result;
import io.landfall.history.unusual.ComparisonChecks;
import io.landfall.history.unusual.Doubted;
import io.landfall.history.unusual.GrossReasons;
import io.landfall.history.unusual.Profile;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Commits;
import io.landfall.job.unusual.ComparisonLog.Compared;
import io.landfall.reading.landed.LandedFile;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.profile.Figures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Compares the files of a unit with earlier files, to find prices in cents or half of the usual rows. Not safe for several threads. */
public final class FindUnusual {
    private static final String STAGE = "sealing";

    /** The history and the checks add these notes anew, so they are not copied from an earlier generation. */
    private static final Set<String> NOTES_OF_OTHERS =
            Set.of("unusual.doubt", "unusual.repeats", "unusual.check", ExpectedParameters.REASON);

    private final Commits commits;
    private final FileHistory history;
    private final ComparisonLog log;
    private final PinnedContracts contracts;

    public FindUnusual(Hdfs hdfs) {
        this.commits = Commits.of(hdfs);
        this.history = new FileHistory(hdfs);
        this.log = new ComparisonLog(hdfs);
        this.contracts = new PinnedContracts(hdfs);
    }

    /** A file that has passed all rules of its contract. */
    public record Candidate(LandedFile file, RowCounts rows, Figures figures) {
        Profile profile(DatasetContract contract) {
            return Profile.of(file, rows, figures, contract);
        }
    }

    /**
     * What the comparison means for a file.
     *
     * @param failure present if the file waits for an answer, or was refused with one
     * @param checks those that were made
     */
    public record Verdict(List<Message> notes, Optional<Failure> failure, List<Check> checks) {}

    /** The verdicts by file id; files without a remark or a check have none. The same unit always gets the same verdicts. */
    public Map<String, Verdict> judge(Manifest manifest, DatasetContract contract, List<Candidate> files)
            throws IOException {
        if (files.isEmpty()) {
            return Map.of();
        }
        // Only a unit of one file has answers.
        FileRef first = files.get(0).file().file();
        String answer = manifest.answers().getOrDefault(Unusual.questionId(first), "");
        if (answer.equals(Question.REFUSE)) {
            return Map.of(
                    first.fileId(),
                    new Verdict(
                            List.of(),
                            Optional.of(new Failure(STAGE, "refused", Message.of("comparison.refused"))),
                            List.of()));
        }
        IdentityHashMap<Candidate, Profile> made = new IdentityHashMap<>();
        Function<Candidate, Profile> profiles = file -> made.computeIfAbsent(file, any -> file.profile(contract));
        Map<UnitRef, Compared> known = log.read(first.dataset());
        Compared result =
                known.containsKey(manifest.unit()) ? log.read(manifest.unit()).orElse(null) : null;
        if (result == null) {
            result = log.keep(
                    manifest.unit(),
                    answer.equals(Unusual.FINE)
                                    && !isCorrectedSinceConfirmed(files.get(0).file())
                            ? new Compared(
                                    manifest.landedAt(),
                                    Map.of(first.fileId(), List.of(Message.of("comparison.confirmed"))),
                                    List.of(files.get(0).profile(contract)),
                                    List.of(),
                                    Map.of(),
                                    List.of())
                            : compareUnit(manifest, contract, files, profiles, known.values()));
        }
        Set<String> compared = Set.copyOf(result.compared());
        Map<String, Verdict> verdicts = new HashMap<>();
        for (Candidate candidate : files) {
            FileRef file = candidate.file().file();
            List<Message> notes = result.notes().getOrDefault(file.fileId(), List.of());
            List<Check> checks = new ArrayList<>(ComparisonChecks.of(
                    notes,
                    compared.contains(file.fileId()),
                    candidate.figures().sampled() >= candidate.rows().stored()));
            Comparison.dateCheck(contract, () -> profiles.apply(candidate), notes)
                    .ifPresent(checks::add);
            if (!notes.isEmpty()) {
                String askingFile = result.questions().getOrDefault(file.fileId(), file.fileId());
                Question question = Unusual.question(
                        new FileRef(file.dataset(), askingFile, file.generation(), file.name()),
                        notes.stream().filter(Unusual::isReason).toList());
                verdicts.put(
                        file.fileId(),
                        new Verdict(
                                notes,
                                waits(candidate.file(), notes, contract)
                                        ? Optional.of(new UnreadableFileException(question).failure(STAGE))
                                        : Optional.empty(),
                                checks));
            } else if (!checks.isEmpty()) {
                verdicts.put(file.fileId(), new Verdict(List.of(), Optional.empty(), checks));
            }
        }
        return Collections.unmodifiableMap(verdicts);
    }

    /** A correction inherits the answers of its file, but no one has confirmed the values that it brings. */
    private boolean isCorrectedSinceConfirmed(LandedFile file) throws IOException {
        FileRef own = file.file();
        return storedBefore(file)
                        .filter(before -> !before.corrections().equals(file.corrections()))
                        .isPresent()
                && history.entry(new FileRef(own.dataset(), own.fileId(), own.generation() - 1, own.name()))
                        .filter(asked -> asked.corrections().equals(file.corrections())
                                && asked.question().isPresent())
                        .isEmpty();
    }

    /** Whether an unusual file waits. One whose rows count already is only amber, unless a new correction in a series made it unusual. */
    private boolean waits(LandedFile file, List<Message> notes, DatasetContract contract) throws IOException {
        return Comparison.holds(contract, notes)
                && storedBefore(file)
                        .map(before -> contract.series().isPresent()
                                && !before.corrections().equals(file.corrections())
                                && Unusual.of(before).stream().noneMatch(GrossReasons::isGross))
                        .orElse(true);
    }

    private Compared compareUnit(
            Manifest manifest,
            DatasetContract contract,
            List<Candidate> files,
            Function<Candidate, Profile> profiles,
            Collection<Compared> known)
            throws IOException {
        Baseline baseline = baseline(contract, known);
        Map<Profile, Candidate> byDate = new TreeMap<>(Profile.BY_DATE);
        files.forEach(candidate -> byDate.put(profiles.apply(candidate), candidate));
        byDate.keySet().forEach(baseline::expect);
        Comparison comparison = new Comparison(contract, baseline);
        Compared unit = new Compared(
                manifest.landedAt(),
                new HashMap<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashMap<>(),
                new ArrayList<>());
        for (Map.Entry<Profile, Candidate> next : byDate.entrySet()) {
            Profile profile = next.getKey();
            LandedFile file = next.getValue().file();
            String fileId = profile.file().fileId();
            Result found = compareFile(profile, file, comparison, contract);
            if (!found.notes().isEmpty()) {
                unit.notes().put(fileId, found.notes());
            }
            if (found.hasEnoughPeers()) {
                unit.compared().add(fileId);
            }
            if (found.isUnusual()) {
                found.sharedQuestion().ifPresent(other -> unit.questions().put(fileId, other));
                Doubted doubt = Doubted.of(
                        profile,
                        found.notes(),
                        waits(file, found.notes(), contract)
                                ? found.sharedQuestion().or(() -> Optional.of(fileId))
                                : Optional.empty());
                unit.doubted().add(doubt);
                baseline.add(doubt);
            } else {
                unit.usual().add(profile);
                baseline.add(profile);
            }
        }
        return unit;
    }

    /** The known files that still count or wait. */
    private Baseline baseline(DatasetContract contract, Collection<Compared> known) throws IOException {
        Baseline baseline = new Baseline();
        commits.read(
                        contract.dataset(),
                        state -> known.stream()
                                .flatMap(unit -> unit.usual().stream())
                                .filter(file -> !hasEnded(state, file.file()))
                                .toList())
                .forEach(file -> baseline.add(file.under(contract)));
        commits.read(
                        contract.dataset(),
                        state -> known.stream()
                                .flatMap(unit -> unit.doubted().stream())
                                .filter(doubt ->
                                        !hasEnded(state, doubt.profile().file())
                                                || asks(state, doubt.profile().file()))
                                .toList())
                .forEach(doubt ->
                        baseline.add(new Doubted(doubt.profile().under(contract), doubt.kinds(), doubt.question())));
        return baseline;
    }

    /** A file that is only processed again gets no new doubt. It loses its doubt only if its values may have changed. */
    private Result compareFile(Profile profile, LandedFile file, Comparison comparison, DatasetContract contract)
            throws IOException {
        Optional<LedgerEntry> before = storedBefore(file);
        if (before.isEmpty()) {
            return comparison.judge(profile);
        }
        List<Message> reasons = Unusual.of(before.get()).stream()
                .filter(reason -> !NOTES_OF_OTHERS.contains(reason.code()))
                .toList();
        boolean hasNotDoubled =
                2 * before.get().rows().stored() > profile.rows().stored();
        if (reasons.isEmpty() && hasNotDoubled && !before.get().corrections().equals(file.corrections())) {
            // Its peers include the file as it was, so only what the correction brings is unusual.
            return Result.of(comparison.judge(profile).notes());
        }
        if (reasons.isEmpty() && hasNotDoubled && Unusual.answer(before.get()).isEmpty()) {
            return Result.of(List.of());
        }
        List<Profile> others = comparison.othersThan(profile);
        Result found = comparison.judge(profile, others);
        boolean mayEnd = others.size() >= Baseline.MIN_FILES && !isReadAlike(before.get(), file, contract);
        return Result.of(mayEnd || found.isUnusual() ? found.notes() : reasons);
    }

    private boolean isReadAlike(LedgerEntry before, LandedFile file, DatasetContract contract) throws IOException {
        DatasetContract old = contracts.of(contract.dataset(), before.contractSha256());
        return before.corrections().equals(file.corrections())
                && before.layout()
                        .map(TableLayout::answers)
                        .equals(file.layout().map(TableLayout::answers))
                && old.columns().equals(contract.columns())
                && old.csv().equals(contract.csv())
                && old.reading().equals(contract.reading())
                && old.preprocess().equals(contract.preprocess());
    }

    /** The ledger entry of an accepted generation with the same bytes, if the file is processed again. */
    private Optional<LedgerEntry> storedBefore(LandedFile file) throws IOException {
        if (file.file().generation() == 1) {
            return Optional.empty();
        }
        Optional<FileRef> stored = commits.read(
                file.file().dataset(),
                state -> accepted(state, file.file())
                        .filter(rows -> rows.sha256().equals(file.sha256()) && rows.rows() > 0)
                        .map(Version.Stored::file)
                        .findFirst());
        return stored.isPresent() ? history.entry(stored.get()) : Optional.empty();
    }

    /** Whether a generation was sealed and is not accepted now. It stays accepted if later files of its series only displace its rows. */
    private static boolean hasEnded(DatasetState state, FileRef file) {
        return state.place(file.fileId())
                        .filter(place -> place.file().generation() >= file.generation())
                        .isPresent()
                && accepted(state, file).noneMatch(rows -> rows.file().equals(file));
    }

    private static boolean asks(DatasetState state, FileRef file) {
        return state.place(file.fileId())
                .filter(place -> place.file().equals(file) && place.outcome() == Place.Outcome.ASKS)
                .isPresent();
    }

    /** The rows of the accepted versions that are or were at the path of a file. */
    private static Stream<Version.Stored> accepted(DatasetState state, FileRef file) {
        Stream<Version> renamed = Stream.concat(
                        Stream.of(file.key()), state.place(file.fileId()).map(Place::version).stream())
                .flatMap(id -> state.version(id).stream());
        return Stream.concat(renamed, state.versionsAt(file.fileId()).stream())
                .filter(version -> version.status() == Decision.Status.ACCEPTED)
                .map(Version::stored);
    }
}
