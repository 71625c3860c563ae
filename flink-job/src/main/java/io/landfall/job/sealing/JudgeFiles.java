package io.landfall.job.sealing;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.PreprocessStep;
import io.landfall.contract.form.saved.FormStore;
import io.landfall.contract.internal.check.CheckList;
import io.landfall.contract.internal.comparison.AddedConditions;
import io.landfall.contract.internal.history.Version;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.internal.series.SeriesRules;
import io.landfall.contract.ledger.LedgerEntry;
import io.landfall.contract.ledger.LedgerEntry.Failure;
import io.landfall.contract.ledger.Part;
import io.landfall.contract.ledger.RangeResult;
import io.landfall.contract.ledger.Unusual;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.TableLayout;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.history.unusual.BrokenRules;
import io.landfall.job.event.OversizedNote;
import io.landfall.job.landing.generation.FileHistory;
import io.landfall.job.ledger.Reprocessing;
import io.landfall.job.unusual.FindUnusual;
import io.landfall.reading.check.FileChecks;
import io.landfall.reading.check.UnstoredRows;
import io.landfall.reading.date.FileDates;
import io.landfall.reading.landed.LandedFile;
import io.landfall.reading.layout.Findings;
import io.landfall.rows.hdfs.Hdfs;
import io.landfall.rows.hdfs.PinnedContracts;
import io.landfall.rows.manifest.Corrections;
import io.landfall.rows.manifest.Manifest;
import io.landfall.rows.storage.FileResult;
import io.landfall.rows.storage.Footers;
import io.landfall.rows.storage.HeldParts;
import io.landfall.rows.stored.EmptyColumn;
import io.landfall.rows.validation.RuleScreen;
import io.landfall.totals.mark.SavedMarks;
import io.landfall.totals.verdict.RunVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Judges each file of a unit for itself: whether its rows balance, and whether it is within its contract's limits. */
final class JudgeFiles {

    private final Hdfs hdfs;
    private final FileHistory history;
    private final PinnedContracts contracts;
    private final FindUnusual comparison;
    private final SavedMarks marks;

    JudgeFiles(Hdfs hdfs) {
        this.hdfs = hdfs;
        this.history = new FileHistory(hdfs);
        this.contracts = new PinnedContracts(hdfs);
        this.comparison = new FindUnusual(hdfs);
        this.marks = new SavedMarks(new FormStore(hdfs));
    }

    /**
     * The ledger entries of a unit's files.
     *
     * @param results by file id; of files that don't go on there are none
     */
    List<LedgerEntry.Builder> entries(Manifest manifest, Map<String, FileResult> results) throws IOException {
        DatasetContract contract = contract(manifest);
        List<String> steps = steps(contract);
        Footers footers = new Footers(hdfs);
        footers.readAhead(results.values().stream()
                .flatMap(result -> result.ranges().stream())
                .flatMap(range -> range.parts().stream())
                .toList());
        List<LedgerEntry.Builder> entries = new ArrayList<>();
        for (LandedFile file : manifest.files()) {
            LedgerEntry.Builder entry = manifest.entry(file);
            if (file.goesOn()) {
                FileResult none = new FileResult(file.file(), List.of(), List.of());
                judge(
                        entry,
                        file,
                        results.getOrDefault(file.file().fileId(), none),
                        contract,
                        manifest.answers(),
                        footers);
                entry.steps(steps);
            }
            entries.add(entry);
        }
        compare(manifest, results, entries, footers);
        return entries;
    }

    private static List<String> steps(DatasetContract contract) {
        List<String> steps = new ArrayList<>();
        contract.preprocess().forEach(step -> steps.add(name(step)));
        contract.sql().ifPresent(any -> steps.add("sql"));
        if (!AddedConditions.of(contract).formulas().isEmpty()) {
            steps.add(Version.Stored.FILTER);
        }
        return steps;
    }

    /** Notes what is unusual about the files that have passed everything else. Entries are in the manifest's order. */
    private void compare(
            Manifest manifest, Map<String, FileResult> results, List<LedgerEntry.Builder> entries, Footers footers)
            throws IOException {
        List<FindUnusual.Candidate> candidates = new ArrayList<>();
        for (int place = 0; place < entries.size(); place++) {
            LandedFile file = manifest.files().get(place);
            LedgerEntry.Builder entry = entries.get(place);
            Optional.ofNullable(results.get(file.file().fileId()))
                    .flatMap(FileResult::figures)
                    .filter(figures -> entry.isSealed() && figures.sampled() > 0)
                    .ifPresent(figures -> candidates.add(new FindUnusual.Candidate(file, entry.rows(), figures)));
        }
        Map<String, FindUnusual.Verdict> verdicts = comparison.judge(manifest, contract(manifest), candidates);
        Optional<Reprocessing> following =
                Reprocessing.of(hdfs, manifest.unit()).filter(again -> again.follows() && !again.confirms());
        if (following.isPresent()) { // its rows count already, and stay as usual or unusual as they were
            verdicts = Map.of(
                    manifest.unit().file().fileId(),
                    new FindUnusual.Verdict(
                            following.get().source().codedNotes().stream()
                                    .filter(Unusual::isReason)
                                    .toList(),
                            Optional.empty(),
                            following.get().source().checks().stream()
                                    .filter(check -> check.kind() == Check.Kind.USUAL
                                            || check.kind() == Check.Kind.COLUMNS_CONTINUE
                                            || check.kind() == Check.Kind.DATE_AND_SENDER)
                                    .toList()));
        }
        for (int place = 0; place < entries.size(); place++) {
            LandedFile file = manifest.files().get(place);
            FindUnusual.Verdict verdict = verdicts.get(file.file().fileId());
            if (verdict != null) {
                LedgerEntry.Builder entry = entries.get(place);
                LedgerEntry judged = entry.build();
                entry.codedNotes(Stream.concat(verdict.notes().stream(), judged.codedNotes().stream())
                        .distinct()
                        .toList());
                if (verdict.failure().isPresent()) {
                    fail(entry, verdict.failure().get(), file, judged.ranges(), footers);
                } else if (!judged.checks().isEmpty()) {
                    entry.checks(Check.combined(Stream.concat(judged.checks().stream(), verdict.checks().stream())
                            .toList()));
                }
            }
        }
    }

    /** The contract that a unit landed under. */
    DatasetContract contract(Manifest manifest) throws IOException {
        return contracts.of(manifest.unit().dataset(), manifest.contractSha256());
    }

    private void judge(
            LedgerEntry.Builder entry,
            LandedFile file,
            FileResult result,
            DatasetContract contract,
            Map<String, String> answers,
            Footers footers)
            throws IOException {
        entry.ranges(result.ranges());
        List<Message> notes = new ArrayList<>(file.codedNotes());
        boolean isConfirmed = Unusual.FINE.equals(answers.get(Unusual.questionId(file.file())));
        notes.addAll(BrokenRules.notes(contract, result.warnings(), isConfirmed));
        notes.removeIf(note -> RunVerdict.isNote(note) || CheckList.isReason(note));
        if (result.failure().isEmpty()) {
            notes.addAll(Corrections.read(hdfs, file.corrections())
                    .notes(contract, result.findings().orElse(Findings.NONE).replaced()));
        }
        contract.arrival()
                .largestFile()
                .filter(most -> file.bytes() > most)
                .ifPresent(most -> notes.add(0, OversizedNote.of(file.bytes(), most)));
        Optional<Failure> question = Optional.empty();
        FileChecks audit = FileChecks.NONE;
        try {
            Findings findings = result.findings().orElse(Findings.NONE);
            Map<String, String> all = new HashMap<>(answers);
            Optional<TableLayout> layout = file.layout();
            if (layout.isPresent()) {
                all.putAll(layout.get().answers());
                layout = Optional.of(findings.judge(layout.get(), file.header(), contract, notes::add));
                entry.layout(layout);
            }
            audit = FileChecks.of(
                    contract, layout, findings.audited(), findings.unstored().orElse(UnstoredRows.NONE), entry.rows());
            notes.addAll(findings.lostDigits(contract));
            findings.judgeZeros(contract, all, notes::add);
        } catch (UnreadableFileException e) {
            question = Optional.of(e.failure("sealing"));
        }
        Optional<Failure> failure = Balance.problem(file, result.ranges(), footers)
                .map(JudgeFiles::unbalanced)
                .or(result::failure);
        if (failure.isEmpty()) {
            failure = question.or(() -> FileLimits.problem(contract.fileRules(), entry.rows(), result.firstRejects()));
        }
        if (failure.isEmpty()) {
            failure = undated(contract, result);
        }
        if (failure.isEmpty()) { // first, since an event has only the first notes
            entry.checks(audit.checks()).statement(audit.statement());
            notes.addAll(0, isConfirmed ? List.of() : audit.reasons());
            expected(contract).noteIn(notes, file.parameters(), isConfirmed);
            RunVerdict.of(result.warnings()).ifPresent(run -> notes.add(0, run.note()));
        }
        entry.codedNotes(notes);
        if (failure.isPresent()) {
            fail(entry, failure.get(), file, result.ranges(), footers);
        } else {
            entry.firstRejects(result.firstRejects()).supersedes(history.sealedBefore(file.file()));
        }
    }

    private ExpectedParameters expected(DatasetContract contract) throws IOException {
        return ExpectedParameters.of(
                contract, Recording.of(contract).isPresent() ? marks.of(contract.dataset()) : List.of());
    }

    private void fail(
            LedgerEntry.Builder entry, Failure why, LandedFile file, List<RangeResult> ranges, Footers footers)
            throws IOException {
        entry.failed(why).firstRejects(List.of()).supersedes(Optional.empty());
        if (hasOwnParts(file, ranges, footers)) {
            entry.ranges(HeldParts.hold(hdfs, ranges));
        }
    }

    private static boolean hasOwnParts(LandedFile file, List<RangeResult> ranges, Footers footers) throws IOException {
        for (RangeResult range : ranges) {
            for (Part part : range.parts()) {
                if (part.kind() == Part.Kind.CURATED && !footers.isOf(part, file.file())) {
                    return false;
                }
            }
        }
        return true;
    }

    private Optional<Failure> undated(DatasetContract contract, FileResult result) throws IOException {
        Optional<String> time = contract.series()
                .filter(series -> series.date() == SeriesRules.DateSource.ROWS)
                .flatMap(series -> contract.overview().time());
        if (time.isEmpty() || !lacksDates(contract, result, time.get())) {
            return Optional.empty();
        }
        Message why = Message.of("date.no-rows").with("column", contract.titleOf(time.get()));
        return Optional.of(new Failure("sealing", FileDates.REASON, why));
    }

    /** Rows that SQL has written have no summary, but parts of their own. */
    private boolean lacksDates(DatasetContract contract, FileResult result, String time) throws IOException {
        if (result.summary().isPresent()) {
            return result.summary().get().lacksDates();
        }
        List<String> parts = result.ranges().stream()
                .flatMap(range -> range.parts().stream())
                .filter(part -> part.kind() == Part.Kind.CURATED)
                .map(Part::path)
                .distinct()
                .toList();
        return RuleScreen.needsSql(contract) && EmptyColumn.isIn(hdfs, parts, time);
    }

    private static Failure unbalanced(Message problem) {
        return new Failure(
                "sealing", "unbalanced", Message.of("file.unbalanced").with("problem", problem));
    }

    private static String name(PreprocessStep step) {
        if (step instanceof PreprocessStep.SkipRows skip) {
            return "skipRows " + skip.column() + " = " + skip.equalTo();
        }
        PreprocessStep.Scale scale = (PreprocessStep.Scale) step;
        return "scale " + scale.column() + " × " + scale.factor().toPlainString() + " + "
                + scale.offset().toPlainString();
    }
}
