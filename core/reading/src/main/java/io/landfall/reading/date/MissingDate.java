package io.landfall.reading.date;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.internal.total.TotalRules;
import io.landfall.contract.message.Message;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TitleQuestions;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Dates a file that has no date where its contract says: by another place that is reliable, or else by a question for this file alone. */
final class MissingDate {
    private final DatasetContract contract;
    private final Arrival arrival;
    private final DatedFile file;
    private final List<DatedFile> neighbours;

    /** Those of the neighbours, in their order. */
    private final List<LocalDateTime> dates;

    /** A month, if files are for months. A sender with one dated file is taken to deliver as often as the others. */
    private final Period step;

    private final boolean hasSequence;
    private final Map<LocalDateTime, Message> choices = new LinkedHashMap<>();
    private final List<LocalDateTime> likely = new ArrayList<>();

    MissingDate(DatasetContract contract, Arrival arrival, DatedFile file) {
        this.contract = contract;
        this.arrival = arrival;
        this.file = file;
        this.neighbours = arrival.neighbours();
        this.dates = dates(neighbours);
        List<LocalDateTime> sequence =
                dates.size() > 1 ? dates : dates(arrival.dataset().get());
        this.hasSequence = !dates.isEmpty() && sequence.size() > 1;
        this.step = neighbours.stream()
                .filter(other -> other.date.isPresent())
                .findFirst()
                .flatMap(other -> other.stated(FileDates.source(contract)))
                .map(period -> Period.between(period.first(), period.last().plusDays(1)))
                .filter(Period.ofMonths(1)::equals)
                .orElseGet(() -> step(sequence));
    }

    private static List<LocalDateTime> dates(List<DatedFile> files) {
        return files.stream()
                .flatMap(other -> other.date.stream())
                .distinct()
                .sorted()
                .toList();
    }

    LocalDateTime settle(Decisions decisions) throws UnreadableFileException {
        Message place = file.text(FileDates.source(contract)).place();
        List<StatedDate> stated = DatedFile.PLACES.stream()
                .flatMap(each -> file.stated(each).stream())
                .toList();
        List<StatedDate> reliable = stated.stream().filter(this::isReliable).toList();
        // The neighbours may have changed since the question was answered, and its choices with them.
        Optional<LocalDateTime> answer =
                decisions.take(TitleQuestions.ownDateId(file.path)).map(LocalDateTime::parse);
        if (answer.isPresent()) {
            decisions.note(
                    Message.of("date.chosen").with("place", place).with("date", DatedText.inWords(answer.get())));
            return answer.get();
        }
        if (reliable.stream().map(StatedDate::last).distinct().count() == 1) {
            DatedText text = file.text(reliable.get(0).place());
            FileDates.checkPeriod(text, contract, decisions);
            decisions.note(Message.of("date.chosen").with("place", place).with("date", text.label(reliable.get(0))));
            return reliable.get(0).date();
        }
        offerCopy();
        if (!dates.isEmpty()) {
            DatedText name = file.text(DateSource.FILE);
            name.monthNear(dates.get(dates.size() - 1))
                    .ifPresent(month -> offer(month.date(), name.label(month), fitsSequence(month.date())));
        }
        boolean isOpen = choices.isEmpty();
        stated.forEach(date -> offer(date.date(), file.text(date.place()).label(date), false));
        offerSequence(date ->
                isOpen && stated.stream().allMatch(other -> other.overlaps(date.toLocalDate(), date.toLocalDate())));
        LocalDateTime modified = LocalDateTime.ofInstant(
                        arrival.modified(), TotalRules.of(contract).zone())
                .truncatedTo(ChronoUnit.DAYS);
        offer(modified, Message.of("date.of-modification").with("date", DatedText.inWords(modified)), false);
        return LocalDateTime.parse(decisions.decide(TitleQuestions.ownDate(
                file.path, place, choices, likely.stream().findFirst())));
    }

    /** A place is reliable if it gives the neighbours their dates. Without these, a year or the period of a folder is too vague. */
    private boolean isReliable(StatedDate own) {
        boolean isOfFile = own.place() == DateSource.FILE || own.place() == DateSource.TITLE;
        return arrival.isHabit(
                        own.date(),
                        other -> other.date.flatMap(date -> other.stated(own.place())
                                .map(theirs -> theirs.last().equals(date.toLocalDate()))))
                .orElse(own.isOfData() && !own.isYear() && (isOfFile || !own.isPartOfYear()));
    }

    private void offer(LocalDateTime date, Message label, boolean isLikely) {
        choices.putIfAbsent(date, label);
        if (isLikely) {
            likely.add(date);
        }
    }

    /** Equal bytes mean a copy, unless other files are equal too, as those of a steady rent are. */
    private void offerCopy() {
        boolean allDiffer =
                neighbours.stream().map(other -> other.sha256).distinct().count() == neighbours.size();
        neighbours.stream()
                .filter(other -> other.sha256.equals(file.sha256) && other.date.isPresent())
                .findFirst()
                .ifPresent(original -> offer(
                        original.date.orElseThrow(),
                        Message.of("date.of-copy")
                                .with("date", DatedText.inWords(original.date.orElseThrow()))
                                .with("file", Decisions.shown(original.name())),
                        allDiffer));
    }

    /** The only gap among the neighbours, and the dates after and before them. */
    private void offerSequence(Predicate<LocalDateTime> mayRecommend) {
        if (!hasSequence) {
            return;
        }
        boolean isLatest = Vocabulary.occursIn(Meaning.LATEST, file.name());
        boolean isVariant = Stream.of(Meaning.CORRECTED, Meaning.OUTDATED, Meaning.SUMMARY)
                .anyMatch(meaning -> Vocabulary.occursIn(meaning, file.name()));
        gap().ifPresent(date -> offer(
                date,
                Message.of("date.of-gap").with("date", DatedText.inWords(date)),
                mayRecommend.test(date) && !isLatest && !isVariant));
        LocalDateTime next = moved(dates.get(dates.size() - 1), 1);
        offer(
                next,
                Message.of("date.after-last").with("date", DatedText.inWords(next)),
                mayRecommend.test(next) && isLatest);
        LocalDateTime before = moved(dates.get(0), -1);
        offer(before, Message.of("date.before-first").with("date", DatedText.inWords(before)), false);
    }

    private boolean fitsSequence(LocalDateTime date) {
        return hasSequence && (gap().equals(Optional.of(date)) || date.equals(moved(dates.get(dates.size() - 1), 1)));
    }

    private Optional<LocalDateTime> gap() {
        List<Integer> breaks = IntStream.range(1, dates.size())
                .filter(i -> !moved(dates.get(i - 1), 1)
                        .toLocalDate()
                        .equals(dates.get(i).toLocalDate()))
                .boxed()
                .toList();
        return breaks.stream()
                .filter(i -> breaks.size() == 1
                        && moved(dates.get(i - 1), 2)
                                .toLocalDate()
                                .equals(dates.get(i).toLocalDate()))
                .map(i -> moved(dates.get(i - 1), 1))
                .findFirst();
    }

    /** The shortest distance of two dates: in months if all are on one day of their month, or all on its last. */
    private static Period step(List<LocalDateTime> dates) {
        List<LocalDate> days =
                dates.stream().map(date -> date.toLocalDate().plusDays(1)).toList();
        boolean isMonthly =
                days.stream().map(LocalDate::getDayOfMonth).distinct().count() == 1;
        ChronoUnit unit = isMonthly ? ChronoUnit.MONTHS : ChronoUnit.DAYS;
        int count = IntStream.range(1, days.size())
                .map(i -> (int) unit.between(days.get(i - 1), days.get(i)))
                .filter(distance -> distance > 0)
                .min()
                .orElse(1);
        return isMonthly ? Period.ofMonths(count) : Period.ofDays(count);
    }

    /** The end of a month stays one. */
    private LocalDateTime moved(LocalDateTime date, int steps) {
        return date.plusDays(1).plus(step.multipliedBy(steps)).minusDays(1);
    }
}
