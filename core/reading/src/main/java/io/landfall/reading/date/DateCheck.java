package io.landfall.reading.date;

import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TitleQuestions;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/**
 * Compares the date that a file has in its contract's place with those in its other places. Only a contract with a series has such a
 * place, so a contradiction is always a question.
 */
final class DateCheck {
    private final Arrival arrival;
    private final DatedFile file;
    private final DateSource source;

    DateCheck(Arrival arrival, DatedFile file, DateSource source) {
        this.arrival = arrival;
        this.file = file;
        this.source = source;
    }

    /** The date of the file, or the other one if a person says so. */
    LocalDateTime settle(Decisions decisions) throws UnreadableFileException {
        for (DateSource place : DatedFile.PLACES) {
            Optional<StatedDate> stated = place == source ? Optional.empty() : file.stated(place);
            if (stated.isEmpty()) {
                continue;
            }
            StatedDate own = file.stated(source).orElseThrow();
            StatedDate other = stated.get();
            if (!own.overlaps(other) && isInDoubt(own, other)) {
                return ask(own, other, decisions);
            }
            if (!own.contradicts(other)) {
                decisions.check(new Check(Check.Kind.DATE_AND_SENDER, State.HOLDS));
                // Sheets and folders often keep an old name. That does not count against a name and a title that agree.
                if (other.isYear() == own.isYear()) {
                    break;
                }
            }
        }
        return file.date.orElseThrow();
    }

    private boolean isInDoubt(StatedDate own, StatedDate other) {
        boolean contradicts = own.contradicts(other);
        DateSource place = other.place();
        if (!contradicts && source == DateSource.FILE && place == DateSource.FOLDER) {
            return false; // a corrected file is in the folder of the month in which it arrived
        }
        boolean takesDate = holders(own.date()).stream()
                .flatMap(holder -> holder.stated(place).stream())
                .anyMatch(theirs -> !theirs.overlaps(other) && (contradicts || theirs.overlaps(own)));
        return (takesDate && other.isOfData())
                || (contradicts
                        && arrival.isHabit(own.date(), neighbour -> agrees(neighbour, place))
                                .orElse(other.isOfData()));
    }

    /** A date that stays in all titles is near the dates of some files by chance, so that of a title must be the same. */
    private Optional<Boolean> agrees(DatedFile neighbour, DateSource place) {
        return neighbour
                .stated(source)
                .flatMap(own -> neighbour
                        .stated(place)
                        .map(other -> place == DateSource.TITLE ? own.overlaps(other) : !own.contradicts(other)));
    }

    /** The neighbours with another content that have a date. */
    private List<DatedFile> holders(LocalDateTime date) {
        return arrival.neighbours().stream()
                .filter(other -> other.date.equals(Optional.of(date)) && !other.sha256.equals(file.sha256))
                .toList();
    }

    /** Of two dates that contradict each other, the one that no other file has is recommended, unless the file is a copy. */
    private LocalDateTime ask(StatedDate own, StatedDate other, Decisions decisions) throws UnreadableFileException {
        List<StatedDate> free = List.of(own, other).stream()
                .filter(date -> holders(date.date()).isEmpty())
                .toList();
        boolean isClear = free.size() == 1
                && own.contradicts(other)
                && own.isYear() == other.isYear()
                && arrival.neighbours().stream().noneMatch(neighbour -> neighbour.sha256.equals(file.sha256));
        String answer = decisions.decide(TitleQuestions.otherDate(
                List.of(arrival.sender(), other.last().toString()),
                new TitleQuestions.Place(source, file.text(source).label(own)),
                new TitleQuestions.Place(other.place(), file.text(other.place()).label(other)),
                free.stream().filter(any -> isClear).map(StatedDate::place).findFirst()));
        return answer.equalsIgnoreCase(source.name()) ? own.date() : other.date();
    }
}
