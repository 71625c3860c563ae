package io.landfall.drafting.sample;

import io.landfall.contract.reading.Question;
import io.landfall.contract.reading.Question.Choice;
import io.landfall.reading.decision.Decisions;
import io.landfall.reading.question.DraftQuestions;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Puts each question of a draft to a person once, and remembers which stay open. */
public final class DraftAsker implements Decisions.Asker {
    private final Questions questions;
    private final Map<String, String> given = new HashMap<>();
    private final Set<String> open = new TreeSet<>();

    public DraftAsker(Questions questions) {
        this.questions = questions;
    }

    /** The answer that is preselected. */
    static String likeliest(Question question) {
        return DraftQuestions.withoutRefusal(question).likeliest().value();
    }

    @Override
    public String ask(Question question) {
        Question offered = DraftQuestions.withoutRefusal(question);
        String key = question.id()
                + offered.choices().stream().map(Choice::value).sorted().toList();
        return given.computeIfAbsent(key, any -> {
            Optional<Choice> chosen = questions.choose(offered);
            if (chosen.isEmpty()) {
                open.add(question.kind().topic(""));
            }
            return chosen.orElse(offered.likeliest()).value();
        });
    }

    /** The topics for {@code landfall.open}. */
    public Set<String> open() {
        return open;
    }
}
