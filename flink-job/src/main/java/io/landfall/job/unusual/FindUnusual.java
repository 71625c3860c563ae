package io.landfall.job.unusual;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.FileRules.UnusualFile;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.UnitRef;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.RowCounts;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.TableLayout;
import io.landfall.engine.hdfs.Hdfs;
import io.landfall.engine.hdfs.PinnedContracts;
import io.landfall.engine.manifest.LandedFile;
import io.landfall.engine.manifest.Manifest;
import io.landfall.engine.unusual.Baseline;
import io.landfall.engine.unusual.Comparison;
import io.landfall.engine.unusual.Figures;
import io.landfall.engine.unusual.GrossReasons;
import io.landfall.engine.unusual.Profile;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.job.landing.commit.Commits;
import io.landfall.job.landing.history.FileHistory;
import io.landfall.job.unusual.ComparisonLog.Compared;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds what is unusual about the files of a unit. Not safe for several threads. */
public final class FindUnusual {
    private static final String STAGE = "sealing";

    /** These notes come from the history, which decides about them anew. */
    private static final Set<String> DOUBTS = Set.of("unusual.doubt", "unusual.repeats");

    private final Commits commits;
    private final FileHistory history;
    private final ComparisonLog log;
    private final PinnedContracts contracts;

    /** Compares with the files on this file system. */
    public FindUnusual(Hdfs hdfs) {
        this.commits = Commits.of(hdfs);
        this.history = new FileHistory(hdfs);
        this.log = new ComparisonLog(hdfs);
        this.contracts = new PinnedContracts(hdfs);
    }

    /** A file that has passed all rules of its contract. */
    public record Candidate(LandedFile file, RowCounts rows, Figures figures) {
        Profile profile() {
            return new Profile(file.file(), file.sender(), file.arrivedAt(), file.modified(), rows, figures);
        }
    }

    /**
     * What the comparison means for a file.
     *
     * @param failure present if the file waits for an answer, or was refused with one
     */
    public record Verdict(List<Message> notes, Optional<Failure> failure) {}

    /** The verdicts by file id; files without a remark have none. The same unit always gets the same verdicts. */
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
                            List.of(), Optional.of(new Failure(STAGE, "refused", Message.of("comparison.refused")))));
        }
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
                                    List.of(files.get(0).profile()))
                            : compare(manifest, contract, files, known.values()));
        }
        Map<String, Verdict> verdicts = new HashMap<>();
        for (Candidate candidate : files) {
            FileRef file = candidate.file().file();
            List<Message> notes = result.notes().get(file.fileId());
            if (notes != null) {
                verdicts.put(file.fileId(), verdict(candidate.file(), notes, contract));
            }
        }
        return verdicts;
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

    /** Rows that count already can't be held, so their file only stays amber. In a series, a correction can. */
    private Verdict verdict(LandedFile file, List<Message> notes, DatasetContract contract) throws IOException {
        List<Message> reasons = notes.stream().filter(Unusual::isReason).toList();
        boolean hasSeries = contract.series().isPresent();
        boolean waits = !reasons.isEmpty()
                && (contract.fileRules().unusual() == UnusualFile.HOLD
                        || (hasSeries && reasons.stream().anyMatch(GrossReasons::isGross)))
                && storedBefore(file)
                        .map(before -> hasSeries
                                && !before.corrections().equals(file.corrections())
                                && Unusual.of(before).stream().noneMatch(GrossReasons::isGross))
                        .orElse(true);
        return new Verdict(
                notes,
                waits
                        ? Optional.of(
                                new UnreadableFileException(Unusual.question(file.file(), reasons)).failure(STAGE))
                        : Optional.empty());
    }

    private Compared compare(
            Manifest manifest, DatasetContract contract, List<Candidate> files, Collection<Compared> known)
            throws IOException {
        // By identity, since the baseline checks the same instances for each file.
        Set<FileRef> ended = Collections.newSetFromMap(new IdentityHashMap<>());
        ended.addAll(commits.read(
                contract.dataset(),
                state -> known.stream()
                        .flatMap(unit -> unit.usual().stream())
                        .map(Profile::file)
                        .filter(file -> hasEnded(state, file))
                        .toList()));
        Baseline baseline = new Baseline(file -> !ended.contains(file));
        known.stream()
                .flatMap(unit -> unit.usual().stream())
                .map(file -> file.underTodaysName(contract.senders()))
                .sorted(Profile.ORDER)
                .forEach(baseline::add);
        Map<String, List<Message>> notes = new HashMap<>();
        List<Profile> usual = new ArrayList<>();
        for (Candidate candidate : files.stream()
                .sorted(Comparator.comparing(Candidate::profile, Profile.ORDER))
                .toList()) {
            Profile profile = candidate.profile();
            List<Message> found = notes(candidate, baseline, contract);
            if (!found.isEmpty()) {
                notes.put(profile.file().fileId(), found);
            }
            if (found.isEmpty() || !Unusual.isReason(found.get(0))) {
                usual.add(profile);
                baseline.add(profile);
            }
        }
        return new Compared(manifest.landedAt(), notes, usual);
    }

    /** Without corrections, processing a file again raises no new doubt about it, and ends one only if its values may have changed. */
    private List<Message> notes(Candidate candidate, Baseline baseline, DatasetContract contract) throws IOException {
        Profile profile = candidate.profile();
        Optional<LedgerEntry> before = storedBefore(candidate.file());
        if (before.isEmpty()) {
            return Comparison.notes(profile, baseline.peersOf(profile), contract);
        }
        List<Message> reasons = Unusual.of(before.get()).stream()
                .filter(reason -> !DOUBTS.contains(reason.code()))
                .toList();
        if (reasons.isEmpty()
                && !before.get().corrections().equals(candidate.file().corrections())
                && 2 * before.get().rows().stored() > candidate.rows().stored()) {
            // Its peers include the file as it was, so only what the correction brings is unusual.
            return Comparison.notes(profile, baseline.peersOf(profile), contract);
        }
        boolean wasUsual = reasons.isEmpty() && Unusual.answer(before.get()).isEmpty();
        if (wasUsual && 2 * before.get().rows().stored() > candidate.rows().stored()) {
            return List.of();
        }
        List<Profile> others = baseline.peersOf(profile).stream()
                .filter(peer -> !peer.file().fileId().equals(profile.file().fileId()))
                .toList();
        List<Message> found = Comparison.notes(profile, others, contract);
        long earlier = others.stream()
                .filter(peer -> Profile.ORDER.compare(peer, profile) < 0)
                .count();
        boolean mayEnd = earlier >= Baseline.MIN_FILES && !isReadAlike(before.get(), candidate.file(), contract);
        return mayEnd || found.stream().anyMatch(Unusual::isReason) ? found : reasons;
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

    /** The entry by which rows of the same content count. */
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

    /** A generation that is being sealed has not ended, nor has one whose rows later files of its series displace. */
    private static boolean hasEnded(DatasetState state, FileRef file) {
        return state.place(file.fileId())
                        .filter(place -> place.file().generation() >= file.generation())
                        .isPresent()
                && accepted(state, file).noneMatch(rows -> rows.file().equals(file));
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
