package io.landfall.drafting.series;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.edit.InvalidEditException;
import io.landfall.contract.internal.preset.SeriesDefaults;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.series.SeriesRules.Kind;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.drafting.column.DraftTotals;
import io.landfall.drafting.column.DraftYaml;
import io.landfall.drafting.sample.Questions;
import io.landfall.drafting.sample.Stated.Relation;
import io.landfall.reading.question.DraftQuestions;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Chooses the series of a draft: additions, overlapping, cumulative or snapshots. If files share rows or keys, or may be snapshots,
 * each candidate is tried on a sample and scored by the {@link SeriesSign}s. Unless one is clearly best, a question offers the results.
 */
public final class DraftSeries {
    private static final int MAX_ANSWERS = 4;

    /** So many different names of files suggest several senders. Two may be those of a file and its copy. */
    private static final int MIN_NAMES = 3;

    private final String yaml;
    private final DatasetContract contract;
    private final List<SeenFile> files;
    private final Questions questions;
    private final UnaryOperator<String> withSums;
    private final DraftSenders senders;
    private final DraftKey key;
    private final SeriesSample sample;
    private final List<FilePair> pairs;
    private final boolean hasTime;
    private final boolean hasSingleDays;

    /** Where the files have dates outside of their rows; searched only if a candidate may need that. */
    private final Optional<DateSource> dateSource;

    /** Takes the draft so far, which has the series {@code additions}. {@code withSums} gives a draft the totals that fit its series. */
    public DraftSeries(
            String yaml,
            DatasetContract contract,
            List<SeenFile> all,
            Questions questions,
            UnaryOperator<String> withSums)
            throws IOException {
        this.yaml = yaml;
        this.contract = contract;
        this.files = StrayFiles.withoutUndated(all);
        this.questions = questions;
        this.withSums = withSums;
        this.senders = DraftSenders.of(contract, files);
        this.key = DraftKey.of(contract, all, senders, questions.stated());
        this.sample = SeriesSample.of(files, senders);
        this.pairs = sample.pairs(key);
        this.hasTime = contract.overview().time().isPresent();
        this.hasSingleDays = hasTime
                && files.stream()
                        .flatMap(file -> file.span().stream())
                        .allMatch(span -> span.first().equals(span.last()));
        this.dateSource = !hasTime
                        || !pairs.isEmpty()
                        || sample.mostShareTime()
                        || questions.stated().series().isPresent()
                ? DraftDates.place(files)
                        .or(() -> hasTime || !areOfSeveralSources() ? Optional.empty() : sourceOfOnlyDate())
                : Optional.empty();
    }

    private boolean areOfSeveralSources() {
        return !senders.edits().isEmpty()
                || files.stream().map(SeenFile::family).distinct().count() >= MIN_NAMES;
    }

    /**
     * The document with series, senders and key.
     *
     * @throws InvalidEditException if the files can't relate as a person has stated
     */
    public String document() throws IOException {
        Optional<Relation> stated = questions.stated().series();
        double asSnapshots = stated.isEmpty() ? scoreOfSnapshots() : 0;
        List<SeriesCandidate> candidates = stated.isPresent() ? stated(stated.get()) : candidates(asSnapshots);
        if (candidates.size() == 1) {
            return declared(candidates.get(0));
        }
        List<SeriesResult> results = new ArrayList<>();
        for (SeriesCandidate each : candidates) {
            double evidence = switch (each.kind()) {
                case ADDITIONS -> 0;
                case SNAPSHOTS -> asSnapshots;
                case CUMULATIVE ->
                    SeriesSign.EXPECTED_SPANS.times(
                            sample.share(pairs, pair -> pair.goesOn() && pair.beginsTogether()));
                case OVERLAPPING -> SeriesSign.EXPECTED_SPANS.times(sample.share(pairs, FilePair::goesOn));
            };
            results.add(new SeriesResult(each, declared(each), sample.files(), pairs, evidence));
        }
        results.sort(Comparator.comparingDouble(SeriesResult::preference).reversed());
        return (stated.isPresent() ? results.get(0) : chosen(results)).yaml;
    }

    private String declared(SeriesCandidate candidate) {
        return withSums.apply(candidate.declaredIn(yaml, contract));
    }

    /** The score of snapshots. Files that grow or move on are none, unless their rows have the time of their last change. */
    private double scoreOfSnapshots() {
        Optional<DateSource> date = dateOfSnapshots();
        double against = SeriesSign.SNAPSHOTS.times(1);
        if (date.isEmpty() || files.size() == 1) {
            return against;
        }
        DatasetContract added = DraftYaml.read(declared(candidate(Kind.ADDITIONS, false, senders)));
        if (DraftTotals.hasOnlyYearsToDate(added)) {
            return against; // the last snapshot would lack the years before it
        }
        List<String> sums = (contract.overview().sums().isEmpty() ? added : contract)
                .overview()
                .sums();
        SnapshotSigns signs = new SnapshotSigns(contract, senders, hasTime && !hasSingleDays, sums);
        double score = signs.score(sample.ofSenders(), date.get());
        return Math.max(score - (score - against) * sample.share(pairs, FilePair::goesOn), signs.byTimesOfChange());
    }

    private Optional<DateSource> dateOfSnapshots() {
        return hasSingleDays
                ? Optional.of(DateSource.ROWS)
                : dateSource.filter(found -> found != DateSource.SHEET
                        || files.stream()
                                .allMatch(file -> file.sample().tables().size() == 1));
    }

    private List<SeriesCandidate> candidates(double asSnapshots) {
        boolean mayBeSnapshots = asSnapshots > -SeriesSign.CLEAR;
        List<SeriesCandidate> all = new ArrayList<>(kinds(senders, mayBeSnapshots));
        if (senders.edits().isEmpty() && pairs.stream().anyMatch(pair -> pair.sameness() < SeriesSign.CLEAR)) {
            DraftSenders.ofPaths(files).ifPresent(named -> all.addAll(kinds(named, mayBeSnapshots)));
            // An export and its sure successor have one sender, whatever the names of other files are.
            DraftSenders.ofEachFile(files)
                    .filter(any -> pairs.stream().noneMatch(FilePair::goesOn))
                    .ifPresent(each -> all.add(candidate(Kind.ADDITIONS, false, each)));
        }
        return all;
    }

    /** Without dates in the rows, a cumulative file replaces all others, so these must be of its time. */
    private List<SeriesCandidate> kinds(DraftSenders whose, boolean mayBeSnapshots) {
        List<SeriesCandidate> all = new ArrayList<>(List.of(candidate(Kind.ADDITIONS, false, whose)));
        if (mayBeSnapshots) {
            all.add(candidate(Kind.SNAPSHOTS, false, whose));
        }
        if (pairs.stream().anyMatch(pair -> pair.isOfOneSender(whose))) {
            if (hasTime || files.stream().allMatch(files.get(0)::sharesTime)) {
                all.add(candidate(Kind.CUMULATIVE, false, whose));
            }
            all.addAll(overlapping(whose));
        }
        return all;
    }

    private List<SeriesCandidate> overlapping(DraftSenders whose) {
        return Stream.of(true, false)
                .filter(isComplete -> isComplete ? hasTime : !key.columns().isEmpty())
                .map(isComplete -> candidate(Kind.OVERLAPPING, isComplete, whose))
                .toList();
    }

    private List<SeriesCandidate> stated(Relation relation) {
        if (relation == Relation.SENDERS) {
            Optional<DraftSenders> whose = senders.edits().isEmpty()
                    ? DraftSenders.ofPaths(files)
                            .filter(named -> pairs.stream().noneMatch(pair -> pair.isOfOneSender(named)))
                            .or(() -> DraftSenders.ofEachFile(files))
                    : Optional.of(senders);
            return List.of(candidate(
                    Kind.ADDITIONS,
                    false,
                    whose.orElseThrow(() -> new InvalidEditException(Message.of("draft.series.no-senders")))));
        }
        if (relation != Relation.OVERLAPPING) {
            return List.of(candidate(Kind.valueOf(relation.name()), false, senders));
        }
        List<SeriesCandidate> all = new ArrayList<>(overlapping(senders));
        if (all.isEmpty()) {
            throw new InvalidEditException(Message.of("draft.series.no-overlap"));
        }
        if (key.isStated()) {
            Collections.reverse(all); // with equal scores, the stated key decides
        }
        return Collections.unmodifiableList(all);
    }

    private SeriesCandidate candidate(Kind kind, boolean isComplete, DraftSenders whose) {
        DateSource date = switch (kind) {
            case ADDITIONS -> dateSource.filter(any -> !hasTime).orElse(DateSource.MODIFIED);
            case SNAPSHOTS -> dateOfSnapshots().or(this::sourceOfOnlyDate).orElse(DateSource.MODIFIED);
            case CUMULATIVE, OVERLAPPING ->
                dateSource
                        .filter(any -> !hasTime || !pairs.stream().allMatch(pair -> pair.endsLater() || pair.isCopy()))
                        .orElse(hasTime ? DateSource.ROWS : DateSource.MODIFIED);
        };
        boolean datesRows = kind == Kind.SNAPSHOTS
                ? date != DateSource.ROWS
                : kind != Kind.CUMULATIVE && !hasTime && date != DateSource.MODIFIED;
        boolean keyDecides = key.isStated() || kind == Kind.ADDITIONS || kind == Kind.OVERLAPPING;
        return new SeriesCandidate(
                kind,
                isComplete,
                date,
                datesRows ? Optional.of(questions.name(SeriesDefaults.dateColumn(contract))) : Optional.empty(),
                keyDecides ? key.among(files, whose) : DraftKey.NONE,
                whose,
                !whose.equals(senders));
    }

    /** The files of senders, or stated snapshots, may all be of one day so far. A bare year may be any number. */
    private Optional<DateSource> sourceOfOnlyDate() {
        return Stream.of(DateSource.FILE, DateSource.FOLDER, DateSource.TITLE)
                .filter(source -> files.stream()
                        .allMatch(file -> file.sample()
                                .date(source)
                                .filter(date -> !date.isBareYear())
                                .isPresent()))
                .findFirst();
    }

    /** Takes the clearly best result, or asks. The results come in the order of their preference. */
    private SeriesResult chosen(List<SeriesResult> results) {
        Map<List<Object>, List<SeriesResult>> equal = new LinkedHashMap<>();
        results.forEach(each ->
                equal.computeIfAbsent(each.outcome(), any -> new ArrayList<>()).add(each));
        List<List<SeriesResult>> ranked = equal.values().stream()
                .sorted(Comparator.comparingDouble(DraftSeries::score).reversed())
                .toList();
        double best = score(ranked.get(0));
        List<SeriesResult> rivals = ranked.stream()
                .filter(group -> best - score(group) < SeriesSign.CLEAR)
                .map(group -> group.get(0))
                .toList();
        if (rivals.size() == 1) {
            return rivals.get(0);
        }
        Optional<SeriesResult> snapshots = rivals.stream()
                .filter(each -> each.candidate.kind() == Kind.SNAPSHOTS)
                .findFirst();
        SeriesResult first = results.get(0);
        if (snapshots.isEmpty()
                && first.candidate.kind() == Kind.ADDITIONS
                && first.doubts() > 0
                && pairs.stream().allMatch(FilePair::isClear)) {
            return first; // the few files that do not fit raise their own questions
        }
        boolean isLikely = best - score(ranked.get(1)) >= SeriesSign.LIKELY
                && pairs.stream()
                        .noneMatch(pair ->
                                pair.isSplitByGuess(rivals.get(0).candidate.senders()));
        Optional<SeriesResult> additions = rivals.stream()
                .filter(each -> each.candidate.kind() == Kind.ADDITIONS)
                .findFirst();
        if (rivals.size() == 2 && snapshots.isPresent() && additions.isPresent()) {
            List<SeriesResult> both = List.of(snapshots.get(), additions.get());
            Question levels = DraftQuestions.levels(inWords(both.get(0)), inWords(both.get(1)));
            return asked(levels, both, isLikely ? both.indexOf(rivals.get(0)) : -1);
        }
        // The answer settles the folder, so it stands for the candidate under which the fewest files ask again.
        List<SeriesResult> answers = ranked.stream()
                .limit(MAX_ANSWERS)
                .map(group -> Collections.min(group, Comparator.comparingInt(SeriesResult::doubts)))
                .toList();
        Question series = DraftQuestions.series(
                answers.stream().map(each -> each.candidate.inWords()).toList(),
                answers.stream().map(this::inWords).toList());
        return asked(series, answers, isLikely ? 0 : -1);
    }

    private static double score(List<SeriesResult> equal) {
        return equal.stream().mapToDouble(SeriesResult::score).max().orElseThrow();
    }

    private Message inWords(SeriesResult result) {
        return sample.isAll()
                ? result.inWords()
                : Message.of("draft.series.sampled")
                        .with("result", result.inWords())
                        .with("files", sample.files().size());
    }

    private SeriesResult asked(Question question, List<SeriesResult> answers, int recommended) {
        Question put = question.recommending(recommended);
        return answers.get(put.choices().indexOf(questions.choose(put).orElse(put.likeliest())));
    }
}
