package io.landfall.engine.draft;

import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.engine.layout.decision.Decisions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Puts each question of a draft to a person once, and remembers which stay open. */
final class DraftAsker implements Decisions.Asker {
    private final Questions questions;
    private final Map<String, String> given = new HashMap<>();
    private final Set<String> open = new TreeSet<>();

    DraftAsker(Questions questions) {
        this.questions = questions;
    }

    /** The answer that is preselected. */
    static String likeliest(Question question) {
        return choices(question).get(0).value();
    }

    private static List<Choice> choices(Question question) {
        return question.choices().stream()
                .filter(choice -> !choice.value().equals(Question.REFUSE))
                .toList();
    }

    @Override
    public String ask(Question question) {
        List<Choice> choices = choices(question);
        return given.computeIfAbsent(
                question.id() + choices.stream().map(Choice::value).sorted().toList(), any -> {
                    int chosen = questions.choose(
                            question.text(), choices.stream().map(Choice::label).toList(), 0);
                    if (!questions.isAnswered()) {
                        open.add(question.kind().topic(""));
                    }
                    return choices.get(chosen).value();
                });
    }

    /** The topics for {@code landfall.open}. */
    Set<String> open() {
        return open;
    }
}
