package io.landfall.reading.date;

import io.landfall.contract.dataset.DatasetContract;
import io.landfall.contract.internal.policy.DoubtKind;
import io.landfall.contract.internal.series.SeriesRules.DateSource;
import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Check;
import io.landfall.contract.reading.Check.State;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.sender.Senders;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.landed.Inspection;
import io.landfall.reading.question.TitleQuestions;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds a file whose name or title has the name of another sender, and not that of its own. Marks in rows are compared with the history. */
public final class SenderCheck {
    private static final Pattern BETWEEN_WORDS = Pattern.compile("[^\\p{L}\\p{M}\\p{N}]+");

    /** Shorter names, and numbers, occur by chance. */
    private static final Pattern DISTINCT = Pattern.compile(" (?=.*\\p{L}).{3,} ");

    private final DatasetContract contract;

    /** The ids of the senders by the words of their names, the longest first. */
    private final Map<String, String> ids = new LinkedHashMap<>();

    public SenderCheck(DatasetContract contract) {
        this.contract = contract;
        contract.senders().all().stream()
                .flatMap(sender -> sender.allNames().stream().map(name -> Map.entry(words(name), sender.id())))
                .sorted(Comparator.comparingInt(name -> -name.getKey().length()))
                .forEach(name -> ids.putIfAbsent(name.getKey(), name.getValue()));
    }

    /**
     * The inspection with the result of the check. A sender whom a person chose is not checked.
     *
     * @throws UnreadableFileException with the question whose file it is
     */
    public Inspection checked(Arrival arrival, Inspection found, Map<String, String> answers)
            throws UnreadableFileException {
        if (arrival.sender().isEmpty() || answers.containsKey(Senders.QUESTION) || !contract.looksForConflicts()) {
            return found;
        }
        Decisions decisions = new Decisions(answers, Decisions.Asker.WAIT).under(contract);
        DatedFile file = arrival.file(contract, found, Optional.empty());
        LocalDateTime modified = LocalDateTime.ofInstant(arrival.modified(), ZoneOffset.UTC);
        for (DateSource place : List.of(DateSource.FILE, DateSource.TITLE)) {
            Set<String> named = named(file, place);
            if (named.contains(arrival.sender())) {
                decisions.check(new Check(Check.Kind.DATE_AND_SENDER, State.HOLDS));
            } else if (named.size() == 1
                    && !isComparedByRows(file, place)
                    && !arrival.isHabit(
                                    modified,
                                    other -> Optional.of(named(other, place).containsAll(named)))
                            .orElse(false)) {
                String own = contract.senders().nameOf(arrival.sender());
                String other = contract.senders().nameOf(named.iterator().next());
                Message fault = Message.of("date.other-sender")
                        .with("sender", Decisions.shown(own))
                        .with("other", Decisions.shown(other))
                        .with("place", file.text(place).place());
                decisions.ask(DoubtKind.CONFLICT, TitleQuestions.otherSender(file.path, fault, own, other));
                decisions.check(new Check(Check.Kind.DATE_AND_SENDER, State.FAILS, fault));
            }
        }
        return FileDates.decided(found, found.layout(), found.parameters(), decisions);
    }

    /** In a sender's folder, the marks of others raise their own question, also those that a title gives to the rows. */
    private boolean isComparedByRows(DatedFile file, DateSource place) {
        return place == DateSource.TITLE
                && contract.senders().ofFolder(file.path).isPresent()
                && contract.senders().all().stream()
                        .flatMap(sender -> sender.mark().stream())
                        .anyMatch(mark -> contract.reading().fromTitle().containsKey(mark.column()));
    }

    /** "North East" does not also name "East". */
    private Set<String> named(DatedFile file, DateSource place) {
        String rest = words(
                place == DateSource.FILE
                        ? file.name()
                        : String.join(" ", FileDates.titleLines(file.content().parameters())));
        Set<String> named = new LinkedHashSet<>();
        for (Map.Entry<String, String> name : ids.entrySet()) {
            if (rest.contains(name.getKey())
                    && (name.getValue().equals(file.sender)
                            || DISTINCT.matcher(name.getKey()).matches())) {
                named.add(name.getValue());
                rest = rest.replace(name.getKey(), " | ");
            }
        }
        return named;
    }

    private static String words(String text) {
        return " "
                + BETWEEN_WORDS.matcher(Sender.comparable(text)).replaceAll(" ").strip() + " ";
    }
}
