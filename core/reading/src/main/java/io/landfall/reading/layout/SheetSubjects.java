package io.landfall.reading.layout;

import static io.landfall.format.value.TitleWords.letters;

import io.landfall.contract.internal.columns.ColumnChoices;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.reading.Question;
import io.landfall.format.record.CellType;
import io.landfall.format.record.Row;
import io.landfall.format.sheet.Sheet;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.TitleWords;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.header.CrossTable;
import io.landfall.reading.mark.Wording;
import io.landfall.reading.question.Advice;
import io.landfall.reading.question.TableQuestions;
import io.landfall.reading.row.CellKind;
import io.landfall.reading.row.Frame;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Finds sheets that have the headers of the first, but another measure. Branches and months add up, and such sheets don't. */
final class SheetSubjects {
    /** The sum of evidence from which a person is asked. */
    private static final int ENOUGH = 3;

    /** So many such sheets are one question. They also show a workbook of measures, whose other sheets need less evidence. */
    private static final int MANY = 3;

    private SheetSubjects() {}

    /**
     * What a sheet is about.
     *
     * @param namesMeasure whether a header says what the numbers are, as "Amount" does, and "Women" or "2024" do not
     * @param labels of its first rows, with their dates
     * @param figures of those rows, without their signs
     */
    record Subject(
            Sheet sheet,
            List<String> titles,
            boolean hasPeriods,
            boolean namesMeasure,
            Set<String> labels,
            DoubleSummaryStatistics figures,
            boolean hasFractions) {
        private static final int MAX_ROWS = 50;

        static Subject of(Sheet sheet, Frame frame) {
            Set<String> labels = new HashSet<>();
            List<Double> figures = new ArrayList<>();
            for (Row row : frame.below().stream().limit(MAX_ROWS).toList()) {
                labels.add(row.texts().stream()
                        .filter(text -> CellKind.of(text) != CellKind.NUMBER)
                        .collect(Collectors.joining("|")));
                IntStream.range(1, row.size())
                        .filter(field -> row.type(field) == CellType.NUMBER
                                && row.text(field).matches("-?\\d+(\\.\\d+)?"))
                        .forEach(field -> figures.add(Math.abs(Double.parseDouble(row.text(field)))));
            }
            return new Subject(
                    sheet,
                    frame.titles().stream()
                            .flatMap(row -> row.texts().stream())
                            .filter(Wording::hasLetters)
                            .toList(),
                    CrossTable.periods(frame.names()).size() > 1,
                    frame.names().stream().skip(1).anyMatch(TitleWords::isMeasure),
                    labels,
                    figures.stream().mapToDouble(Double::doubleValue).summaryStatistics(),
                    figures.stream().anyMatch(figure -> figure != Math.rint(figure)));
        }
    }

    /** Asks about such sheets, and returns those that are left out. Summaries have a question of their own. */
    static List<Sheet> unwanted(List<Subject> all, Decisions decisions) throws UnreadableFileException {
        List<Subject> subjects = all.stream()
                .filter(each ->
                        !Vocabulary.occursIn(Meaning.SUMMARY, each.sheet().name()))
                .toList();
        double sum =
                subjects.stream().mapToDouble(each -> each.figures().getSum()).sum();
        Map<Sheet, Question> doubts = doubts(subjects, sum, ENOUGH);
        if (doubts.values().stream().filter(SheetSubjects::advisesToLeaveOut).count() >= MANY) {
            doubts = doubts(subjects, sum, ENOUGH - 1);
        }
        List<Sheet> unwanted = new ArrayList<>();
        List<Sheet> open = new ArrayList<>();
        for (Map.Entry<Sheet, Question> doubt : doubts.entrySet()) {
            if (advisesToLeaveOut(doubt.getValue())
                    && decisions.given(doubt.getValue()).isEmpty()) {
                open.add(doubt.getKey());
            }
        }
        if (open.size() >= MANY) {
            Question aboutAll = TableQuestions.otherTitles(
                    open.stream().map(Sheet::name).toList(),
                    subjects.get(0).sheet().name());
            String answer = decisions.ask(DoubtKind.CONTENT, aboutAll).orElse(ColumnChoices.EACH_ALONE);
            if (!answer.equals(ColumnChoices.EACH_ALONE)) {
                open.forEach(doubts::remove);
                unwanted.addAll(answer.equals(Decisions.KEEP) ? List.of() : open);
            }
        }
        for (Map.Entry<Sheet, Question> doubt : doubts.entrySet()) {
            if (decisions.confirms(doubt.getValue())) {
                unwanted.add(doubt.getKey());
            }
        }
        return unwanted;
    }

    private static boolean advisesToLeaveOut(Question question) {
        return question.likeliest().value().equals(Decisions.LEAVE_OUT);
    }

    /** The question about each doubtful sheet. {@code enough} is the evidence that a title with another subject needs. */
    private static Map<Sheet, Question> doubts(List<Subject> subjects, double sum, int enough) {
        Map<Sheet, Question> doubts = new LinkedHashMap<>();
        for (Subject own : subjects) {
            Subject first = subjects.get(0);
            List<String> usual =
                    first.titles().stream().map(TitleWords::letters).toList();
            List<String> others = own.titles().stream()
                    .filter(title -> !usual.contains(letters(title)))
                    .toList();
            Optional<String> subject = others.stream()
                    .filter(title -> !TitleWords.keepsSubject(title, first.titles()))
                    .findFirst();
            Optional<String> title = subject.or(() -> others.stream().findFirst());
            boolean isNumbered =
                    letters(own.sheet().name()).equals(letters(first.sheet().name()));
            // With periods as columns and numbers as names, nothing but the titles says what the numbers are.
            boolean hasOnlyTitle = title.isPresent() && isNumbered && own.hasPeriods() && first.hasPeriods();
            boolean isOther = (subject.isPresent() || (title.isEmpty() && !isNumbered))
                    && !(subjects.size() > 2 && Math.abs(2 * first.figures().getSum() - sum) < sum / 1_000)
                    && evidence(own, first, subject.orElse(""), isNumbered) >= (subject.isPresent() ? enough : ENOUGH);
            Advice advice = subject.isEmpty() && !isOther ? Advice.KEEP : Advice.LEAVE_OUT;
            if (hasOnlyTitle || isOther) {
                doubts.put(
                        own.sheet(),
                        TableQuestions.otherTitle(
                                own.sheet().name(),
                                title.orElse(""),
                                first.sheet().name(),
                                advice));
            }
        }
        return doubts;
    }

    private static int evidence(Subject own, Subject first, String title, boolean isNumbered) {
        String name = own.sheet().name();
        int evidence = own.namesMeasure() ? 0 : 1;
        if (!title.isEmpty()) {
            evidence += TitleWords.addsPhrase(title, first.titles()) || isNumbered
                    ? 2
                    : letters(title).equals(letters(name)) ? 0 : 1;
        }
        evidence += first.titles().stream().anyMatch(usual -> TitleWords.reverses(title, usual)) ? 2 : 0;
        List<String> ours = title.isEmpty() ? List.of(name) : own.titles();
        List<String> theirs = title.isEmpty() ? List.of(first.sheet().name()) : first.titles();
        boolean addsMeasure = TitleWords.addsMeasure(ours, theirs);
        boolean lacksMeasure = TitleWords.addsMeasure(theirs, ours);
        evidence += addsMeasure && lacksMeasure
                ? 4
                : (addsMeasure || lacksMeasure) && !title.isEmpty() && !theirs.isEmpty() ? 1 : 0;
        evidence -= isNumbered && TitleWords.namesPeriod(name) ? 2 : 0;
        if (2 * own.labels().stream().filter(first.labels()::contains).count()
                <= own.labels().size()) {
            return evidence - 1;
        }
        double scale =
                Math.abs(Math.log10(own.figures().getAverage() / first.figures().getAverage()));
        boolean areUnlike = scale >= 1
                || (own.hasFractions() != first.hasFractions() && own.figures().getCount() > 5);
        return evidence + (areUnlike && Double.isFinite(scale) ? 2 : 0);
    }
}
