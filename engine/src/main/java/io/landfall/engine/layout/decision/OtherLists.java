package io.landfall.engine.layout.decision;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.json.JsonShape.Candidate;
import io.landfall.format.source.UnreadableFileException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sees to it that no list of rows in a JSON document is passed over in silence. */
public final class OtherLists {
    private OtherLists() {}

    /** Asks if another list has the same names, and notes those that are longer. Returns the one to read. */
    public static Syntax settle(Candidate best, List<Candidate> all, Decisions decisions)
            throws UnreadableFileException {
        String place = best.syntax().place();
        List<Candidate> others = all.stream()
                .filter(each -> !place.isEmpty() && !(each.syntax().place() + ".").startsWith(place + "."))
                .toList();
        List<String> longer = others.stream()
                .filter(each ->
                        each.rows() > best.rows() && each.rows() != best.names().size())
                .map(each -> each.syntax().place())
                .toList();
        Optional<Candidate> alike = others.stream()
                .filter(each -> Set.copyOf(each.names()).equals(Set.copyOf(best.names())))
                .findFirst();
        if (alike.isEmpty()) {
            if (!longer.isEmpty()) {
                decisions.note(Message.of("reading.other-lists").with("places", Decisions.listed(longer)));
            }
            return best.syntax();
        }
        List<String> places = List.of(place, alike.get().syntax().place());
        String answer = decisions.decide(new Question(
                Question.Kind.LIST,
                "",
                Decisions.scope(places),
                Message.of("question.list").with("places", Decisions.listed(places)),
                List.of(only("first", place), only("second", places.get(1)), Decisions.refusal())));
        return (answer.equals("first") ? best : alike.get()).syntax();
    }

    private static Choice only(String value, String place) {
        return new Choice(value, Message.of("question.list.only").with("place", Decisions.shown(place)));
    }
}
