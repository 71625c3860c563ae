package io.landfall.deployer.status;

import static io.landfall.contract.internal.history.FileStatus.AMBER;
import static io.landfall.contract.internal.history.FileStatus.WAITS;

import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.History;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.upgrade.audit.AuditList;
import io.landfall.contract.internal.upgrade.audit.LateAudits;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.ledger.FileOutcome;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerFiles;
import io.landfall.contract.reading.Question;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The files of one dataset. Its state says what counts and what is asked; the entries add how each file was read.
 *
 * @param entries the newest one of each file that is of interest
 */
public record DatasetFiles(DatasetState state, List<LedgerEntry> entries) {
    public DatasetFiles {
        entries = List.copyOf(entries);
    }

    /** Reads the state after the entries, so that it is not older than they are. */
    public static DatasetFiles of(LedgerFiles files, String dataset, List<LedgerEntry> entries) throws IOException {
        return new DatasetFiles(History.read(files, dataset).state(), entries);
    }

    /** What the late audit reports of them, if anything. */
    Optional<AuditList> audited(LedgerFiles files) throws IOException {
        if (entries.isEmpty()) {
            return Optional.empty();
        }
        String dataset = entries.get(0).file().dataset();
        return Optional.of(LateAudits.read(files, dataset).list(dataset, state)).filter(AuditList::hasNews);
    }

    /** What became of the file of an entry. */
    FileStatus status(LedgerEntry entry) {
        FileStatus read = LedgerReader.status(entry);
        Optional<Place> place = place(entry);
        if (place.isEmpty()) {
            return read;
        }
        var status = state.status(place.get());
        String stage = switch (status) {
            case WAITS -> "waiting";
            case COUNTS, AMBER -> entry.duplicateOf().isPresent() ? read.stage() : "sealed";
            default -> entry.question().isPresent() ? "withdrawn" : read.stage();
        };
        Optional<String> message = state.version(place.get().version())
                .filter(held -> status == WAITS && place.get().outcome() == Place.Outcome.READ)
                .flatMap(held -> held.decision().doubt())
                .map(doubt -> "an answer: " + doubt.text().english())
                .or(() -> read.message().filter(any -> stage.equals(read.stage())));
        List<Version> versions = state.versionsAt(read.fileId());
        boolean isAmber = status != WAITS && versions.stream().anyMatch(version -> state.status(version) == AMBER);
        return new FileStatus(
                read.dataset(),
                read.fileId(),
                read.generation(),
                read.name(),
                stage,
                read.rows(),
                message,
                Optional.of(new FileStatus.Current(
                        isAmber && stage.equals("sealed") ? AMBER : status,
                        versions.stream().mapToLong(state::rows).sum(),
                        place.get().gone())));
    }

    /** Empty while the state lacks the entry. */
    private Optional<Place> place(FileOutcome entry) {
        return state.place(entry.file().fileId())
                .filter(place -> place.file().generation() >= entry.file().generation());
    }

    /** The questions that files with some ids wait with. */
    public List<OpenQuestion> questions(Predicate<String> fileIds) {
        List<LedgerEntry> unread = entries.stream()
                .filter(entry -> fileIds.test(entry.file().fileId()))
                .filter(entry -> place(entry)
                        .map(place -> place.outcome() == Place.Outcome.ASKS)
                        .orElse(true))
                .toList();
        return Stream.concat(OpenQuestion.among(unread).stream(), doubted(Decision.Status.WAITING, fileIds))
                .toList();
    }

    /** The questions about files with some ids whose rows count meanwhile. */
    public List<OpenQuestion> doubts(Predicate<String> fileIds) {
        return doubted(Decision.Status.ACCEPTED, fileIds).toList();
    }

    private Stream<OpenQuestion> doubted(Decision.Status status, Predicate<String> fileIds) {
        return state.doubted().stream()
                .filter(version -> version.status() == status && fileIds.test(version.path()))
                .sorted(Comparator.comparing(Version::name))
                .map(this::question);
    }

    private OpenQuestion question(Version version) {
        Question question = version.decision().doubt().orElseThrow().question();
        FileRef file = state.place(version.path())
                .map(Place::file)
                .orElse(version.stored().file());
        return new OpenQuestion(file.dataset(), question.id(), question.text().english(), question, List.of(file));
    }
}
