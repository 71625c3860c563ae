package io.landfall.rows.inspection;

import io.landfall.contract.message.Message;
import io.landfall.contract.reading.Syntax;
import io.landfall.format.json.JsonShape.Candidate;
import io.landfall.format.source.UnreadableFileException;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.TableQuestions;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Sees to it that no list of rows in a JSON document is passed over in silence. */
final class OtherLists {
    private OtherLists() {}

    /** Asks if another list has the same names, and notes those that are longer. Returns the one to read. */
    static Syntax settle(Candidate best, List<Candidate> all, Decisions decisions) throws UnreadableFileException {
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
        String answer = decisions.decide(
                TableQuestions.lists(place, alike.get().syntax().place()));
        return (answer.equals(TableQuestions.FIRST) ? best : alike.get()).syntax();
    }
}
