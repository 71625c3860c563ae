package io.landfall.drafting.draft;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.dataset.ReportBinding;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.column.DraftColumns;
import io.landfall.drafting.column.DraftDoubts;
import io.landfall.drafting.column.DraftHeaders;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.column.WordForNumber;
import io.landfall.drafting.column.WrittenOffsets;
import io.landfall.drafting.sample.DraftAsker;
import io.landfall.drafting.sample.FileKind;
import io.landfall.drafting.sample.FileSample;
import io.landfall.drafting.sample.FoundRun;
import io.landfall.drafting.sample.FoundTable;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.Stated;
import io.landfall.drafting.series.DraftDates;
import io.landfall.drafting.series.DraftKey;
import io.landfall.drafting.series.DraftSeries;
import io.landfall.drafting.series.SeenFile;
import io.landfall.drafting.total.DraftForm;
import io.landfall.drafting.total.DraftSigns;
import io.landfall.drafting.total.SummedColumns;
import io.landfall.drafting.value.ColumnDraft;
import io.landfall.drafting.value.PastYears;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.layout.TitleUnit;
import io.landfall.reading.layout.UnreadValues;
import io.landfall.reading.question.DraftQuestions;
import java.io.IOException;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Drafts the contract for files that have one kind of table. */
final class TableDraft {
    private static final int MAX_MONTHLY_ROWS = 100_000;
    private static final int MIN_PERIODS = 3;

    private TableDraft() {}

    /**
     * The draft, without trials. The first file gives the declared spelling. The samples can't be used again.
     *
     * @param title empty: taken from the first file's name
     */
    static ContractDraft of(List<FileSample> samples, String dataset, String title, Questions questions)
            throws IOException {
        return SectionsDraft.fits(samples)
                ? SectionsDraft.of(samples, dataset, title, questions)
                : ofOneTable(samples, dataset, title, questions);
    }

    static ContractDraft ofOneTable(List<FileSample> samples, String dataset, String title, Questions questions)
            throws IOException {
        DraftDates.settleOrder(samples);
        DraftAsker asker = new DraftAsker(questions);
        List<FileSample> files = answered(samples, asker, questions);
        DraftHeaders.dropGroups(files);
        WordForNumber.settle(files, questions);
        DraftColumns columns = new DraftColumns(files, questions, new Decisions(Map.of(), asker));
        FoundTable first = files.get(0).found();
        Set<String> open = new TreeSet<>(asker.open());
        if (first.dialect().delimiter() == ';' && columns.lacksDecimalSign()) {
            open.add(Question.Kind.DECIMAL.topic(""));
        }
        if (DraftDoubts.staysOpen(files.get(0), questions)) {
            open.add(UnreadValues.TOPIC);
        }
        List<ColumnDraft> found = columns.drafts(first);
        Optional<DraftRecording> recording = DraftRecording.of(files, columns, found, questions);
        List<ColumnDraft> drafts = recording.map(DraftRecording::columns).orElse(found);
        DraftWriter writer = new DraftWriter(
                files.stream().map(file -> FileKind.of(file.name())).toList(),
                first,
                TitleUnit.usual(files.stream()
                        .map(file -> file.found().titles().values())
                        .toList()),
                columns.withNotation(first.dialect()),
                open,
                files.stream()
                        .map(FileSample::companions)
                        .filter(companions -> !companions.isEmpty())
                        .findFirst()
                        .orElse(List.of()),
                recording);
        SummedColumns sums = new SummedColumns(drafts, columns, files, questions.stated());
        DatasetContract plain = DraftYaml.read(
                sums.withStatedSums(writer.write(dataset, title, drafts, columns.leftOut(), Optional.empty())));
        List<SeenFile> seen =
                files.stream().map(file -> new SeenFile(file, columns, plain)).toList();
        String yaml = PastYears.declared(
                DraftYaml.edited(
                        sums.withStatedSums(writer.write(
                                dataset, title, drafts, columns.leftOut(), monthColumn(plain, seen.get(0)))),
                        WrittenOffsets.edits(files, drafts, columns)),
                drafts,
                name -> columns.in(files.get(0).tables().get(0), name),
                files.get(0).file().arrivedAt());
        Optional<String> special = recording.isPresent()
                ? recording.map(run -> run.withTime(yaml, plain))
                : DraftForm.of(yaml, plain, seen, columns);
        special.ifPresent(any -> refuseStated(plain, questions.stated()));
        String whole = special.isPresent()
                ? sums.withStatedSums(special.get())
                : DraftYaml.edited(
                        new DraftSeries(yaml, plain, seen, questions, sums::withSumsForSeries).document(),
                        new DraftSigns(drafts, columns, files).edits());
        String dated = DraftDates.withOrder(whole, files.get(0));
        Map<String, LocalDate> dates = new HashMap<>();
        seen.forEach(
                file -> file.date().ifPresent(date -> dates.put(file.sample().name(), date)));
        return new ContractDraft(
                dated,
                DraftYaml.read(dated),
                List.of(),
                List.of(),
                columns.heads(dates),
                Map.of(),
                edited -> special.isPresent() ? List.of() : DraftRules.of(edited, seen, columns));
    }

    /** Beside a Q0 or a Q5, names like Q1 are no quarters. */
    private static boolean areNumbered(List<String> periods, List<String> names) {
        return periods.stream().allMatch(name -> name.matches("(?i)q\\d+"))
                && names.stream().anyMatch(name -> name.matches("(?i)q[05]"));
    }

    /** The first table decides whether periods become rows. */
    private static List<FileSample> answered(List<FileSample> samples, DraftAsker asker, Questions questions)
            throws IOException {
        FileSample lead = samples.get(0).answered(DraftHeaders.beside(samples, samples.get(0), asker), false);
        List<String> periods = FileSample.periods(lead.found()).stream()
                .map(lead.found().names()::get)
                .toList();
        boolean unpivots = periods.size() >= MIN_PERIODS
                && lead.section().isEmpty()
                && !areNumbered(periods, lead.found().names())
                && FoundRun.among(List.of(lead)).isEmpty()
                && !questions
                        .settle(DraftQuestions.crossTable(Phrases.first(periods, MIN_PERIODS)))
                        .equals(DraftQuestions.YES);
        List<FileSample> files = new ArrayList<>();
        for (FileSample sample : samples) {
            files.add(
                    files.isEmpty() && !unpivots
                            ? lead
                            : sample.answered(DraftHeaders.beside(samples, sample, asker), unpivots));
        }
        return files;
    }

    /** The report's column of dates, if the table is no recording, and gives a few monthly workbooks of a handy size. */
    private static Optional<String> monthColumn(DatasetContract contract, SeenFile first) {
        return contract.report()
                .filter(report -> report.form().equals(ReportBinding.TABLE_FORM)
                        && first.sample().rows() <= MAX_MONTHLY_ROWS)
                .map(report -> report.columns().get("time"))
                .filter(time -> first.span()
                        .filter(span ->
                                ChronoUnit.MONTHS.between(YearMonth.from(span.first()), YearMonth.from(span.last()))
                                        < 12)
                        .isPresent());
    }

    /** A recording or a form has its own relations. */
    private static void refuseStated(DatasetContract contract, Stated stated) {
        if (stated.series()
                        .filter(series -> series != Stated.Relation.ADDITIONS)
                        .isPresent()
                || DraftKey.stated(contract, stated)
                        .filter(key -> !key.isEmpty())
                        .isPresent()) {
            throw new InvalidEditException(Message.of("draft.series.fixed"));
        }
    }
}
