package io.landfall.report.query.run;

import io.landfall.contract.dataset.Column;
import io.landfall.contract.internal.history.FileStatus;
import io.landfall.contract.internal.recording.ExpectedParameters;
import io.landfall.contract.internal.recording.Recording;
import io.landfall.contract.message.Message;
import io.landfall.contract.message.Phrases;
import io.landfall.report.ledger.SourceFile;
import io.landfall.report.query.source.Labels;
import io.landfall.report.query.source.ReportRows;
import io.landfall.report.query.source.ReportSource;
import io.landfall.totals.verdict.RunVerdict;
import io.landfall.totals.verdict.Verdict;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;

/** What the ledger says of the runs of a report: the rows of {@code run_summary}, {@code run_verdicts} and {@code run_notes}. */
record RunSummary(ReportSource source, List<SourceFile> runs) {
    static final String COLUMNS =
            "language STRING, clock STRING, time_unit STRING, duration_unit STRING, runs INT, files STRING,"
                    + " first_day DATE, last_day DATE, verdicts STRING, outdated STRING, dateless STRING, left_out STRING, doubts STRING";
    static final String VERDICT_COLUMNS =
            "_file_id STRING, run_no INT, file STRING, day DATE, verdict STRING, shown STRING, reasons STRING";
    static final String NOTE_COLUMNS = "_file_id STRING, file STRING, note STRING";

    private static final int MAX_FILES = 10;

    /** Further channels that are not shown are only counted. */
    private static final int MAX_CHANNELS = 5;

    Row whole() {
        List<LocalDate> days = runs.stream()
                .flatMap(run -> source.runDate(run.entry()).stream())
                .sorted()
                .toList();
        Message seconds = Message.of("run-report.seconds");
        String zone = source.column(ReportRows.TIME).filter(Recording::isNumber).isPresent() ? ", UTC" : "";
        String clock = source.hasUndatedTimes() ? "time of day" : "timestamp";
        return RowFactory.create(
                source.language(),
                source.isElapsed() ? "elapsed" : clock,
                source.isElapsed() ? ", " + text(seconds) : zone,
                ", " + text(source.isElapsed() ? seconds : Message.of("run-report.hours")),
                runs.size(),
                text(names(any -> true).orElse(Message.NONE)),
                days.isEmpty() ? null : days.get(0),
                days.isEmpty() ? null : days.get(days.size() - 1),
                counts(),
                names(new RunSteps(source)::isOutdated)
                        .map(files -> text(Message.of("run-report.outdated").with("files", files)))
                        .orElse(""),
                names(run -> !days.isEmpty() && source.runDate(run.entry()).isEmpty())
                        .map(files -> text(Message.of("run-report.dateless").with("files", files)))
                        .orElse(""),
                leftOut(),
                doubts());
    }

    /** What the verdicts on the first page do not show. The date of a run that is not read yet is unknown, so each period names it. */
    private String doubts() {
        List<String> open = Stream.of(
                        source.files().underway().stream(),
                        source.files().all().stream()
                                .filter(file -> file.status() == FileStatus.WAITS)
                                .map(SourceFile::name),
                        source.entries().stream()
                                .filter(file -> file.status() == FileStatus.FAILED)
                                .map(SourceFile::name))
                .flatMap(names -> names)
                .filter(source.extent().chooses())
                .distinct()
                .sorted()
                .toList();
        List<Message> doubts = new ArrayList<>();
        if (!open.isEmpty()) {
            doubts.add(Message.of("run-report.open").with("files", Phrases.first(open, MAX_FILES)));
        }
        source.undatedRuns().ifPresent(doubts::add);
        runs.stream().flatMap(this::parameterProblems).limit(MAX_FILES).forEach(doubts::add);
        if (runs.size() == 1) {
            shortness(runs.get(0)).ifPresent(doubts::add);
        } else {
            names(run -> shortness(run).isPresent())
                    .ifPresent(
                            files -> doubts.add(Message.of("run-report.short").with("files", files)));
        }
        return doubts.stream().map(this::text).collect(Collectors.joining(" "));
    }

    private Stream<Message> parameterProblems(SourceFile run) {
        return run.entry().codedNotes().stream()
                .filter(ExpectedParameters::isProblem)
                .map(note -> runs.size() == 1
                        ? note
                        : Message.of("run-report.of-run")
                                .with("file", run.label())
                                .with("problem", note));
    }

    private Optional<Message> shortness(SourceFile run) {
        return run.version().flatMap(source.files().usualLength()::remarkOn);
    }

    private Optional<Message> names(Predicate<SourceFile> isMeant) {
        List<String> names =
                runs.stream().filter(isMeant).map(SourceFile::label).toList();
        return names.isEmpty() ? Optional.empty() : Optional.of(Phrases.first(names, MAX_FILES));
    }

    private String counts() {
        Map<Verdict, Long> counts = runs.stream()
                .collect(Collectors.groupingBy(run -> verdict(run).verdict(), TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(count -> text(count.getKey().inWords()) + (runs.size() == 1 ? "" : " – " + count.getValue()))
                .collect(Collectors.joining(", "));
    }

    private String leftOut() {
        List<Column> shown = source.channels();
        List<Column> all = source.allChannels();
        List<String> others = all.stream()
                .filter(channel -> !shown.contains(channel))
                .map(channel -> new Labels(source).of(channel).title())
                .toList();
        if (others.size() > MAX_CHANNELS) {
            return text(Message.of("run-report.shown")
                    .with("count", all.size() - others.size())
                    .with("all", all.size()));
        }
        return others.isEmpty()
                ? ""
                : text(Message.of("run-report.left-out")
                        .with("count", others.size())
                        .with("all", all.size())
                        .with("channels", Phrases.first(others, MAX_CHANNELS)));
    }

    List<Row> verdicts() {
        List<Row> rows = new ArrayList<>();
        for (SourceFile run : runs) {
            RunVerdict verdict = verdict(run);
            rows.add(RowFactory.create(
                    run.id(),
                    rows.size() + 1,
                    run.label(),
                    source.runDate(run.entry()).orElse(null),
                    verdict.verdict().word(),
                    text(verdict.verdict().inWords()),
                    text(reasons(verdict))));
        }
        return rows;
    }

    private static Message reasons(RunVerdict run) {
        return run.verdict() == Verdict.PASS && run.reasons().isEmpty() ? Message.of("run-report.held") : run.reasons();
    }

    List<Row> notes() {
        return runs.stream()
                .flatMap(run -> run.entry().codedNotes().stream()
                        .filter(note -> !RunVerdict.isNote(note))
                        .map(note -> RowFactory.create(run.id(), run.label(), text(note))))
                .toList();
    }

    private static RunVerdict verdict(SourceFile run) {
        return RunVerdict.of(run.entry().codedNotes()).orElse(RunVerdict.NO_LIMITS);
    }

    private String text(Message message) {
        return message.in(source.language());
    }
}
