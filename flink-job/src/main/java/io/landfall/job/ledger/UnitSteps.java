package io.landfall.job.ledger;

import io.landfall.contract.answer.LastingAnswers;
import io.landfall.contract.internal.answer.LastingDoubts;
import io.landfall.contract.internal.history.Change;
import io.landfall.contract.internal.history.DatasetState;
import io.landfall.contract.internal.history.Decision;
import io.landfall.contract.internal.history.Doubt;
import io.landfall.contract.internal.history.Place;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.layout.FileRef;
import io.landfall.contract.layout.Layout;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Status;
import io.landfall.contract.message.Message;
import io.landfall.history.comparison.Comparing;
import io.landfall.history.decision.Decide;
import io.landfall.history.decision.Step;
import io.landfall.job.ledger.entry.Entries;
import io.landfall.job.ledger.entry.StateAfter;
import io.landfall.job.ledger.entry.Verdicts;
import io.landfall.job.ledger.form.CheckedForms;
import io.landfall.rows.hdfs.Hdfs;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the files of a unit into the steps of one change. */
final class UnitSteps {
    private final Hdfs hdfs;
    private final Comparing under;
    private final DatasetState state;
    private final KnownContent content;

    record Decided(Change change, List<LedgerEntry> entries) {}

    UnitSteps(Hdfs hdfs, Comparing under, DatasetState state) {
        this.hdfs = hdfs;
        this.under = under;
        this.state = state;
        this.content = new KnownContent(under.contract());
    }

    Decided decide(ClosedUnit closed, CheckedForms forms) throws IOException {
        LastingAnswers answers = LastingAnswers.read(hdfs, closed.unit().dataset());
        Optional<Reprocessing> again = Reprocessing.of(hdfs, closed.unit());
        Change.Cause cause = again.isPresent()
                ? again.get().cause(hdfs, closed)
                : new Change.Cause(Change.Kind.ARRIVAL, closed.unit().id(), closed.at(), "", Message.NONE, 0);
        List<LedgerEntry> checked = forms.checked(closed.entries(), under, state);
        if (again.isPresent() && checked.get(0).status() == Status.SEALED) {
            return reprocessed(again.get(), checked.get(0), cause, answers);
        }
        List<LedgerEntry> entries = withFailedTwins(checked);
        List<Step> steps = new ArrayList<>();
        Map<String, Version> arriving = new HashMap<>();
        for (LedgerEntry entry : entries) {
            if (entry.status() == Status.SEALED) {
                arriving.put(entry.file().key(), version(entry));
            } else if (entry.status() != Status.DUPLICATE) {
                steps.add(close(entry));
            }
        }
        arriving.values().stream()
                .sorted(under.rules().order())
                .forEach(version -> steps.addAll(arrive(version, answers, false)));
        for (LedgerEntry entry : entries) {
            entry.duplicateOf().ifPresent(key -> {
                Optional<Version> known = arriving.containsKey(key) ? known(arriving.get(key)) : repeated(entry, key);
                steps.add(new Step.Repeat(
                        entry.file(),
                        entry.unit(),
                        entry.modified(),
                        known.map(Version::id).orElse(key)));
            });
        }
        return decided(under.change(state, cause, steps), entries);
    }

    /** The steps for an entry whose change is lost. What only followed an answer or an undo decides nothing. */
    List<Step> again(LedgerEntry entry, LastingAnswers answers) throws IOException {
        FileRef file = entry.file();
        if (Entries.hasRows(entry)) {
            Version fresh = version(entry);
            Optional<Version> held = state.place(file.fileId())
                    .flatMap(place -> state.version(place.version()))
                    .filter(version -> version.path().equals(file.fileId())
                            && version.stored().sha256().equals(entry.sha256())
                            && version.status() != Decision.Status.ERASED);
            return held.isPresent() ? List.of(new Step.Reread(held.get().id(), fresh)) : arrive(fresh, answers, false);
        }
        Optional<Version> repeated = entry.duplicateOf().flatMap(key -> repeated(entry, key));
        if (repeated.isPresent()) {
            return List.of(new Step.Repeat(
                    file, entry.unit(), entry.modified(), repeated.get().id()));
        }
        if (entry.status() == Status.WITHDRAWN && hdfs.exists(Layout.withdrawn(file))) {
            return List.of(new Step.Withdraw(file.fileId()), close(entry));
        }
        boolean wasRefused = entry.failure()
                        .filter(why -> why.reason().equals(Entries.refused().reason()))
                        .isPresent()
                && state.versionsAt(file.fileId()).stream()
                        .anyMatch(version -> version.status() == Decision.Status.WAITING);
        boolean follows = entry.status() == Status.WITHDRAWN || Entries.asksDoubt(entry) || wasRefused;
        return List.of(follows ? new Step.Close(file, entry.unit(), Place.Outcome.READ) : close(entry));
    }

    private Decided decided(Change change, List<LedgerEntry> entries) throws IOException {
        return new Decided(change, new Verdicts(hdfs, under, state, change).of(entries));
    }

    /** A file that was not read since its unit has the same bytes fails if those did. */
    private static List<LedgerEntry> withFailedTwins(List<LedgerEntry> entries) {
        Map<String, LedgerEntry.Failure> failures = new HashMap<>();
        entries.forEach(entry ->
                entry.failure().ifPresent(why -> failures.put(entry.file().key(), why)));
        return entries.stream()
                .map(entry -> entry.duplicateOf()
                        .map(failures::get)
                        .map(why -> Entries.copy(entry)
                                .codedNotes(List.of())
                                .failed(why)
                                .build())
                        .orElse(entry))
                .toList();
    }

    private Optional<Version> repeated(LedgerEntry entry, String key) {
        return state.versionsWith(entry.sha256()).stream()
                .filter(version -> version.stored().file().key().equals(key))
                .findFirst()
                .or(() -> content.repeated(state, entry.file(), entry.sha256(), entry.companions()));
    }

    private Version version(LedgerEntry entry) throws IOException {
        return content.named(state, Version.of(entry, under.facts(entry)));
    }

    private Optional<Version> known(Version version) {
        Version.Stored stored = version.stored();
        return Decide.known(
                state,
                under.rules(),
                new Decide.Sighting(
                        stored.file(),
                        stored.sha256(),
                        stored.variant(),
                        version.sender(),
                        version.facts().date()));
    }

    private List<Step> arrive(Version version, LastingAnswers answers, boolean isOrdered) {
        return known(version)
                .filter(known -> KnownContent.returns(state, version.stored().file(), known))
                .map(known -> List.of(new Step.Reread(known.id(), version), putBack(known, version)))
                .orElseGet(() -> List.of(new Step.Arrive(version, lasting(answers, version), isOrdered)));
    }

    static Step putBack(Version known, Version fresh) {
        return new Step.Repeat(fresh.stored().file(), fresh.stored().unit(), fresh.modified(), known.id());
    }

    private Decided reprocessed(Reprocessing again, LedgerEntry judged, Change.Cause cause, LastingAnswers answers)
            throws IOException {
        LedgerEntry entry = Reprocessing.withoutEarlierVerdicts(judged);
        Optional<Version> known = again.version(state, entry);
        if (again.isOutdated(known)) {
            return decided(under.change(state, cause, List.of(close(entry))), List.of(entry));
        }
        if (known.isEmpty() && again.isRefused()) {
            LedgerEntry refused = Entries.copy(judged).failed(Entries.refused()).build();
            return decided(under.change(state, cause, List.of(close(refused))), List.of(refused));
        }
        Version fresh = version(entry);
        List<Step> steps = new ArrayList<>(
                known.isPresent() ? again.steps(state, known.get(), fresh) : arrive(fresh, answers, true));
        if (known.isPresent() && again.order().command().startsWith(KeepCorrections.COMMAND)) {
            steps.add(new Step.Review(known.get().id(), lasting(answers, known.get())));
        }
        Change change = under.change(state, cause, steps);
        StateAfter after = new StateAfter(state, change);
        if (steps.addAll(after.storedIn(entry)
                .map(version -> again.answersAboutFiles(state, version))
                .orElse(List.of()))) {
            change = under.change(state, cause, steps);
        }
        return decided(change, List.of(entry));
    }

    static Step close(LedgerEntry entry) {
        return new Step.Close(entry.file(), entry.unit(), Place.Outcome.of(entry));
    }

    static Map<Doubt.Topic, Doubt.Answer> lasting(LastingAnswers answers, Version version) {
        return LastingDoubts.of(answers, version.name(), version.sender());
    }
}
