package io.landfall.reading.title;

import io.landfall.contract.internal.title.TitleCell;
import io.landfall.format.value.Vocabulary;
import io.landfall.format.value.Vocabulary.Meaning;
import io.landfall.reading.date.TitleDates;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Stream;

/** Guesses which cells of a title have the period and the sender. */
public final class TitleRoles {
    private static final int MAX_LABELS = 50;

    private TitleRoles() {}

    /** A place with its label, if it has one. */
    public record Guess(TitleCell place, Optional<String> label) {}

    /** The date behind a word such as "period" or "for", or else the only one. That of an order or a signature is none. */
    public static Optional<Guess> period(Title title) {
        List<Title.Cell> dated = title.cells().stream()
                .filter(cell -> TitleDates.areIn(cell.text()) || Vocabulary.month(cell.text()) > 0)
                .filter(cell -> !Vocabulary.occursIn(Meaning.ISSUED, lead(title, cell)))
                .toList();
        List<Title.Cell> named = dated.stream()
                .filter(cell -> Vocabulary.occursIn(Meaning.COVERED, lead(title, cell)))
                .toList();
        return (named.isEmpty() && dated.size() == 1 ? dated : named)
                .stream()
                        .flatMap(cell -> title
                                .place(cell, true)
                                .map(place -> new Guess(place, title.label(cell).filter(label -> label.length() > 3)))
                                .stream())
                        .findFirst();
    }

    private static String lead(Title title, Title.Cell cell) {
        return title.label(cell).orElseGet(() -> TitleDates.before(cell.text()));
    }

    /** The places that may name the sender, the likeliest first: an office before its company, and a name before a code. */
    public static List<Guess> senders(Title title) {
        // Away from the title, many texts mention an office. There, only a label that begins like that of a sender
        // counts.
        Stream<Guess> further = title.further().stream()
                .flatMap(TitleRoles::ownSenders)
                .filter(guess -> guess.label().filter(Labels::isOfSender).isPresent());
        return Stream.concat(ownSenders(title), further)
                .distinct()
                .filter(guess -> hasOneText(title, guess))
                .sorted(Comparator.comparing((Guess guess) -> !isName(title, guess))
                        .thenComparing(guess -> guess.label()
                                .filter(label -> !Labels.isOfSender(label))
                                .isPresent()))
                .toList();
    }

    private static Stream<Guess> ownSenders(Title title) {
        return Stream.of(Meaning.OFFICE, Meaning.COMPANY)
                .flatMap(meaning -> title.cells().stream()
                        .flatMap(cell -> Stream.concat(sender(title, cell, meaning).stream(), named(cell, meaning))));
    }

    private static boolean hasOneText(Title title, Guess guess) {
        List<String> found = title.find(guess.place(), false);
        return found.size() == 1 && !TitleDates.areIn(found.get(0));
    }

    private static boolean isName(Title title, Guess guess) {
        String value = title.find(guess.place(), false).get(0);
        return guess.label().filter(Labels::isOfCode).isEmpty() && !Labels.isOfContact(value);
    }

    /** A name stands behind a label such as «Наименование организации» or below it, and above one in brackets. */
    private static Stream<Guess> named(Title.Cell cell, Meaning meaning) {
        return Labels.ofName(cell.text()).stream()
                .filter(label -> Vocabulary.occursIn(meaning, label) && !Labels.isOfOtherDetail(label))
                .flatMap(label -> label.startsWith("(")
                        ? Stream.of(new Guess(
                                new TitleCell("", "", "", label), Optional.of(label.replaceAll("^\\(|\\)$", ""))))
                        : Stream.of(TitleCell.between(cell.label().orElse(label), ""), new TitleCell("", "", label, ""))
                                .filter(place -> place.below().isEmpty()
                                        || Words.of(cell.text()).size()
                                                == Words.of(label).size())
                                .map(place -> new Guess(place, Optional.of(label))));
    }

    private static Optional<Guess> sender(Title title, Title.Cell cell, Meaning meaning) {
        Optional<String> label = title.label(cell);
        if (label.isPresent()) {
            return label.filter(text -> Vocabulary.occursIn(meaning, text) && !Labels.isOfOtherDetail(text))
                    .map(text -> new Guess(TitleCell.between(text, ""), label));
        }
        List<String> words = Words.of(TitleDates.before(cell.text())).places().stream()
                .map(MatchResult::group)
                .toList();
        int at = (int) words.stream()
                .takeWhile(word -> !Vocabulary.occursIn(meaning, word))
                .count();
        if (at == words.size()) {
            return Optional.empty();
        }
        if (!TitleDates.areIn(cell.text())) {
            // "Branch North" and "Northern branch" are names, and "Costs of the branch" is none.
            return at == 0 && words.size() > 1
                    ? Optional.of(new Guess(TitleCell.between(words.get(0), ""), Optional.of(words.get(0))))
                            .filter(any -> !Character.isLowerCase(words.get(1).charAt(0)))
                    : Optional.empty();
        }
        String last = words.get(words.size() - 1);
        return Optional.of(new Guess(TitleCell.between(words.get(at), last), Optional.empty()))
                .filter(any -> at + 2 < words.size()
                        && !Character.isLowerCase(words.get(at + 1).charAt(0))
                        && Vocabulary.is(Meaning.COVERED, last));
    }

    /** The texts behind any label, except those of people, contacts and codes. Several files may show that one is the sender. */
    public static List<Guess> labelled(Title title) {
        return Stream.concat(Stream.of(title), title.further().stream())
                .flatMap(each -> each.cells().stream().flatMap(cell -> each.label(cell).stream()))
                .filter(label -> !Labels.isOfOtherDetail(label))
                .distinct()
                .limit(MAX_LABELS)
                .map(label -> new Guess(TitleCell.between(label, ""), Optional.of(label)))
                .filter(guess -> hasOneText(title, guess) && isName(title, guess))
                .filter(guess -> title.find(guess.place(), false).get(0).matches(".*\\p{Lu}.*"))
                .toList();
    }

    /** The cells without label and date. Several files may show that one of them is the sender. */
    public static List<Guess> unlabelled(Title title) {
        return title.cells().stream()
                .filter(cell -> title.label(cell).isEmpty() && !TitleDates.areIn(cell.text()))
                .flatMap(cell -> title.place(cell, false).stream())
                .map(place -> new Guess(place, Optional.empty()))
                .toList();
    }
}
