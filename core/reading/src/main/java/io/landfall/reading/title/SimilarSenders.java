package io.landfall.reading.title;

import io.landfall.contract.reading.Question;
import io.landfall.contract.sender.Sender;
import io.landfall.contract.text.SimilarName;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Terms;
import io.landfall.reading.question.TitleQuestions;
import io.landfall.reading.row.HeaderKey;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Asks whether a new name in a title is another spelling of a known sender, whose form would otherwise count twice. */
public final class SimilarSenders {

    private SimilarSenders() {}

    /** Whether two names differ only by a slip, endings, the alphabet or added words. "School 1" and "School 2" do not. */
    public static boolean resemble(String name, String known) {
        return haveSameNumbers(name, known)
                && (own(name, known).isEmpty()
                        || own(known, name).isEmpty()
                        || HeaderKey.of(name).equals(HeaderKey.of(known))
                        || isSlip(own(name, known), own(known, name))
                        || NameStems.of(name).areIn(NameStems.of(known))
                        || NameStems.of(known).areIn(NameStems.of(name)));
    }

    private static boolean haveSameNumbers(String name, String known) {
        return name.replaceAll("\\D|(?<!\\d)0+", "").equals(known.replaceAll("\\D|(?<!\\d)0+", ""));
    }

    private static boolean isSlip(String one, String other) {
        int length = Math.max(one.length(), other.length());
        return length > 2 && SimilarName.distance(one, other) <= (length > 7 ? 2 : 1);
    }

    /** The words of a name that another lacks. */
    private static String own(String name, String other) {
        List<String> shared = Words.of(other).keys();
        return Words.of(name).keys().stream()
                .filter(word -> !shared.contains(word))
                .collect(Collectors.joining());
    }

    /** The known name if a person says that it is meant, or else the new one. */
    static String meant(String name, Terms terms) throws UnreadableFileException {
        List<String> all = terms.contract().senders().all().stream()
                .map(sender -> sender.mark().map(Sender.Mark::text).orElse(sender.name()))
                .toList();
        List<NameStems> stems = all.stream().map(NameStems::of).toList();
        NameStems own = NameStems.of(name);
        Predicate<String> hasItsWords = other ->
                haveSameNumbers(name, other) && NameStems.of(other).among(stems).areIn(own);
        Optional<String> nearest = all.stream()
                .filter(hasItsWords.or(other -> resemble(name, other)))
                .min(Comparator.comparing((String other) -> !hasItsWords.test(other))
                        .thenComparingInt((String other) -> SimilarName.distance(name, other)));
        if (nearest.isEmpty()) {
            return name;
        }
        String known = nearest.get();

        // A slip is rarely a first letter or a whole word: Omsk and Tomsk, East and North East. A word such as "branch"
        // may come and go.
        NameStems knownStems = NameStems.of(known);
        boolean addsNoName = knownStems.areIn(own)
                || (!own(name, known).isEmpty() && !own(known, name).isEmpty());
        boolean isLikely =
                own(name, known).regionMatches(0, own(known, name), 0, 1) || (addsNoName && own.areIn(knownStems));
        Question question =
                TitleQuestions.similarSender(name, known, List.of(HeaderKey.of(name), HeaderKey.of(known)), isLikely);
        return terms.decisions().decide(question).equals(TitleQuestions.SAME) ? known : name;
    }
}
